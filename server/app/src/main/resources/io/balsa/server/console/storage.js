/** What fills the store, and how to make room. */
import {html, useState} from './preact.js';
import {Change} from './actions.js';
import {ask, connection, findMembers, post, read} from './api.js';
import {Bytes} from './bytes.js';
import {currentRevision} from './events.js';
import {list} from './folders.js';
import {Empty, Failure, Table, Title, useLive} from './parts.js';
import {link} from './place.js';
import {count, many, size, t} from './words.js';

async function load(folder, signal) {
    const [status, {entries, next}] = await Promise.all([
        read('maintenance/status', {}, signal),
        list({folder, separator: '/'}, signal),
    ]);
    const names = entries.filter(entry => entry.folder).map(entry => entry.folder);
    const {sizes} = await post('storage/sizes', {prefixes: names.map(btoa)}, signal);
    const folders = sizes.map((size, at) => ({folder: names[at], ...size}));
    return {
        status,
        folders: folders.sort((a, b) => b.bytes - a.bytes),
        single: entries.length - folders.length,
        isPart: next !== null,
    };
}

function Sizes({status}) {
    const all = Number(status.dbSize ?? 0);
    const latest = Number(status.dbSizeInUse ?? 0);
    const quota = Number(status.dbSizeQuota ?? 0);
    const facts = {
        [t('Keys and values now')]: size(latest),
        [t('History')]: size(all - latest),
        [t('Most that the store may hold')]: quota ? size(quota) : t('no limit'),
    };
    return html`
        <dl class="facts large">
            ${Object.entries(facts).map(([name, value]) => html`<div><dt>${name}</dt><dd>${value}</dd></div>`)}
        </dl>
        ${quota > 0 && html`<progress max=${quota} value=${latest} aria-label=${t('Used of the quota')}></progress>`}`;
}

/** What the members that answer have on their disks. */
async function loadLogs() {
    await findMembers();
    const found = await Promise.all([...connection.members].map(async ([id, address]) => {
        const [{Ok: said}, parts] = await Promise.all([
            ask(address, 'metrics').catch(() => ({})),
            ask(address, 'metrics/snapshot').catch(() => null),
        ]);
        return said && {
            id, parts, last: said.last_log_index, purged: said.purged?.index ?? 0, snapshot: said.snapshot?.index ?? 0,
        };
    }));
    return found.filter(Boolean);
}

/** A base with everything, and deltas with what changed since, until they are merged. */
function Parts({of}) {
    return of && html`${size(of.base_bytes)}${of.deltas > 0
        && html` + ${many(of.deltas, '{0} delta', '{0} deltas')}, ${size(of.delta_bytes)}`}`;
}

function Merges({of}) {
    return of && html`${count(of.merges)}${of.failed_merges > 0
        && html`, <strong>${t('{0} failed', count(of.failed_merges))}</strong>`}`;
}

/** A snapshot has everything up to some entry, so that the log before it can go. */
function Logs() {
    const {value: logs = []} = useLive(loadLogs, [], 5000);
    const columns = [
        {name: t('Member'), kind: 'narrow', cell: ({id}) => html`<strong>${id}</strong>`},
        {name: t('Newest snapshot'), kind: 'number',
            cell: ({snapshot}) => (snapshot ? t('up to entry {0}', count(snapshot)) : t('none yet'))},
        {name: t('Size'), kind: 'number', cell: ({parts}) => html`<${Parts} of=${parts} />`},
        {name: t('Merges'), kind: 'number', cell: ({parts}) => html`<${Merges} of=${parts} />`},
        {name: t('Entries since then'), kind: 'number', cell: ({last, snapshot}) => count(last - snapshot)},
        {name: t('Entries in the log'), kind: 'number', cell: ({last, purged}) => count(last - purged)},
        {name: '', cell: () => null},
    ];
    return logs.length > 0 && html`
        <h2>${t('Snapshots and logs')}</h2>
        <${Table} caption=${t('Snapshots and logs')} columns=${columns} rows=${logs} id=${({id}) => id} />`;
}

function Compact({onClose, onDone}) {
    const {value: revision} = useLive(currentRevision, []);
    return html`
        <${Change} title=${t('Delete the history?')} verb=${t('Delete the history')} isDangerous
            isReady=${Boolean(revision)}
            request=${{call: 'kv/compaction', body: {revision: String(revision)}, balsa: `compact ${revision}`}}
            onClose=${onClose} onDone=${onDone}>
            <p>${t('All keys keep their present values. What they were before revision {0} cannot be read or restored any more.', count(revision ?? 0))}</p>
        <//>`;
}

export default function Storage({place}) {
    const {in: folder = ''} = place;
    const [isCompacting, compact] = useState(false);
    const {value, error, again} = useLive(signal => load(folder, signal), [folder], 5000);
    const most = value?.folders[0]?.bytes;
    const columns = [
        {name: t('Folder'),
            cell: each => html`<a href=${link('storage', {in: each.folder})}><${Bytes} of=${each.folder} /></a>`},
        {name: t('Keys'), kind: 'number', cell: ({keys}) => count(keys)},
        {name: t('Size'), kind: 'number', cell: ({bytes}) => size(bytes)},
        {name: '', kind: 'share',
            cell: ({bytes}) => html`<progress max=${most} value=${bytes} aria-hidden="true"></progress>`},
    ];
    return html`
        <${Title} title=${t('Storage')}
            actions=${html`<button onClick=${() => compact(true)}>${t('Delete the history')}</button>`} />
        <${Failure} error=${error} />
        ${value && html`
            <${Sizes} status=${value.status} />
            <h2>${folder ? html`<${Bytes} of=${folder} /> <a href=${link('storage')}>${t('All keys')}</a>`
                : t('Keys by folder')}</h2>
            ${value.folders.length
                ? html`<${Table} caption=${t('Keys by folder')} columns=${columns} rows=${value.folders}
                    id=${each => each.folder} />`
                : html`<${Empty}>${t('There are no folders here.')}<//>`}
            ${value.single > 0
                && html`<p class="weak">${many(value.single, 'And {0} key in no folder.',
                'And {0} keys in no folder.')}</p>`}
            ${value.isPart && html`<p class="weak">${t('These are the first entries. Keys shows all.')}</p>`}`}
        <${Logs} />
        ${isCompacting && connection.changes && html`<${Compact} onClose=${() => compact(false)} onDone=${again} />`}`;
}
