/** Leases, with their remaining TTL and attached keys. */
import {html, useEffect, useState} from './preact.js';
import {Change} from './actions.js';
import {connection, get, read} from './api.js';
import {Bytes} from './bytes.js';
import {Empty, Failure, Table, Title, useLive} from './components.js';
import {link} from './router.js';
import {count, duration, many, t} from './i18n.js';

const KEYS_SHOWN = 5;

/** Lease ids are shown in hex, as in the CLI. */
export function leaseName(id) {
    return BigInt.asUintN(64, BigInt(id)).toString(16);
}

/** The first leases, each with its first `keys`, and the total count. */
export async function loadLeases(signal) {
    const {total, leases} = await get('leases', signal);
    return {
        total,
        leases: leases.map(({id, ttl_ms: granted, remaining_ms: left, keys, more}) => ({
            id,
            granted: granted / 1000,
            expiresAt: Date.now() + left,
            keys: keys.map(atob),
            isMore: more,
        })),
    };
}

/** One lease with all its keys, in the same form. */
async function loadLease(id, signal) {
    const {TTL, grantedTTL, keys = []} = await read('lease/timetolive', {ID: id, keys: true}, signal);
    const lease = {id, granted: Number(grantedTTL), expiresAt: Date.now() + 1000 * Number(TTL ?? 0), keys: keys.map(atob)};
    return {total: 1, leases: Number(TTL) < 0 ? [] : [lease]};
}

/** Counts down between polls. */
export function Countdown({expiresAt}) {
    const [now, set] = useState(Date.now);
    useEffect(() => {
        const timer = setInterval(() => set(Date.now()), 1000);
        return () => clearInterval(timer);
    }, []);
    return duration((expiresAt - now) / 1000);
}

/** Confirms a revocation, and shows the number of keys it deletes. */
function Revoke({id, onClose, onDone}) {
    const {value, error} = useLive(signal => loadLease(id, signal), [id]);
    const keys = value?.leases[0]?.keys.length ?? 0;
    return html`
        <${Change} title=${t('Revoke this lease?')} verb=${t('Revoke')} isDangerous isReady=${Boolean(value)}
            request=${{call: 'lease/revoke', body: {ID: id}, balsa: `lease revoke ${leaseName(id)}`}}
            onClose=${onClose} onDone=${onDone}>
            <${Failure} error=${error} />
            ${value && html`<p>${many(keys,
                '{0} key will be deleted with it. Its client loses any locks, leadership and service registrations held with this lease.',
                '{0} keys will be deleted with it. Its client loses any locks, leadership and service registrations held with this lease.')}</p>`}
        <//>`;
}

export default function Leases({route}) {
    const [revoked, revoke] = useState(null);
    const {value, error, reload} = useLive(
        signal => (route.id ? loadLease(route.id, signal) : loadLeases(signal)), [route.id], 5000);
    const leases = value?.leases ?? [];
    const columns = [
        {name: t('Lease'), kind: 'narrow',
            cell: ({id}) => html`<a href=${link('leases', {id})}><code>${leaseName(id)}</code></a>`},
        {name: t('Expires in'), kind: 'number', cell: ({expiresAt}) => html`<${Countdown} expiresAt=${expiresAt} />`},
        {name: t('Granted TTL'), kind: 'number', cell: ({granted}) => duration(granted)},
        {name: t('Keys'), cell: ({id, keys, isMore}) => html`
            ${keys.slice(0, route.id ? undefined : KEYS_SHOWN).map(key => html`
                <div><a href=${link('keys', {key})}><${Bytes} of=${key} /></a></div>`)}
            ${!route.id && (isMore || keys.length > KEYS_SHOWN)
                && html`<a href=${link('leases', {id})}>${t('All keys')}</a>`}`},
        {name: '', kind: 'end', cell: ({id}) => connection.changes && html`
            <button class="quiet" onClick=${() => revoke(id)}>${t('Revoke')}</button>`},
    ];
    return html`
        <${Title} title=${t('Leases')}>
            ${value && (route.id ? html`<a href=${link('leases')}>${t('Show all')}</a>`
                : many(value.total, '{0} lease', '{0} leases'))}
        <//>
        <${Failure} error=${error} />
        ${value && value.total > leases.length && leases.length > 0
            && html`<p class="notice">${t('Showing the {0} that expire first.', count(leases.length))}</p>`}
        ${leases.length > 0
            && html`<${Table} caption=${t('Leases')} columns=${columns} rows=${leases} id=${({id}) => id} />`}
        ${value && !leases.length && html`
            <${Empty}>${route.id ? t('This lease has expired or was revoked, and its keys were deleted.')
                : t('No leases. Locks, elections and services create them, or try: balsa lease grant 60')}<//>`}
        ${revoked && html`<${Revoke} id=${revoked} onClose=${() => revoke(null)} onDone=${reload} />`}`;
}
