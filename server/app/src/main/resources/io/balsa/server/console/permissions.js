/** Role permissions. */
import {connection, read} from './api.js';

/** The role that may do everything. */
export const ROOT = 'root';

/** The server omits `READ`, like all default values. */
export function permission({permType = 'READ', key = '', range_end: end = ''}) {
    return {kind: permType, key: atob(key), end: atob(end)};
}

/** The permissions of the logged-in user. */
export async function ownPermissions(signal) {
    const {roles = []} = await read('auth/user/get', {name: connection.user}, signal);
    const found = await Promise.all(roles.map(role => read('auth/role/get', {role}, signal)));
    return found.flatMap(({perm = []}) => perm.map(permission));
}

function covers({key, end}, wanted) {
    if (!end) {
        return wanted === key;
    }
    return wanted >= key && (end === '\0' || wanted < end);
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
