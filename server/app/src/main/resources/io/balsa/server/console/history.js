/** The history of a key or prefix: its changes, a diff of any two, and restore. */
import {html, useState} from './preact.js';
import {Change, quoted} from './actions.js';
import {change, connection, read} from './api.js';
import {Bytes, ofText, startingWith, toText} from './bytes.js';
import {Diff} from './diff.js';
import {changesSince, currentRevision} from './events.js';
import {Empty, Failure, Table, Title, useLive} from './components.js';
import {go, link, replaceRoute} from './router.js';
import {Time, timesOf} from './times.js';
import {count, many, t} from './i18n.js';

const CHANGES_MAX = 500;

/** The number of revisions scanned initially. Each further step scans ten times as many. */
const REVISIONS = 10_000;

function Restore({change: old, onClose, onDone}) {
    const {value: now, error} = useLive(async signal => {
        const {kvs} = await read('kv/range', {key: btoa(old.key)}, signal);
        return kvs ? {revision: kvs[0].mod_revision, value: atob(kvs[0].value ?? '')} : {revision: '0', value: ''};
    }, [old]);
    const isDeletion = old.value === null;
    const request = now && {
        call: 'kv/txn',
        body: {
            compare: [{key: btoa(old.key), target: 'MOD', mod_revision: now.revision}],
            success: [isDeletion
                ? {request_delete_range: {key: btoa(old.key)}}
                : {request_put: {key: btoa(old.key), value: btoa(old.value)}}],
        },
        balsa: isDeletion ? `del ${quoted(old.key)}` : `put ${quoted(old.key)} ${quoted(old.value)}`,
    };
    const execute = async () => {
        const {succeeded} = await change(request.call, request.body);
        if (!succeeded) {
            throw new Error(t('This key was modified concurrently. Review it and try again.'));
        }
    };
    return html`
        <${Change} title=${isDeletion ? t('Delete the key again?') : t('Restore this value?')}
            verb=${isDeletion ? t('Delete') : t('Restore')} isDangerous=${isDeletion} isReady=${Boolean(now)}
            request=${request} execute=${execute} onClose=${onClose} onDone=${onDone}>
            <p>${isDeletion
                ? t('The key was deleted in revision {0}. Restoring that revision deletes it.', old.revision)
                : t('The value from revision {0} is written as a new revision. No history is lost.', old.revision)}</p>
            <${Failure} error=${error} />
            ${now && html`<${Diff} before=${now.value} now=${old.value ?? ''} />`}
        <//>`;
}

/** The diff of the two selected changes, or of a single one against its predecessor. */
function Compared({chosen, changes}) {
    const sides = chosen.length === 2
        ? [...chosen].sort((a, b) => Number(a.revision) - Number(b.revision))
        : [changes.slice(changes.indexOf(chosen[0]) + 1).find(({key}) => key === chosen[0].key), chosen[0]];
    const name = each => (each ? t('revision {0}', each.revision) : t('nothing'));
    return html`
        <section aria-live="polite">
            <h2>${t('From {0} to {1}', name(sides[0]), name(sides[1]))}</h2>
            <${Diff} before=${sides[0]?.value ?? ''} now=${sides[1].value ?? ''} />
        </section>`;
}

/** A unique id for a change. */
function nameOf({revision, key}) {
    return `${revision} ${key}`;
}

/** Parses the ids in a link, which may have been truncated. */
function namesIn(link) {
    try {
        return [JSON.parse(link)].flat();
    } catch {
        return [];
    }
}

function Changes({changes, times, route, onRestore}) {
    const compared = namesIn(route.compare);
    const chosen = changes.filter(each => compared.includes(nameOf(each)));
    const toggle = each => {
        const name = nameOf(each);
        const next = compared.includes(name) ? compared.filter(other => other !== name) : [...compared, name].slice(-2);
        replaceRoute('history', {...route, compare: next.length ? JSON.stringify(next) : ''});
    };
    const columns = [
        {name: t('Compare'), kind: 'narrow', cell: each => html`
            <input type="checkbox" aria-label=${t('Compare revision {0}', each.revision)}
                checked=${chosen.includes(each)} onChange=${() => toggle(each)} />`},
        {name: t('Revision'), kind: 'number', cell: ({revision}) => html`
            <a href=${link('keys', {at: revision})} title=${t('Browse keys at this revision')}>${revision}</a>`},
        {name: t('Time'), kind: 'narrow', cell: ({revision}) => html`<${Time} of=${times.get(revision)} />`},
        {name: t('Key'), cell: ({key}) => html`<a href=${link('history', {key})}><${Bytes} of=${key} /></a>`},
        {name: t('Value'), cell: ({value}) => (value === null
            ? html`<span class="bad">${t('deleted')}</span>`
            : html`<${Bytes} of=${value} max=${120} />`)},
        {name: '', kind: 'end', cell: each => connection.changes && html`
            <button class="quiet" onClick=${() => onRestore(each)}>${t('Restore')}</button>`},
    ];
    return html`
        ${chosen.length > 0 && html`<${Compared} chosen=${chosen} changes=${changes} />`}
        <${Table} caption=${t('Changes')} columns=${columns} rows=${changes}
            id=${nameOf} />`;
}

export default function History({route}) {
    const {key, in: prefix = '', revisions = REVISIONS} = route;
    const [restoring, restore] = useState(null);
    const keys = key === undefined ? startingWith(prefix) : {key: btoa(key)};
    const {value, error, reload} = useLive(async signal => {
        const now = await currentRevision(signal);
        const first = Math.max(1, now - Number(revisions));
        const found = await changesSince(keys, first, CHANGES_MAX, signal);
        return {...found, first, times: await timesOf(found.changes.map(({revision}) => revision))};
    }, [key, prefix, revisions]);
    const onSubmit = event => {
        event.preventDefault();
        go('history', {in: ofText(new FormData(event.target).get('in'))});
    };
    return html`
        <${Title} title=${t('History')}>
            ${key || prefix ? html`<${Bytes} of=${key ?? prefix} />` : t('All keys')}
        <//>
        <form class="bar" onSubmit=${onSubmit}>
            <input type="search" name="in" aria-label=${t('Key prefix')}
                placeholder=${t('Key prefix …')}
                key=${key ?? prefix} defaultValue=${toText(key ?? prefix) ?? ''} />
            <button>${t('Show')}</button>
        </form>
        <${Failure} error=${error} />
        ${value && html`
            ${value.changes.length
                ? html`
                    <${Changes} key=${JSON.stringify(keys)} changes=${value.changes} times=${value.times}
                        route=${route} onRestore=${restore} />`
                : html`<${Empty}>${t('No changes since revision {0}.', count(value.from))}<//>`}
            <p class="weak">
                ${value.changes.length === CHANGES_MAX
                    ? many(CHANGES_MAX, 'Showing the last change.', 'Showing the last {0} changes.')
                    : t('Since revision {0}.', count(value.from))} ${' '}
                ${Number(value.from) > value.first && t('Earlier revisions have been compacted.')}
                ${Number(value.from) === value.first && value.first > 1 && html`
                    <a href=${link('history', {key, in: prefix, revisions: 10 * revisions})}>
                        ${t('Load older changes')}</a>`}
            </p>`}
        ${restoring && html`<${Restore} change=${restoring} onClose=${() => restore(null)} onDone=${reload} />`}`;
}
