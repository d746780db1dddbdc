/** The history of a key or prefix: its changes, a diff of any two, and restore. */
import {html, useState} from './preact.js';
import {readRange} from './api.js';
import {Bytes} from './bytes.js';
import {Diff} from './diff.js';
import {PrefixForm, RECENT_REVISIONS, changesSince, currentRevision, selection} from './events.js';
import {Badge, Card, Empty, Failure, Filter, More, Table, Title, useLive} from './components.js';
import {Preview} from './formats.js';
import {mayWrite} from './permissions.js';
import {Restore} from './restore.js';
import {link, replaceRoute} from './router.js';
import {Time, timesOf} from './times.js';
import {count, t} from './i18n.js';

const CHANGES_PER_PAGE = 500;

/** The diff of the two selected changes, or of a single one against the value before it. */
function Compared({chosen}) {
    const [newer, older] = chosen;
    const {value: before, error} = useLive(async signal => {
        if (older) {
            return older;
        }
        const {kvs} = await readRange({key: btoa(newer.key), revision: String(newer.revision - 1)}, signal);
        return kvs ? {revision: kvs[0].mod_revision, value: atob(kvs[0].value ?? '')} : null;
    }, []);
    const name = each => (each ? t('revision {0}', each.revision) : t('nothing'));
    return before === undefined ? html`<${Failure} error=${error} />` : html`
        <${Card} title=${t('From {0} to {1}', name(before), name(newer))} kind="padded">
            <${Diff} before=${before?.value ?? ''} now=${newer.value ?? ''} />
        <//>`;
}

/** A unique id for a change. One revision may delete a key and put it. */
function nameOf({revision, key, value}) {
    return `${revision}${value === null ? '-' : ' '}${key}`;
}

/** Parses the ids in a link, which may have been truncated. */
function namesIn(link) {
    try {
        return [JSON.parse(link)].flat();
    } catch {
        return [];
    }
}

function columns({times, route, onRestore}) {
    const compared = namesIn(route.compare);
    const toggle = name => {
        const next = compared.includes(name) ? compared.filter(other => other !== name) : [...compared, name].slice(-2);
        replaceRoute('history', {...route, compare: next.length ? JSON.stringify(next) : ''});
    };
    return [
        {name: t('Key'), kind: 'key', cell: ({key, keys}) => html`
            <a href=${link('history', keys > 1 ? {in: key} : {key})}>${key && html`<${Bytes} of=${key} />`}${keys > 1 && '…'}</a>`},
        {name: t('Value'), kind: 'preview', cell: ({value, keys}) => (keys > 1
            ? html`<${Badge} level="bad">${t('{0} keys deleted', count(keys))}<//>`
            : html`<${Preview} of=${value} />`)},
        {name: t('Revision'), kind: 'number', cell: ({revision}) => html`
            <a href=${link('keys', {at: revision})} title=${t('Browse keys at this revision')}>${revision}</a>`},
        {name: t('Time'), kind: 'narrow', cell: ({revision}) => html`<${Time} of=${times.get(revision)} />`},
        {name: t('Compare'), kind: 'narrow', cell: each => !(each.keys > 1) && html`
            <input type="checkbox" aria-label=${t('Compare revision {0}', each.revision)}
                checked=${compared.includes(nameOf(each))} onChange=${() => toggle(nameOf(each))} />`},
        {name: '', kind: 'end', cell: each => mayWrite(each.key || '\0') && html`
            <button class="quiet" onClick=${() => onRestore(each)}>${t('Restore')}</button>`},
    ];
}

/** Says which part of the history is listed, and offers more if there is more. */
function Extent({history: {changes, from, first, max}, revisions, onMore}) {
    if (changes.length === max) {
        return html`<${More} onClick=${() => onMore({max: max + CHANGES_PER_PAGE})}>${t('The last {0} changes.', count(max))}<//>`;
    }
    const since = t('Since revision {0}.', count(from));
    return from === first && first > 1
        ? html`<${More} onClick=${() => onMore({revisions: 10 * revisions})}>${since}<//>`
        : html`<p class="more">${since} ${from > first && t('Earlier revisions have been compacted.')}</p>`;
}

export default function History({route}) {
    const {revisions = RECENT_REVISIONS, max = CHANGES_PER_PAGE, filter = ''} = route;
    const {name, range} = selection(route);
    const [restoring, restore] = useState(null);
    const {value: history, error, reload} = useLive(async signal => {
        const first = Math.max(1, await currentRevision(signal) - revisions);
        const found = await changesSince(range, first, Number(max), signal);
        return {...found, first, max: Number(max), times: await timesOf(found.changes.map(each => each.revision), signal)};
    }, [JSON.stringify(range), revisions, max]);
    const changes = history?.changes ?? [];
    const rows = changes.filter(({key, value}) => key.includes(filter) || value?.includes(filter));
    const chosen = changes.filter(each => namesIn(route.compare).includes(nameOf(each)));
    const onMore = more => replaceRoute('history', {...route, ...more});
    return html`
        <${Title} title=${t('History')}>${name ? html`<${Bytes} of=${name} />` : t('All keys')}<//>
        <${PrefixForm} view="history" name=${name} verb=${t('Show')}>
            <${Filter} key=${name} placeholder=${t('Filter by key or value')} />
        <//>
        <${Failure} error=${error} />
        ${chosen.length > 0 && html`<${Compared} key=${route.compare} chosen=${chosen} />`}
        ${history && html`
            <${Card}>
                ${rows.length
                    ? html`<${Table} caption=${t('Changes')} rows=${rows} id=${nameOf} pageSize=${history.max}
                        columns=${columns({times: history.times, route, onRestore: restore})} />`
                    : html`<${Empty} icon="history">${changes.length ? t('Nothing matches the filter.') : t('No changes.')}<//>`}
                <${Extent} history=${history} revisions=${revisions} onMore=${onMore} />
            <//>`}
        ${restoring && html`<${Restore} old=${restoring} range=${range} onClose=${() => restore(null)} onDone=${reload} />`}`;
}
