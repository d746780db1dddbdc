/** Leases, with their remaining TTL and attached keys. */
import {html, useEffect, useState} from './preact.js';
import {Change} from './actions.js';
import {get, read} from './api.js';
import {Bytes} from './bytes.js';
import {Card, Empty, Failure, Filter, Meter, Table, Title, useLive} from './components.js';
import {mayReadPrefix, mayWrite, mayWriteSomeKey} from './permissions.js';
import {findLeased} from './prefixes.js';
import {link} from './router.js';
import {count, duration, many, t} from './i18n.js';

const KEYS_SHOWN = 3;
const LEASES_PER_PAGE = 100;

/** Lease ids are shown in hex, as in the CLI. */
export function leaseName(id) {
    return BigInt.asUintN(64, BigInt(id)).toString(16);
}

/** A page of the leases whose id contains `idPart`, each with its first `keys`, and their `total`. */
async function loadPage(idPart, offset, signal) {
    const {total, leases} = await get(`leases?id=${idPart}&offset=${offset}`, signal);
    return {
        total,
        leases: leases.slice(0, LEASES_PER_PAGE).map(({id, ttl_ms: granted, remaining_ms: left, keys, more}) => ({
            id,
            granted: granted / 1000,
            expiresAt: Date.now() + left,
            keys: keys.map(atob),
            isMore: more,
        })),
    };
}

/** One lease in the same form, with all its keys or none. Null if it does not exist. */
export async function loadLease(id, signal, withKeys = true) {
    const {TTL = 0, grantedTTL, keys = []} = await read('lease/timetolive', {ID: id, keys: withKeys}, signal);
    return TTL < 0 ? null : {id, granted: Number(grantedTTL), expiresAt: Date.now() + 1000 * TTL, keys: keys.map(atob)};
}

/** A filter matches ids or, if it matches none, keys. */
async function load({id, filter = ''}, offset, signal) {
    if (id) {
        const leases = [await loadLease(id, signal)].filter(Boolean);
        return {total: leases.length, leases};
    }
    const byId = /^[\da-f]*$/.test(filter) && await loadPage(filter, offset, signal);
    if (!filter || byId.total) {
        return byId;
    }
    const {groups, isPart} = await findLeased(
        {only: 'leased', text: filter}, ({lease}) => lease, offset + LEASES_PER_PAGE, signal);
    const leases = await Promise.all(groups.slice(offset).map(async ([lease, kvs]) => {
        const found = await loadLease(lease, signal, false);
        return found && {...found, keys: kvs.map(({key}) => key), isMore: true};
    }));
    return {total: isPart ? Infinity : groups.length, leases: leases.filter(Boolean)};
}

/** Counts down between polls. */
export function Countdown({lease: {expiresAt, granted}}) {
    const [, tick] = useState(0);
    useEffect(() => {
        const timer = setInterval(() => tick(Date.now()), 1000);
        return () => clearInterval(timer);
    }, []);
    const seconds = Math.max(0, expiresAt - Date.now()) / 1000;
    return html`<span class="countdown"><${Meter} share=${seconds / granted} />${duration(seconds)}</span>`;
}

function KeyLinks({keys}) {
    return keys.map(key => html`<div><a href=${link('keys', {key})}><${Bytes} of=${key} /></a></div>`);
}

/** Confirms a revocation, and shows the keys that it deletes. */
function Revoke({id, onClose, onDone}) {
    const {value: lease, error} = useLive(signal => loadLease(id, signal), [id]);
    const keys = lease?.keys ?? [];
    return html`
        <${Change} title=${t('Revoke the lease {0}?', leaseName(id))} verb=${t('Revoke')} isDangerous
            isReady=${Boolean(lease)} onClose=${onClose} onDone=${onDone}
            request=${{call: 'lease/revoke', body: {ID: id}, balsa: `lease revoke ${leaseName(id)}`}}>
            <${Failure} error=${error} />
            ${lease === null && html`<p>${t('This lease has expired or was revoked, and its keys were deleted.')}</p>`}
            ${lease && html`<p>${many(keys.length,
                '{0} key will be deleted with it. Its client loses any locks, leadership and service registrations held with this lease.',
                '{0} keys will be deleted with it. Its client loses any locks, leadership and service registrations held with this lease.')}</p>`}
            ${keys.length > 0 && html`
                <div class="object"><${KeyLinks} keys=${keys.slice(0, KEYS_SHOWN)} />${keys.length > KEYS_SHOWN && '…'}</div>`}
        <//>`;
}

function Pages({route, offset, total, shown}) {
    const page = (text, first) => html`<a class="button" href=${link('leases', {...route, offset: first})}>${text}</a>`;
    const [first, last] = [count(offset + 1), count(offset + shown)];
    return html`
        <p class="more">
            <span>${shown > 0 && (Number.isFinite(total)
                ? t('Showing {0} to {1} of {2}.', first, last, count(total))
                : t('Showing {0} to {1}. There are more.', first, last))}</span>
            ${offset > 0 && page(t('Previous'), Math.max(0, offset - LEASES_PER_PAGE))}
            ${offset + LEASES_PER_PAGE < total && page(t('Next'), offset + LEASES_PER_PAGE)}
        </p>`;
}

function emptyText({id, filter}, offset) {
    if (id) {
        return t('This lease has expired or was revoked, and its keys were deleted.');
    }
    if (offset) {
        return t('This page is empty.');
    }
    return filter ? t('Nothing matches the filter.')
        : t('No leases. Locks, elections and services create them, or try: balsa lease grant 60');
}

export default function Leases({route}) {
    const [revoked, revoke] = useState(null);
    const offset = Math.max(0, parseInt(route.offset, 10) || 0);
    const {value, error, reload} = useLive(signal => load(route, offset, signal), [route.id, route.filter, offset], 5000);
    const columns = [
        {name: t('Lease'), kind: 'word',
            cell: ({id}) => html`<a href=${link('leases', {id})}><code>${leaseName(id)}</code></a>`},
        {name: t('Expires in'), kind: 'word', cell: lease => html`<${Countdown} lease=${lease} />`},
        {name: t('Granted TTL'), kind: 'word', cell: ({granted}) => duration(granted)},
        {name: t('Keys'), cell: ({id, keys, isMore}) => html`
            <${KeyLinks} keys=${keys.slice(0, route.id ? undefined : KEYS_SHOWN)} />${keys.length === 0 && '–'}
            ${!route.id && (isMore || keys.length > KEYS_SHOWN)
                && html`<a href=${link('leases', {id})}>${t('All keys')}</a>`}`},
        {name: '', kind: 'end', cell: ({id, keys}) => mayWriteSomeKey() && keys.every(mayWrite) && html`
            <button class="quiet danger" onClick=${() => revoke(id)}>${t('Revoke')}</button>`},
    ];
    return html`
        <${Title} title=${t('Leases')} actions=${!route.id && html`<${Filter} placeholder=${t('Filter by id or key')} />`}>
            ${route.id ? mayReadPrefix('') && html`<a href=${link('leases')}>${t('Show all')}</a>`
                : !route.filter && t('In order of expiry.')}
        <//>
        <${Failure} error=${error} />
        ${value && html`
            <${Card}>
                ${value.leases.length
                    ? html`<${Table} caption=${t('Leases')} columns=${columns} rows=${value.leases} id=${({id}) => id} />`
                    : html`<${Empty} icon="leases">${emptyText(route, offset)}<//>`}
                ${!route.id && value.total > 0 && html`
                    <${Pages} route=${route} offset=${offset} total=${value.total} shown=${value.leases.length} />`}
            <//>`}
        ${revoked && html`<${Revoke} id=${revoked} onClose=${() => revoke(null)} onDone=${reload} />`}`;
}
