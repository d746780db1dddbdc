/** Locks and elections, with their holders and waiters. */
import {html, useState} from './preact.js';
import {Change, quoted} from './actions.js';
import {connection} from './api.js';
import {Bytes} from './bytes.js';
import {currentRevision} from './events.js';
import {leaseName} from './leases.js';
import {Empty, Failure, Title, useLive} from './components.js';
import {link} from './router.js';
import {heldSince, loadQueues} from './queues.js';
import {Time, timesOf} from './times.js';
import {many, t} from './i18n.js';

/** Loads the queues. Each holder gets `since`, the time of its acquisition. */
async function load(signal) {
    const queues = await loadQueues(signal);
    const now = await currentRevision(signal);
    const holders = queues.flatMap(queue => queue.holders.map(holder => ({queue, holder})));
    const starts = await Promise.all(holders.map(({queue, holder}) => heldSince(queue, holder, now, signal)));
    const times = await timesOf(starts.map(({revision}) => revision));
    holders.forEach(({holder}, at) => {
        const {revision, isKnown} = starts[at];
        const time = times.get(String(revision));
        holder.since = time && !isKnown ? {...time, after: 0} : time;
    });
    return queues;
}

function Client({client}) {
    return html`
        <a href=${link('leases', {id: client.lease})}>
            <code>${client.lease ? leaseName(client.lease) : t('no lease')}</code></a>
        ${client.value && !client.value.startsWith('permits=') && html` <${Bytes} of=${client.value} />`}
        ${client.access && html` <small>${t(client.access)}</small>`}`;
}

function Queue({queue, onRelease}) {
    const {name, kind, holders, waiting, total} = queue;
    return html`
        <section class="lock" aria-label=${name}>
            <h2><${Bytes} of=${name} /> <small>${t(kind)}</small></h2>
            ${holders.map(holder => html`
                <dl class="facts" key=${holder.key}>
                    <div><dt>${kind === 'election' ? t('Leader') : t('Holder')}</dt><dd><${Client} client=${holder} /></dd></div>
                    <div><dt>${t('Since')}</dt><dd><${Time} of=${holder.since} /></dd></div>
                    <div><dt>${t('Fencing token')}</dt><dd>${holder.create_revision}</dd></div>
                    ${connection.changes && html`
                        <div><button onClick=${() => onRelease({queue, holder})}>${t('Force release')}</button></div>`}
                </dl>`)}
            ${waiting.length > 0 && html`
                <h3>${many(total - holders.length, '{0} client waiting', '{0} clients waiting')}</h3>
                <ol>${waiting.map(client => html`<li key=${client.key}><${Client} client=${client} /></li>`)}</ol>`}
        </section>`;
}

function Release({queue, holder, onClose, onDone}) {
    return html`
        <${Change} title=${t('Force the release of this lock?')} verb=${t('Force release')} isDangerous
            request=${{
                call: 'kv/deleterange',
                body: {key: btoa(holder.key)},
                balsa: `del ${quoted(holder.key)}`,
            }}
            onClose=${onClose} onDone=${onDone}>
            <p>${queue.waiting.length
                ? t('The next waiter acquires it immediately.')
                : t('The next client to request it acquires it.')} ${' '}
                ${t('The current holder is not notified. If it is still running, two clients act as the holder, and only the fencing token protects the resource.')}</p>
        <//>`;
}

export default function Locks() {
    const [released, release] = useState(null);
    const {value: queues, error, reload} = useLive(load, [], 3000);
    return html`
        <${Title} title=${t('Locks and elections')} />
        <${Failure} error=${error} />
        ${queues?.map(queue => html`<${Queue} key=${queue.name} queue=${queue} onRelease=${release} />`)}
        ${queues && !queues.length && html`
            <${Empty}>${t('No locks or elections. Try: balsa lock backup -- sleep 60')}<//>`}
        ${released && html`<${Release} ...${released} onClose=${() => release(null)} onDone=${reload} />`}`;
}
