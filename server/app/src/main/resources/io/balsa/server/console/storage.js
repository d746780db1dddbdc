/** Storage usage and compaction. */
import {html, useState} from './preact.js';
import {Change} from './actions.js';
import {fetchJson, connection, findMembers, post, read} from './api.js';
import {Bytes} from './bytes.js';
import {currentRevision} from './events.js';
import {list} from './prefixes.js';
import {Empty, Failure, Table, Title, useLive} from './components.js';
import {link} from './router.js';
import {count, many, size, t} from './i18n.js';

async function load(prefix, signal) {
    const [status, {entries, next}] = await Promise.all([
        read('maintenance/status', {}, signal),
        list({prefix, separator: '/'}, signal),
    ]);
    const names = entries.filter(entry => entry.prefix).map(entry => entry.prefix);
    const {sizes} = await post('storage/sizes', {prefixes: names.map(btoa)}, signal);
    const prefixes = sizes.map((size, at) => ({prefix: names[at], ...size}));
    return {
        status,
        prefixes: prefixes.sort((a, b) => b.bytes - a.bytes),
        single: entries.length - prefixes.length,
        isPart: next !== null,
    };
}

function Sizes({status}) {
    const all = Number(status.dbSize ?? 0);
    const latest = Number(status.dbSizeInUse ?? 0);
    const quota = Number(status.dbSizeQuota ?? 0);
    const facts = {
        [t('Current data')]: size(latest),
        [t('History')]: size(all - latest),
        [t('Quota')]: quota ? size(quota) : t('no limit'),
    };
    return html`
        <dl class="facts large">
            ${Object.entries(facts).map(([name, value]) => html`<div><dt>${name}</dt><dd>${value}</dd></div>`)}
        </dl>
        ${quota > 0 && html`<progress max=${quota} value=${latest} aria-label=${t('Quota usage')}></progress>`}`;
}

/** The log and snapshot state of each reachable member. */
async function loadLogs() {
    await findMembers();
    const found = await Promise.all([...connection.members].map(async ([id, address]) => {
        const [{Ok: data}, parts] = await Promise.all([
            fetchJson(address, 'metrics').catch(() => ({})),
            fetchJson(address, 'metrics/snapshot').catch(() => null),
        ]);
        return data && {
            id, parts, last: data.last_log_index, purged: data.purged?.index ?? 0, snapshot: data.snapshot?.index ?? 0,
        };
    }));
    return found.filter(Boolean);
}

/** A full base snapshot, and the deltas that have not been merged into it yet. */
function Parts({of}) {
    return of && html`${size(of.base_bytes)}${of.deltas > 0
        && html` + ${many(of.deltas, '{0} delta', '{0} deltas')}, ${size(of.delta_bytes)}`}`;
}

function Merges({of}) {
    return of && html`${count(of.merges)}${of.failed_merges > 0
        && html`, <strong>${t('{0} failed', count(of.failed_merges))}</strong>`}`;
}

/** A snapshot covers all entries up to an index, so the log before it can be purged. */
function Logs() {
    const {value: logs = []} = useLive(loadLogs, [], 5000);
    const columns = [
        {name: t('Member'), kind: 'narrow', cell: ({id}) => html`<strong>${id}</strong>`},
        {name: t('Latest snapshot'), kind: 'number',
            cell: ({snapshot}) => (snapshot ? t('up to index {0}', count(snapshot)) : t('none yet'))},
        {name: t('Size'), kind: 'number', cell: ({parts}) => html`<${Parts} of=${parts} />`},
        {name: t('Merges'), kind: 'number', cell: ({parts}) => html`<${Merges} of=${parts} />`},
        {name: t('Entries since snapshot'), kind: 'number', cell: ({last, snapshot}) => count(last - snapshot)},
        {name: t('Log entries'), kind: 'number', cell: ({last, purged}) => count(last - purged)},
        {name: '', cell: () => null},
    ];
    return logs.length > 0 && html`
        <h2>${t('Snapshots and logs')}</h2>
        <${Table} caption=${t('Snapshots and logs')} columns=${columns} rows=${logs} id=${({id}) => id} />`;
}

function Compact({onClose, onDone}) {
    const {value: revision} = useLive(currentRevision, []);
    return html`
        <${Change} title=${t('Compact the history?')} verb=${t('Compact history')} isDangerous
            isReady=${Boolean(revision)}
            request=${{call: 'kv/compaction', body: {revision: String(revision)}, balsa: `compact ${revision}`}}
            onClose=${onClose} onDone=${onDone}>
            <p>${t('Current values are kept. Revisions before {0} can no longer be read or restored.', count(revision ?? 0))}</p>
        <//>`;
}

export default function Storage({route}) {
    const {in: prefix = ''} = route;
    const [isCompacting, compact] = useState(false);
    const {value, error, reload} = useLive(signal => load(prefix, signal), [prefix], 5000);
    const most = value?.prefixes[0]?.bytes;
    const columns = [
        {name: t('Prefix'),
            cell: each => html`<a href=${link('storage', {in: each.prefix})}><${Bytes} of=${each.prefix} /></a>`},
        {name: t('Keys'), kind: 'number', cell: ({keys}) => count(keys)},
        {name: t('Size'), kind: 'number', cell: ({bytes}) => size(bytes)},
        {name: '', kind: 'share',
            cell: ({bytes}) => html`<progress max=${most} value=${bytes} aria-hidden="true"></progress>`},
    ];
    return html`
        <${Title} title=${t('Storage')}
            actions=${html`<button onClick=${() => compact(true)}>${t('Compact history')}</button>`} />
        <${Failure} error=${error} />
        ${value && html`
            <${Sizes} status=${value.status} />
            <h2>${prefix ? html`<${Bytes} of=${prefix} /> <a href=${link('storage')}>${t('All keys')}</a>`
                : t('Keys by prefix')}</h2>
            ${value.prefixes.length
                ? html`<${Table} caption=${t('Keys by prefix')} columns=${columns} rows=${value.prefixes}
                    id=${each => each.prefix} />`
                : html`<${Empty}>${t('No prefixes at this level.')}<//>`}
            ${value.single > 0
                && html`<p class="weak">${many(value.single, 'Plus {0} key directly at this level.',
                'Plus {0} keys directly at this level.')}</p>`}
            ${value.isPart && html`<p class="weak">${t('Showing only the first entries. See Keys for the full list.')}</p>`}`}
        <${Logs} />
        ${isCompacting && connection.changes && html`<${Compact} onClose=${() => compact(false)} onDone=${reload} />`}`;
}
