/** Services that say where they are: those of the Java client's registry, and those of etcd's for gRPC. */
import {html} from './preact.js';
import {Commands, quoted} from './actions.js';
import {Bytes, ofText, startingWith, toText} from './bytes.js';
import {Left, leaseName, loadLeases} from './leases.js';
import {Empty, Failure, Table, Title, useLive} from './parts.js';
import {link} from './place.js';
import {readTogether} from './queues.js';
import {Time, timesOf} from './times.js';
import {count, duration, many, t} from './words.js';

const INSTANCES_MAX = 200;

/** So the Java client names an instance. */
const ID = /^[\da-f]{8}(-[\da-f]{4}){3}-[\da-f]{12}$/;

/**
 * Where an instance is, and what else its value says: a text is the address, an object has it as one
 * of its fields. Null if the key is something else with a lease.
 */
function instanceOf({key, value}, folder) {
    let fields = null;
    try {
        fields = JSON.parse(toText(value));
    } catch {
        // The value is the address.
    }
    const {Addr, address = Addr, Op, Metadata, ...others} = Object(fields);
    if (typeof address === 'string') {
        const more = typeof (Metadata ?? {}) === 'object' ? Metadata : {metadata: Metadata};
        return {address: ofText(address), metadata: {...others, ...more}};
    }
    return ID.test(key.slice(folder.length)) ? {address: value, metadata: {}} : null;
}

/** The services with their instances, of which each has a key with a lease in the folder of its service. */
async function load(signal) {
    const {leases} = await loadLeases(signal);
    const byId = new Map(leases.map(lease => [lease.id, lease]));
    const keys = leases.flatMap(({id, keys: own}) => own.filter(key => !key.endsWith(leaseName(id))));
    const folders = [...new Set(keys.map(key => key.slice(0, key.lastIndexOf('/') + 1)))].filter(Boolean).sort();
    const found = await readTogether(folders.map(each => ({...startingWith(each), limit: INSTANCES_MAX})), signal);
    const services = folders.map((folder, at) => ({
        folder,
        total: found[at].count,
        instances: found[at].pairs
            .map(pair => ({...pair, ...(pair.lease && instanceOf(pair, folder)), held: byId.get(pair.lease)}))
            .filter(({address}) => address !== undefined),
    })).filter(({instances}) => instances.length);
    const times = await timesOf(services.flatMap(({instances}) => instances.map(pair => pair.create_revision)));
    return services.map(service => ({...service, times}));
}

/** Whoever lives renews the lease long before it ends. */
function Health({held}) {
    if (!held) {
        return '–';
    }
    const silent = held.granted - (held.endsAt - Date.now()) / 1000;
    return silent > held.granted / 2
        ? html`<span class="bad">${t('silent for {0}', duration(silent))}</span>`
        : t('healthy');
}

function Metadata({of}) {
    return Object.entries(of).map(([name, value]) => html`
        <span class="tag">${name}: ${typeof value === 'string' ? value : JSON.stringify(value)}</span> `);
}

function Service({service: {folder, total, instances, times}}) {
    const columns = [
        {name: t('Address'), cell: ({key, address}) => html`
            <a href=${link('keys', {in: folder, key})}><${Bytes} of=${address} /></a>`},
        {name: t('Health'), kind: 'word', cell: instance => html`<${Health} ...${instance} />`},
        {name: t('Metadata'), cell: ({metadata}) => html`<${Metadata} of=${metadata} />`},
        {name: t('Since'), kind: 'word', cell: pair => html`<${Time} of=${times.get(pair.create_revision)} />`},
        {name: t('Lease ends in'), kind: 'number', cell: ({lease, held}) => html`
            <a href=${link('leases', {id: lease})}>${held ? html`<${Left} endsAt=${held.endsAt} />` : leaseName(lease)}</a>`},
    ];
    return html`
        <section class="service" aria-label=${folder}>
            <h2><${Bytes} of=${folder.slice(0, -1)} /> ${' '}
                <small>${many(instances.length, '{0} instance', '{0} instances')}</small></h2>
            <${Table} caption=${folder} columns=${columns} rows=${instances} id=${({key}) => key} />
            ${total > INSTANCES_MAX && html`
                <p><a href=${link('keys', {in: folder})}>${t('All {0} keys', count(total))}</a></p>`}
            <${Commands} balsa=${`get --prefix ${quoted(folder)}`} call="kv/range" body=${startingWith(folder)} />
        </section>`;
}

export default function Services() {
    const {value: services, error} = useLive(load, [], 2000);
    return html`
        <${Title} title=${t('Services')}>${t('An instance is here while its process lives and says that it is healthy.')}<//>
        <${Failure} error=${error} />
        ${services?.map(service => html`<${Service} key=${service.folder} service=${service} />`)}
        ${services && !services.length && html`
            <${Empty}>${t('No service is registered. The Java client does that with recipes().registry("services").')}<//>`}`;
}
