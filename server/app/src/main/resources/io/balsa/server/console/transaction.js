/** Several changes that are made together or not at all. */
import {html, useState} from './preact.js';
import {Change, quoted} from './actions.js';
import {change} from './api.js';
import {Bytes} from './bytes.js';
import {Difference} from './difference.js';
import {many, t} from './words.js';

/** They outlive the view, so that the reader can look elsewhere meanwhile. */
let kept = [];

/**
 * The changes that wait, and how to add one: of a `pair` as it was read, to `value`; null deletes it.
 * A later change of the same key replaces the earlier one.
 */
export function useTransaction() {
    const [waiting, set] = useState(kept);
    const keep = changes => {
        kept = changes;
        set(changes);
    };
    const add = each => keep([...waiting.filter(({key}) => key !== each.key), each]);
    return {waiting, add, clear: () => keep([])};
}

/** The request, which changes nothing if any of the keys was changed since it was read. */
function together(waiting) {
    return {
        compare: waiting.map(({key, pair}) => ({key: btoa(key), target: 'MOD', mod_revision: pair.mod_revision})),
        success: waiting.map(({key, pair, value}) => (value === null
            ? {request_delete_range: {key: btoa(key)}}
            : {request_put: {key: btoa(key), value: btoa(value), lease: pair.lease ?? '0'}})),
    };
}

/** The same for the command line. */
function command(waiting) {
    const options = waiting.map(({key, pair, value}) => {
        const put = pair.lease ? '--update' : '--put';
        const step = value === null ? `--delete ${quoted(key)}` : `${put} ${quoted(key)} ${quoted(value)}`;
        return `--if-revision ${quoted(key)} ${pair.mod_revision ?? 0} ${step}`;
    });
    return ['txn', ...options].join(' ');
}

export function Waiting({transaction, onDone}) {
    const {waiting, clear} = transaction;
    const [isOpen, open] = useState(false);
    if (!waiting.length) {
        return null;
    }
    const request = {call: 'kv/txn', body: together(waiting), balsa: command(waiting)};
    const carryOut = async () => {
        const {succeeded} = await change(request.call, request.body);
        if (!succeeded) {
            throw new Error(t('Somebody has changed one of these keys meanwhile. Nothing was changed.'));
        }
    };
    return html`
        <p class="notice" role="status">
            ${many(waiting.length, '{0} change waits to be made.', '{0} changes wait to be made together.')} ${' '}
            <button class="quiet" onClick=${() => open(true)}>${t('Look and make')}</button>
            <button class="quiet" onClick=${clear}>${t('Forget')}</button>
        </p>
        ${isOpen && html`
            <${Change} title=${t('Make all of these changes?')} verb=${t('Make all')} request=${request}
                carryOut=${carryOut} onClose=${() => open(false)} onDone=${() => {
                    clear();
                    onDone();
                }}>
                ${waiting.map(({key, pair, value}) => html`
                    <h3><${Bytes} of=${key} /> ${value === null && html`<span class="bad">${t('deleted')}</span>`}</h3>
                    ${value !== null && html`<${Difference} before=${pair.value ?? ''} now=${value} />`}`)}
            <//>`}`;
}
