/** Leases: how long they still last, and the keys that go with them. */
import {html, useEffect, useState} from './preact.js';
import {Change} from './actions.js';
import {connection, get, read} from './api.js';
import {Bytes} from './bytes.js';
import {Empty, Failure, Table, Title, useLive} from './parts.js';
import {link} from './place.js';
import {count, duration, many, t} from './words.js';

const KEYS_SHOWN = 5;

/** As everywhere else, a lease is written in hexadecimal digits. */
export function leaseName(id) {
    return BigInt.asUintN(64, BigInt(id)).toString(16);
}

/** The first leases, each with its first `keys`, and how many there are in all. */
export async function loadLeases(signal) {
    const {total, leases} = await get('leases', signal);
    return {
        total,
        leases: leases.map(({id, ttl_ms: granted, remaining_ms: left, keys, more}) => ({
            id,
            granted: granted / 1000,
            endsAt: Date.now() + left,
            keys: keys.map(atob),
            isMore: more,
        })),
    };
}

/** One lease with all its keys, in the same form. */
async function loadLease(id, signal) {
    const {TTL, grantedTTL, keys = []} = await read('lease/timetolive', {ID: id, keys: true}, signal);
    const lease = {id, granted: Number(grantedTTL), endsAt: Date.now() + 1000 * Number(TTL ?? 0), keys: keys.map(atob)};
    return {total: 1, leases: Number(TTL) < 0 ? [] : [lease]};
}

/** Counts down between two answers of the member. */
export function Left({endsAt}) {
    const [now, set] = useState(Date.now);
    useEffect(() => {
        const timer = setInterval(() => set(Date.now()), 1000);
        return () => clearInterval(timer);
    }, []);
    return duration((endsAt - now) / 1000);
}

/** Says how many keys are deleted with a lease. */
function Revoke({id, onClose, onDone}) {
    const {value, error} = useLive(signal => loadLease(id, signal), [id]);
    const keys = value?.leases[0]?.keys.length ?? 0;
    return html`
        <${Change} title=${t('Revoke this lease?')} verb=${t('Revoke')} isDangerous isReady=${Boolean(value)}
            request=${{call: 'lease/revoke', body: {ID: id}, balsa: `lease revoke ${leaseName(id)}`}}
            onClose=${onClose} onDone=${onDone}>
            <${Failure} error=${error} />
            ${value && html`<p>${many(keys,
                '{0} key is deleted with it. Its client loses what it held with this lease: locks, elections, and its place among services.',
                '{0} keys are deleted with it. Its client loses what it held with this lease: locks, elections, and its place among services.')}</p>`}
        <//>`;
}

export default function Leases({place}) {
    const [revoked, revoke] = useState(null);
    const {value, error, again} = useLive(
        signal => (place.id ? loadLease(place.id, signal) : loadLeases(signal)), [place.id], 5000);
    const leases = value?.leases ?? [];
    const columns = [
        {name: t('Lease'), kind: 'narrow',
            cell: ({id}) => html`<a href=${link('leases', {id})}><code>${leaseName(id)}</code></a>`},
        {name: t('Ends in'), kind: 'number', cell: ({endsAt}) => html`<${Left} endsAt=${endsAt} />`},
        {name: t('Granted for'), kind: 'number', cell: ({granted}) => duration(granted)},
        {name: t('Keys'), cell: ({id, keys, isMore}) => html`
            ${keys.slice(0, place.id ? undefined : KEYS_SHOWN).map(key => html`
                <div><a href=${link('keys', {key})}><${Bytes} of=${key} /></a></div>`)}
            ${!place.id && (isMore || keys.length > KEYS_SHOWN)
                && html`<a href=${link('leases', {id})}>${t('All keys')}</a>`}`},
        {name: '', kind: 'end', cell: ({id}) => connection.changes && html`
            <button class="quiet" onClick=${() => revoke(id)}>${t('Revoke')}</button>`},
    ];
    return html`
        <${Title} title=${t('Leases')}>
            ${value && (place.id ? html`<a href=${link('leases')}>${t('Show all')}</a>`
                : many(value.total, '{0} lease', '{0} leases'))}
        <//>
        <${Failure} error=${error} />
        ${value && value.total > leases.length && leases.length > 0
            && html`<p class="notice">${t('Only the {0} that end first are shown.', count(leases.length))}</p>`}
        ${leases.length > 0
            && html`<${Table} caption=${t('Leases')} columns=${columns} rows=${leases} id=${({id}) => id} />`}
        ${value && !leases.length && html`
            <${Empty}>${place.id ? t('This lease has ended, and its keys were deleted with it.')
                : t('Nobody holds a lease. Locks, elections and services use them; or try: balsa lease grant 60')}<//>`}
        ${revoked && html`<${Revoke} id=${revoked} onClose=${() => revoke(null)} onDone=${again} />`}`;
}
