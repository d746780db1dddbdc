/** Service discovery: leased keys whose value is an address, as the Java client and etcd's gRPC naming write them. */
import {html, useState} from './preact.js';
import {Bytes, ofText, toText} from './bytes.js';
import {parseJson} from './formats.js';
import {Countdown, loadLease} from './leases.js';
import {Badge, Card, Empty, Failure, Filter, More, Table, Title, useLive} from './components.js';
import {mayReadPrefix} from './permissions.js';
import {findLeased, readKeys} from './prefixes.js';
import {link} from './router.js';
import {Time, timesOf} from './times.js';
import {count, duration, many, t} from './i18n.js';

const SERVICES_PER_PAGE = 10;
const INSTANCES_PER_PAGE = 10;

/** The leaves of a JSON value, each with its path. */
function leaves(value, path) {
    return typeof value === 'object' && value !== null
        ? Object.entries(value).flatMap(([name, inner]) => leaves(inner, path ? `${path}.${name}` : name))
        : [[path || 'metadata', String(value)]];
}

/** An instance's address and metadata. The value is either the address, or a JSON object that contains it. */
function instanceOf({value}) {
    const {Addr, address = Addr, Op, Metadata, ...others} = Object(parseJson(toText(value) ?? ''));
    return typeof address === 'string'
        ? {address: ofText(address), metadata: [...leaves(others), ...leaves(Metadata ?? {})]}
        : {address: value, metadata: []};
}

/** The services whose name contains `filter`. Each instance is a leased key below its service's prefix. */
async function load(filter, pages, signal) {
    const groupOf = ({key}) => {
        const prefix = key.slice(0, key.lastIndexOf('/') + 1) || key;
        return prefix.includes(filter) ? prefix : null;
    };
    const {groups, isPart} = await findLeased({only: 'services', text: filter}, groupOf, pages * SERVICES_PER_PAGE, signal);
    const found = await readKeys(groups.flatMap(([, kvs]) => kvs.map(({key}) => key)), signal);
    const times = await timesOf([...found.values()].map(kv => kv.create_revision), signal);
    const services = groups.map(([prefix, kvs]) => ({
        prefix,
        instances: kvs.map(({key}) => found.get(key)).filter(kv => kv?.lease)
            .map(kv => ({...kv, ...instanceOf(kv), since: times.get(kv.create_revision)})),
    }));
    return {services: services.filter(({instances}) => instances.length), isPart};
}

/** A live instance renews its lease long before it expires. The remaining TTL is rounded down to seconds. */
function LeaseState({id}) {
    const {value: lease} = useLive(signal => loadLease(id, signal, false).then(found => found && {
        ...found, sinceRenewal: found.granted - (found.expiresAt - Date.now()) / 1000,
    }), [id], 3000);
    return lease && html`
        <a class="lease" href=${link('leases', {id})}>
            ${lease.sinceRenewal > lease.granted / 2 + 1
                ? html`<${Badge} level="warning">${t('not renewed for {0}', duration(lease.sinceRenewal))}<//>`
                : html`<${Badge} level="good">${t('healthy')}<//>`}
            <${Countdown} lease=${lease} />
        </a>`;
}

function Service({service: {prefix, instances}}) {
    const columns = [
        {name: t('Address'), cell: ({key, address}) => html`
            <a href=${link('keys', {key})}><${Bytes} of=${address} /></a>`},
        {name: t('Metadata'), cell: ({metadata}) => (metadata.length
            ? metadata.map(([name, value]) => html`<span class="tag">${name}: ${value}</span>`)
            : '–')},
        {name: t('Since'), kind: 'word minor', cell: ({since}) => html`<${Time} of=${since} />`},
        {name: t('Lease'), kind: 'state', cell: ({lease}) => html`<${LeaseState} id=${lease} />`},
    ];
    return html`
        <${Card} kind="service" title=${html`<${Bytes} of=${prefix.replace(/\/$/, '')} />`}
            aside=${many(instances.length, '{0} instance', '{0} instances')}>
            <${Table} caption=${prefix} columns=${columns} rows=${instances} id=${({key}) => key}
                pageSize=${INSTANCES_PER_PAGE} />
        <//>`;
}

export default function Services({route: {filter = ''}}) {
    const [pages, setPages] = useState(1);
    const {value, error} = useLive(signal => load(filter, pages, signal), [filter, pages], 2000);
    return html`
        <${Title} title=${t('Services')} actions=${html`<${Filter} placeholder=${t('Filter by name')} />`}>
            ${t('Keys with a lease whose value is an address.')}<//>
        <${Failure} error=${error} />
        ${value?.services.map(service => html`<${Service} key=${service.prefix} service=${service} />`)}
        ${value?.isPart && html`
            <${More} onClick=${() => setPages(pages + 1)}>${t('Showing the first {0}.', count(value.services.length))}<//>`}
        ${value?.services.length === 0 && html`
            <${Card}><${Empty} icon="services">${filter ? t('Nothing matches the filter.')
                : !mayReadPrefix('') ? t('None among the keys that you may read.')
                : t('No services are registered. Put an address under a lease, or use recipes().registry("services") in Java.')}<//><//>`}`;
}
