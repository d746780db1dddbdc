/** Service discovery: the Java client's registry, and etcd's gRPC naming endpoints. */
import {html} from './preact.js';
import {Commands, quoted} from './actions.js';
import {Bytes, ofText, startingWith, toText} from './bytes.js';
import {Countdown, leaseName, loadLeases} from './leases.js';
import {Empty, Failure, Table, Title, useLive} from './components.js';
import {link} from './router.js';
import {readRanges} from './queues.js';
import {Time, timesOf} from './times.js';
import {count, duration, many, t} from './i18n.js';

const INSTANCES_MAX = 200;

/** The format of the Java client's instance ids. */
const ID = /^[\da-f]{8}(-[\da-f]{4}){3}-[\da-f]{12}$/;

/**
 * Parses an instance's address and metadata. The value is either the address, or a JSON object that contains
 * it. Null if the leased key is not an instance.
 */
function instanceOf({key, value}, prefix) {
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
    return ID.test(key.slice(prefix.length)) ? {address: value, metadata: {}} : null;
}

/** The services and their instances. Each instance is a leased key below its service's prefix. */
async function load(signal) {
    const {leases} = await loadLeases(signal);
    const byId = new Map(leases.map(lease => [lease.id, lease]));
    const keys = leases.flatMap(({id, keys: own}) => own.filter(key => !key.endsWith(leaseName(id))));
    const prefixes = [...new Set(keys.map(key => key.slice(0, key.lastIndexOf('/') + 1)))].filter(Boolean).sort();
    const found = await readRanges(prefixes.map(each => ({...startingWith(each), limit: INSTANCES_MAX})), signal);
    const services = prefixes.map((prefix, at) => ({
        prefix,
        total: found[at].count,
        instances: found[at].kvs
            .map(kv => ({...kv, ...(kv.lease && instanceOf(kv, prefix)), held: byId.get(kv.lease)}))
            .filter(({address}) => address !== undefined),
    })).filter(({instances}) => instances.length);
    const times = await timesOf(services.flatMap(({instances}) => instances.map(kv => kv.create_revision)));
    return services.map(service => ({...service, times}));
}

/** A live instance renews its lease long before it expires. */
function Health({held}) {
    if (!held) {
        return '–';
    }
    const sinceRenewal = held.granted - (held.expiresAt - Date.now()) / 1000;
    return sinceRenewal > held.granted / 2
        ? html`<span class="bad">${t('not renewed for {0}', duration(sinceRenewal))}</span>`
        : t('healthy');
}

function Metadata({of}) {
    return Object.entries(of).map(([name, value]) => html`
        <span class="tag">${name}: ${typeof value === 'string' ? value : JSON.stringify(value)}</span> `);
}

function Service({service: {prefix, total, instances, times}}) {
    const columns = [
        {name: t('Address'), cell: ({key, address}) => html`
            <a href=${link('keys', {in: prefix, key})}><${Bytes} of=${address} /></a>`},
        {name: t('Health'), kind: 'word', cell: instance => html`<${Health} ...${instance} />`},
        {name: t('Metadata'), cell: ({metadata}) => html`<${Metadata} of=${metadata} />`},
        {name: t('Since'), kind: 'word', cell: kv => html`<${Time} of=${times.get(kv.create_revision)} />`},
        {name: t('Lease expires in'), kind: 'number', cell: ({lease, held}) => html`
            <a href=${link('leases', {id: lease})}>${held ? html`<${Countdown} expiresAt=${held.expiresAt} />` : leaseName(lease)}</a>`},
    ];
    return html`
        <section class="service" aria-label=${prefix}>
            <h2><${Bytes} of=${prefix.slice(0, -1)} /> ${' '}
                <small>${many(instances.length, '{0} instance', '{0} instances')}</small></h2>
            <${Table} caption=${prefix} columns=${columns} rows=${instances} id=${({key}) => key} />
            ${total > INSTANCES_MAX && html`
                <p><a href=${link('keys', {in: prefix})}>${t('All {0} keys', count(total))}</a></p>`}
            <${Commands} balsa=${`get --prefix ${quoted(prefix)}`} call="kv/range" body=${startingWith(prefix)} />
        </section>`;
}

export default function Services() {
    const {value: services, error} = useLive(load, [], 2000);
    return html`
        <${Title} title=${t('Services')}>${t('An instance is listed while its process is running and reports itself healthy.')}<//>
        <${Failure} error=${error} />
        ${services?.map(service => html`<${Service} key=${service.prefix} service=${service} />`)}
        ${services && !services.length && html`
            <${Empty}>${t('No services are registered. Register one from the Java client with recipes().registry("services").')}<//>`}`;
}
