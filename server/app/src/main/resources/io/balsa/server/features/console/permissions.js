/** Role permissions, and what the logged-in user may do. The members enforce them; this only decides what to offer. */
import {connection, hasAdminToken, isLeaderless, read, update} from './api.js';
import {after} from './bytes.js';

/** The role that may do everything. */
export const ROOT = 'root';

const ALL_KEYS = {key: '\0', end: '\0'};
const EVERYTHING = {isRoot: true, permissions: [{kind: 'READWRITE', ...ALL_KEYS}]};

/** The server omits `READ`, like all default values. */
export function permission({permType = 'READ', key = '', range_end: end = ''}) {
    return {kind: permType, key: atob(key), end: atob(end)};
}

async function loadGrants(signal) {
    const {enabled} = await read('auth/status', {}, signal);
    if (!enabled || hasAdminToken()) {
        return EVERYTHING;
    }
    if (!connection.user) {
        update({needsLogin: true});
        return null;
    }
    const {roles = []} = await read('auth/user/get', {name: connection.user}, signal);
    if (roles.includes(ROOT)) {
        return EVERYTHING;
    }
    const found = await Promise.all(roles.map(role => read('auth/role/get', {role}, signal)));
    return {isRoot: false, roles, permissions: found.flatMap(({perm = []}) => perm.map(permission))};
}

/** Sets `connection.grants`. Reading roles needs a quorum, so without one everything is offered. */
export async function refreshGrants(signal) {
    const assumed = () => connection.grants ?? (connection.needsLogin ? null : EVERYTHING);
    const grants = isLeaderless() ? assumed() : await loadGrants(signal).catch(assumed);
    if (!signal.aborted) {
        update({grants});
    }
}

function covers({key, end}, wanted) {
    if (!end) {
        return wanted === key;
    }
    return wanted >= key && (end === '\0' || wanted < end);
}

function granted(kind) {
    return connection.grants?.permissions.filter(each => [kind, 'READWRITE'].includes(each.kind)) ?? [];
}

function coversPrefix(range, prefix) {
    const end = after(prefix);
    return covers(range, prefix || '\0') && (range.end === '\0' || (end !== '\0' && end <= range.end));
}

/** The ranges that the user may read, as `key` and `end`. */
export function readableRanges() {
    return granted('READ');
}

export function mayReadPrefix(prefix) {
    return granted('READ').some(range => coversPrefix(range, prefix));
}

/** The outermost prefixes that the user may read; the empty one for all keys. */
export function readablePrefixes() {
    const all = [...new Set(['', ...granted('READ').map(({key}) => key)])].filter(mayReadPrefix).sort();
    return all.filter(prefix => !all.some(other => other !== prefix && prefix.startsWith(other)));
}

export function mayWrite(key) {
    return connection.changes && granted('WRITE').some(range => covers(range, key));
}

export function mayWritePrefix(prefix) {
    return connection.changes && granted('WRITE').some(range => coversPrefix(range, prefix));
}

export function mayWriteSomeKey() {
    return connection.changes && granted('WRITE').length > 0;
}

export function isRoot() {
    return Boolean(connection.grants?.isRoot);
}

export function mayAdminister() {
    return connection.changes && isRoot();
}

/** The first permission that grants the user this access; `root` needs none. */
export function reason({users, roles}, name, kind, key) {
    const own = users.find(user => user.name === name)?.roles ?? [];
    if (own.includes(ROOT)) {
        return {role: ROOT};
    }
    for (const role of roles.filter(each => own.includes(each.name))) {
        const found = role.permissions.find(each => [kind, 'READWRITE'].includes(each.kind) && covers(each, key));
        if (found) {
            return {role: role.name, permission: found};
        }
    }
    return null;
}
