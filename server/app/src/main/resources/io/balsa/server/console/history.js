/** What a key or a folder was: its changes, the difference of any two, and how to go back. */
import {html, useState} from './preact.js';
import {Change, quoted} from './actions.js';
import {change, connection, read} from './api.js';
import {Bytes, ofText, startingWith, toText} from './bytes.js';
import {Difference} from './difference.js';
import {changesSince, currentRevision} from './events.js';
import {Empty, Failure, Table, Title, useLive} from './parts.js';
import {go, link, refine} from './place.js';
import {Time, timesOf} from './times.js';
import {count, many, t} from './words.js';

const CHANGES_MAX = 500;

/** How many revisions are looked through at first. Each further step is ten times as long. */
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
    const carryOut = async () => {
        const {succeeded} = await change(request.call, request.body);
        if (!succeeded) {
            throw new Error(t('Somebody has changed this key meanwhile. Look at it again first.'));
        }
    };
    return html`
        <${Change} title=${isDeletion ? t('Delete the key again?') : t('Restore this value?')}
            verb=${isDeletion ? t('Delete') : t('Restore')} isDangerous=${isDeletion} isReady=${Boolean(now)}
            request=${request} carryOut=${carryOut} onClose=${onClose} onDone=${onDone}>
            <p>${isDeletion
                ? t('In revision {0} the key was deleted. To go back there means to delete it.', old.revision)
                : t('The value of revision {0} becomes a new revision. Nothing is lost.', old.revision)}</p>
            <${Failure} error=${error} />
            ${now && html`<${Difference} before=${now.value} now=${old.value ?? ''} />`}
        <//>`;
}

/** The difference of the two changes that were chosen; of one alone, that to the one before it. */
function Compared({chosen, changes}) {
    const pair = chosen.length === 2
        ? [...chosen].sort((a, b) => Number(a.revision) - Number(b.revision))
        : [changes.slice(changes.indexOf(chosen[0]) + 1).find(({key}) => key === chosen[0].key), chosen[0]];
    const name = each => (each ? t('revision {0}', each.revision) : t('nothing'));
    return html`
        <section aria-live="polite">
            <h2>${t('From {0} to {1}', name(pair[0]), name(pair[1]))}</h2>
            <${Difference} before=${pair[0]?.value ?? ''} now=${pair[1].value ?? ''} />
        </section>`;
}

/** What tells a change from others. */
function nameOf({revision, key}) {
    return `${revision} ${key}`;
}

/** The names in a link, which somebody may have cut. */
function namesIn(link) {
    try {
        return [JSON.parse(link)].flat();
    } catch {
        return [];
    }
}

function Changes({changes, times, place, onRestore}) {
    const compared = namesIn(place.compare);
    const chosen = changes.filter(each => compared.includes(nameOf(each)));
    const toggle = each => {
        const name = nameOf(each);
        const next = compared.includes(name) ? compared.filter(other => other !== name) : [...compared, name].slice(-2);
        refine('history', {...place, compare: next.length ? JSON.stringify(next) : ''});
    };
    const columns = [
        {name: t('Compare'), kind: 'narrow', cell: each => html`
            <input type="checkbox" aria-label=${t('Compare revision {0}', each.revision)}
                checked=${chosen.includes(each)} onChange=${() => toggle(each)} />`},
        {name: t('Revision'), kind: 'number', cell: ({revision}) => html`
            <a href=${link('keys', {at: revision})} title=${t('The store as of this revision')}>${revision}</a>`},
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

export default function History({place}) {
    const {key, in: folder = '', revisions = REVISIONS} = place;
    const [restoring, restore] = useState(null);
    const keys = key === undefined ? startingWith(folder) : {key: btoa(key)};
    const {value, error, again} = useLive(async signal => {
        const now = await currentRevision(signal);
        const first = Math.max(1, now - Number(revisions));
        const found = await changesSince(keys, first, CHANGES_MAX, signal);
        return {...found, first, times: await timesOf(found.changes.map(({revision}) => revision))};
    }, [key, folder, revisions]);
    const onSubmit = event => {
        event.preventDefault();
        go('history', {in: ofText(new FormData(event.target).get('in'))});
    };
    return html`
        <${Title} title=${t('History')}>
            ${key || folder ? html`<${Bytes} of=${key ?? folder} />` : t('All keys')}
        <//>
        <form class="bar" onSubmit=${onSubmit}>
            <input type="search" name="in" aria-label=${t('Keys that begin with')}
                placeholder=${t('Keys that begin with …')}
                key=${key ?? folder} defaultValue=${toText(key ?? folder) ?? ''} />
            <button>${t('Show')}</button>
        </form>
        <${Failure} error=${error} />
        ${value && html`
            ${value.changes.length
                ? html`
                    <${Changes} key=${JSON.stringify(keys)} changes=${value.changes} times=${value.times}
                        place=${place} onRestore=${restore} />`
                : html`<${Empty}>${t('Nothing has changed since revision {0}.', count(value.from))}<//>`}
            <p class="weak">
                ${value.changes.length === CHANGES_MAX
                    ? many(CHANGES_MAX, 'The last change.', 'The last {0} changes.')
                    : t('Since revision {0}.', count(value.from))} ${' '}
                ${Number(value.from) > value.first && t('What was before has been compacted.')}
                ${Number(value.from) === value.first && value.first > 1 && html`
                    <a href=${link('history', {key, in: folder, revisions: 10 * revisions})}>
                        ${t('Look further back')}</a>`}
            </p>`}
        ${restoring && html`<${Restore} change=${restoring} onClose=${() => restore(null)} onDone=${again} />`}`;
}
