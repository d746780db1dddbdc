/** Locks and elections, with their holders and waiters. */
import {html, useState} from './preact.js';
import {Change, quoted} from './actions.js';
import {Bytes, shown} from './bytes.js';
import {currentRevision} from './events.js';
import {leaseName, loadLease} from './leases.js';
import {Badge, Card, Empty, Failure, Filter, More, Table, Title, useLive} from './components.js';
import {mayReadPrefix, mayWrite} from './permissions.js';
import {link} from './router.js';
import {CLIENTS_SHOWN, heldSince, loadQueues} from './queues.js';
import {Time, timesOf} from './times.js';
import {count, many, t} from './i18n.js';

const QUEUES_PER_PAGE = 50;

/** A row for each holder, with `since`, the time of its acquisition. */
async function load(filter, pages, signal) {
    const {queues, isPart} = await loadQueues(filter, pages * QUEUES_PER_PAGE, signal);
    const now = await currentRevision(signal);
    const rows = queues.flatMap(queue => queue.holders.map(holder => ({queue, holder})));
    const starts = await Promise.all(rows.map(({queue, holder}) => heldSince(queue, holder, now, signal)));
    const times = await timesOf(starts.map(({revision}) => revision), signal);
    rows.forEach((row, at) => {
        const time = times.get(String(starts[at].revision));
        row.since = starts[at].isKnown ? time : {...time, after: 0};
    });
    return {rows, isPart, total: queues.length};
}

/** etcd's clients leave no name in a lock. Another key of the same lease, such as a registration, may identify one. */
function Unnamed({client}) {
    const {value: lease} = useLive(signal => loadLease(client.lease, signal), [client.lease]);
    const key = lease?.keys.find(each => !each.endsWith(leaseName(client.lease)) && each !== client.key);
    return key
        ? html`${t('Owner of')} <a href=${link('keys', {key})}><${Bytes} of=${key} /></a>`
        : html`<span class="weak">${t('Unnamed client')}</span>`;
}

function Client({client}) {
    return html`
        ${client.who ? html`<strong><${Bytes} of=${client.who} /></strong>` : html`<${Unnamed} client=${client} />`}
        ${client.access && html` <${Badge}>${t(client.access)}<//>`}
        <small class="below">${t('Lease')} <a href=${link('leases', {id: client.lease})}>${leaseName(client.lease)}</a></small>`;
}

function Waiters({clients}) {
    const [isOpen, open] = useState(false);
    return clients.length === 0 ? '–' : html`
        <details onToggle=${event => open(event.target.open)}>
            <summary>${many(clients.length, '{0} client', '{0} clients')}</summary>
            ${isOpen && html`
                <ol>${clients.slice(0, CLIENTS_SHOWN).map(client => html`
                    <li key=${client.key}><${Client} client=${client} /></li>`)}</ol>
                ${clients.length > CLIENTS_SHOWN && t('Showing {0} of {1}.', CLIENTS_SHOWN, count(clients.length))}`}
        </details>`;
}

function Release({queue, holder, onClose, onDone}) {
    return html`
        <${Change} title=${t('Force the release of {0}?', shown(queue.name))} verb=${t('Force release')} isDangerous
            request=${{
                call: 'kv/deleterange',
                body: {key: btoa(holder.key)},
                balsa: `del ${quoted(holder.key)}`,
            }}
            onClose=${onClose} onDone=${onDone}>
            <p class="object"><${Client} client=${holder} /></p>
            <p>${queue.waiting.length
                ? t('The next waiter acquires it immediately.')
                : t('The next client to request it acquires it.')} ${' '}
                ${t('The current holder may not notice. If it is still running, two clients act as the holder, and only the fencing token protects the resource.')}</p>
        <//>`;
}

export default function Locks({route: {filter = ''}}) {
    const [released, release] = useState(null);
    const [pages, setPages] = useState(1);
    const {value, error, reload} = useLive(signal => load(filter, pages, signal), [filter, pages], 3000);
    const columns = [
        {name: t('Name'), cell: ({queue}) => html`
            <strong><${Bytes} of=${queue.name} /></strong><small class="below">${t(queue.kind)}</small>`},
        {name: t('Holder'), cell: ({holder}) => html`<${Client} client=${holder} />`},
        {name: t('Since'), kind: 'word', cell: ({since}) => html`<${Time} of=${since} />`},
        {name: t('Fencing token'), kind: 'number', cell: ({holder}) => holder.create_revision},
        {name: t('Waiting'), kind: 'word', cell: ({queue}) => html`<${Waiters} clients=${queue.waiting} />`},
        {name: '', kind: 'end', cell: row => mayWrite(row.holder.key) && html`
            <button class="quiet danger" onClick=${() => release(row)}>${t('Force release')}</button>`},
    ];
    return html`
        <${Title} title=${t('Locks and elections')} actions=${html`<${Filter} placeholder=${t('Filter by name')} />`} />
        <${Failure} error=${error} />
        ${value && html`
            <${Card}>
                ${value.rows.length
                    ? html`<${Table} caption=${t('Locks and elections')} columns=${columns} rows=${value.rows}
                        id=${({holder}) => holder.key} />`
                    : html`<${Empty} icon="locks">${filter ? t('Nothing matches the filter.')
                        : !mayReadPrefix('') ? t('None among the keys that you may read.')
                        : t('No locks or elections. Try: balsa lock backup -- sleep 60')}<//>`}
                ${value.isPart && html`
                    <${More} onClick=${() => setPages(pages + 1)}>${t('Showing the first {0}.', count(value.total))}<//>`}
            <//>`}
        ${released && html`<${Release} ...${released} onClose=${() => release(null)} onDone=${reload} />`}`;
}
