/** Collects several changes into one atomic transaction. */
import {html, useState} from './preact.js';
import {Change, quoted} from './actions.js';
import {change} from './api.js';
import {Bytes} from './bytes.js';
import {Notice} from './components.js';
import {Diff} from './diff.js';
import {many, t} from './i18n.js';

/** Outlives the view, so that the user can navigate away and back. */
let kept = [];
addEventListener('beforeunload', event => kept.length && event.preventDefault());

/**
 * The pending changes. `add` takes the `kv` as it was read and the new `value`; null deletes the key. A later
 * change to the same key replaces the earlier one.
 */
export function useTransaction() {
    const [pending, set] = useState(kept);
    const keep = changes => {
        kept = changes;
        set(changes);
    };
    const add = each => keep([...pending.filter(({key}) => key !== each.key), each]);
    return {pending, add, clear: () => keep([])};
}

/** The transaction, which applies nothing if any key was modified since it was read. */
function txnRequest(pending) {
    return {
        compare: pending.map(({key, kv}) => ({key: btoa(key), target: 'MOD', mod_revision: kv.mod_revision})),
        success: pending.map(({key, kv, value}) => (value === null
            ? {request_delete_range: {key: btoa(key)}}
            : {request_put: {key: btoa(key), value: btoa(value), lease: kv.lease ?? '0'}})),
    };
}

/** The equivalent CLI command. */
function command(pending) {
    const options = pending.map(({key, kv, value}) => {
        const put = kv.lease ? '--update' : '--put';
        const step = value === null ? `--delete ${quoted(key)}` : `${put} ${quoted(key)} ${quoted(value)}`;
        return `--if-revision ${quoted(key)} ${kv.mod_revision ?? 0} ${step}`;
    });
    return ['txn', ...options].join(' ');
}

export function PendingChanges({transaction, onDone}) {
    const {pending, clear} = transaction;
    const [isOpen, open] = useState(false);
    if (!pending.length) {
        return null;
    }
    const request = {call: 'kv/txn', body: txnRequest(pending), balsa: command(pending)};
    const execute = async () => {
        const {succeeded} = await change(request.call, request.body);
        if (!succeeded) {
            throw new Error(t('One of these keys was modified concurrently. No changes were applied.'));
        }
    };
    return html`
        <${Notice}>
            ${many(pending.length, '{0} change is pending.', '{0} changes are pending in a transaction.')} ${' '}
            <button class="quiet" onClick=${() => open(true)}>${t('Review')}</button>
            <button class="quiet danger" onClick=${clear}>${t('Discard')}</button>
        <//>
        ${isOpen && html`
            <${Change} title=${t('Commit these changes in one transaction?')} verb=${t('Commit')} request=${request}
                execute=${execute} onClose=${() => open(false)} onDone=${() => {
                    clear();
                    onDone();
                }}>
                ${pending.map(({key, kv, value}) => html`
                    <h3><${Bytes} of=${key} /> ${value === null && html`<span class="bad">${t('deleted')}</span>`}</h3>
                    ${value !== null && html`<${Diff} before=${kv.value ?? ''} now=${value} />`}`)}
            <//>`}`;
}
