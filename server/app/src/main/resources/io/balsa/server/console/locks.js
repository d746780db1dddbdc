/** Who holds which lock or leads which election, since when, and who waits. */
import {html, useState} from './preact.js';
import {Change, quoted} from './actions.js';
import {connection} from './api.js';
import {Bytes} from './bytes.js';
import {currentRevision} from './events.js';
import {leaseName} from './leases.js';
import {Empty, Failure, Title, useLive} from './parts.js';
import {link} from './place.js';
import {heldSince, loadQueues} from './queues.js';
import {Time, timesOf} from './times.js';
import {many, t} from './words.js';

/** The queues; each holder has the time `since` when it is one. */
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
                        <div><button onClick=${() => onRelease({queue, holder})}>${t('Release by force')}</button></div>`}
                </dl>`)}
            ${waiting.length > 0 && html`
                <h3>${many(total - holders.length, '{0} client waits', '{0} clients wait')}</h3>
                <ol>${waiting.map(client => html`<li key=${client.key}><${Client} client=${client} /></li>`)}</ol>`}
        </section>`;
}

function Release({queue, holder, onClose, onDone}) {
    return html`
        <${Change} title=${t('Take the lock from its holder?')} verb=${t('Release by force')} isDangerous
            request=${{
                call: 'kv/deleterange',
                body: {key: btoa(holder.key)},
                balsa: `del ${quoted(holder.key)}`,
            }}
            onClose=${onClose} onDone=${onDone}>
            <p>${queue.waiting.length
                ? t('The next client in the queue gets it at once.')
                : t('The next client that asks gets it.')} ${' '}
                ${t('The present holder is not told. If it still works, two clients do so at the same time, and only the fencing token protects what they write to.')}</p>
        <//>`;
}

export default function Locks() {
    const [released, release] = useState(null);
    const {value: queues, error, again} = useLive(load, [], 3000);
    return html`
        <${Title} title=${t('Locks and elections')} />
        <${Failure} error=${error} />
        ${queues?.map(queue => html`<${Queue} key=${queue.name} queue=${queue} onRelease=${release} />`)}
        ${queues && !queues.length && html`
            <${Empty}>${t('Nobody holds a lock or stands for election. Try: balsa lock backup -- sleep 60')}<//>`}
        ${released && html`<${Release} ...${released} onClose=${() => release(null)} onDone=${again} />`}`;
}
