/** Storage usage and compaction. */
import {html, useState} from './preact.js';
import {Change} from './actions.js';
import {connection, get, memberName, post} from './api.js';
import {Bytes} from './bytes.js';
import {currentRevision} from './events.js';
import {Quota} from './overview.js';
import {mayAdminister} from './permissions.js';
import {Path, listPages} from './prefixes.js';
import {Card, Empty, Failure, Filter, Meter, More, Stat, Table, Title, useLive} from './components.js';
import {link} from './router.js';
import {count, many, size, t} from './i18n.js';

/** Members reject more. */
const PREFIXES_PER_REQUEST = 1000;

async function sizesOf(prefixes, signal) {
    const found = [];
    for (let at = 0; at < prefixes.length; at += PREFIXES_PER_REQUEST) {
        const some = prefixes.slice(at, at + PREFIXES_PER_REQUEST);
        const {sizes} = await post('storage/sizes', {prefixes: some.map(btoa)}, signal);
        found.push(...sizes.map((each, index) => ({prefix: some[index], ...each})));
    }
    return found;
}

async function load(prefix, pages, signal) {
    const {entries, next} = await listPages({prefix, separator: '/'}, pages, signal);
    const names = entries.filter(entry => entry.prefix).map(entry => entry.prefix);
    const [store, level, ...prefixes] = await sizesOf(['', prefix, ...names], signal);
    return {
        store,
        level,
        prefixes: prefixes.sort((a, b) => b.bytes - a.bytes),
        listed: entries.length,
        isPart: next !== null,
    };
}

function Sizes({store}) {
    const {verdict} = connection;
    return html`
        <dl class="stats">
            <${Stat} name=${t('Current data')} value=${size(store.bytes)}>${many(store.keys, '{0} key', '{0} keys')}<//>
            ${verdict && html`
                <${Stat} name=${t('History and overhead')} value=${size(Math.max(0, verdict.quota_used_bytes - store.bytes))}>
                    ${t('Compaction removes the history')}<//>
                <${Quota} verdict=${verdict} />`}
        </dl>`;
}

function Prefixes({usage: {level, prefixes, listed, isPart}, filter, onMore}) {
    const rows = prefixes.filter(({prefix}) => prefix.includes(filter));
    const single = listed - prefixes.length;
    const columns = [
        {name: t('Prefix'),
            cell: ({prefix}) => html`<a href=${link('storage', {in: prefix})}><${Bytes} of=${prefix} /></a>`},
        {name: t('Keys'), kind: 'number', cell: ({keys}) => count(keys)},
        {name: t('Size'), kind: 'number', cell: ({bytes}) => size(bytes)},
        {name: t('Share'), kind: 'share', cell: ({bytes}) => html`<${Meter} share=${bytes / level.bytes} />`},
    ];
    return html`
        <${Card} title=${t('Keys by prefix')}
            aside=${html`<${Filter} key=${level.prefix} placeholder=${t('Filter by prefix')} />`}>
            ${level.prefix && html`<${Path} prefix=${level.prefix} target=${each => link('storage', {in: each})} />`}
            ${rows.length
                ? html`<${Table} caption=${t('Keys by prefix')} columns=${columns} rows=${rows} id=${each => each.prefix} />`
                : html`<${Empty}>${filter ? t('Nothing matches the filter.') : t('No prefixes at this level.')}<//>`}
            ${isPart
                ? html`<${More} onClick=${onMore}>${t('Covers the first {0} entries at this level.', count(listed))}<//>`
                : single > 0 && html`<p class="more">${many(single,
                    'Plus {0} key directly at this level.', 'Plus {0} keys directly at this level.')}</p>`}
        <//>`;
}

async function loadLog(signal) {
    const [{Ok: log}, parts] = await Promise.all([
        get('metrics', signal),
        get('metrics/snapshot', signal).catch(() => null), // Metrics may be disabled.
    ]);
    return {parts, last: log.last_log_index, purged: log.purged?.index ?? 0, snapshot: log.snapshot?.index ?? 0};
}

/** A snapshot covers all entries up to an index, so the log before it can be purged. */
function Log() {
    const {value: log} = useLive(loadLog, [], 5000);
    if (!log) {
        return null;
    }
    const {parts, last, purged, snapshot} = log;
    const facts = {
        [t('Latest snapshot')]: snapshot ? t('up to index {0}', count(snapshot)) : t('none yet'),
        [t('Size')]: parts && html`${size(parts.base_bytes)}${parts.deltas > 0
            && ` + ${many(parts.deltas, '{0} delta', '{0} deltas')}, ${size(parts.delta_bytes)}`}`,
        [t('Merges')]: parts && html`${count(parts.merges)}${parts.failed_merges > 0
            && html`, <strong class="bad">${t('{0} failed', count(parts.failed_merges))}</strong>`}`,
        [t('Entries since snapshot')]: count(last - snapshot),
        [t('Log entries')]: count(last - purged),
    };
    return html`
        <${Card} title=${t('Snapshot and log')} aside=${memberName(connection.member)} kind="padded">
            <dl class="facts">
                ${Object.entries(facts).map(([name, value]) => value && html`<div><dt>${name}</dt><dd>${value}</dd></div>`)}
            </dl>
        <//>`;
}

function Compact({onClose, onDone}) {
    const {value: revision} = useLive(currentRevision, []);
    return html`
        <${Change} title=${t('Compact the history of the cluster {0}?', connection.cluster)} verb=${t('Compact history')}
            isDangerous isReady=${Boolean(revision)}
            request=${{call: 'kv/compaction', body: {revision: String(revision)}, balsa: `compact ${revision}`}}
            onClose=${onClose} onDone=${onDone}>
            <p>${t('Current values are kept. Revisions before {0} can no longer be read or restored.', count(revision ?? 0))}</p>
        <//>`;
}

export default function Storage({route}) {
    const {in: prefix = '', filter = ''} = route;
    const [isCompacting, compact] = useState(false);
    const [pages, setPages] = useState(1);
    const {value, error, reload} = useLive(signal => load(prefix, pages, signal), [prefix, pages], 5000);
    return html`
        <${Title} title=${t('Storage')} actions=${mayAdminister() && html`
            <button class="danger" onClick=${() => compact(true)}>${t('Compact history')}</button>`} />
        <${Failure} error=${error} />
        ${value && html`
            <${Sizes} store=${value.store} />
            <${Prefixes} usage=${value} filter=${filter} onMore=${() => setPages(pages + 1)} />`}
        <${Log} />
        ${isCompacting && html`<${Compact} onClose=${() => compact(false)} onDone=${reload} />`}`;
}
