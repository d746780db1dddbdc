/**
 * Requests to the members, as the logged-in user. Reads fail over to another member. Writes do not, because
 * the first member may have applied them.
 */
import {useLayoutEffect, useReducer} from './preact.js';
import {t} from './i18n.js';

const SESSION = 'balsa.session';

/** Longer than a member waits for a leader before it reports that there is none. */
const TIMEOUT_MILLIS = 10_000;

/** Membership rarely changes. */
const MEMBERS_MILLIS = 15_000;

/** A session expires after this much inactivity. */
const IDLE_MILLIS = 30 * 60_000;

/** The base URL of the member that served this page. */
const home = new URL('..', location.href).href;

/** The connection state. Use `useConnection` in views. */
export const connection = {
    /** The address of the member that this page currently uses. */
    address: home,
    /** The addresses of the members by id. */
    members: new Map(),
    /** A notice about a failover, or null. */
    notice: null,
    /** Whether the member that served this page was removed. The others then reject the page's origin. */
    isRemoved: false,
    /** Whether all members are unreachable. */
    isDisconnected: false,
    /** The name of the user; null if no user is logged in. */
    user: null,
    /** Whether the session has expired, or a login is required. */
    needsLogin: false,
    /** False if the console is read-only. */
    changes: true,
};

let session = JSON.parse(sessionStorage.getItem(SESSION) ?? 'null');
connection.user = session?.name ?? null;

/** Kept in memory only, to renew the token, which expires after minutes. */
let password = null;
let lastActivity = Date.now();
for (const event of ['pointerdown', 'keydown']) {
    addEventListener(event, () => (lastActivity = Date.now()), {capture: true, passive: true});
}

const listeners = new Set();

function update(changes) {
    const isNew = Object.keys(changes).some(name => connection[name] !== changes[name]);
    Object.assign(connection, changes);
    if (isNew) {
        listeners.forEach(listener => listener());
    }
}

/** Returns the connection state, and re-renders the view when it changes. */
export function useConnection() {
    const [, redraw] = useReducer(count => count + 1, 0);
    useLayoutEffect(() => {
        listeners.add(redraw);
        return () => listeners.delete(redraw);
    }, []);
    return connection;
}

/** A failed request, with a human-readable message. */
export class ApiError extends Error {
    constructor(message, status = 0) {
        super(message);
        this.status = status;
    }
}

/** Calls a read-only method of the etcd API. */
export async function read(call, body = {}, signal = undefined) {
    return (await fetchAnywhere(`v3/${call}`, body, signal)).json();
}

/** Sends a GET to one of Balsa's own routes. */
export async function get(path, signal = undefined) {
    return (await fetchAnywhere(path, undefined, signal)).json();
}

/** Sends a read-only POST to one of Balsa's own routes. */
export async function post(path, body, signal = undefined) {
    return (await fetchAnywhere(path, body, signal)).json();
}

/** Calls a mutating method of the etcd API. Never retries. */
export async function change(call, body = {}, address = connection.address) {
    try {
        return await (await fetchFrom(address, `v3/${call}`, body)).json();
    } catch (error) {
        if (isUnreachable(error)) {
            read('cluster/member/list').catch(() => {}); // Triggers a failover.
            throw new ApiError(
                t('The member did not respond. The change may have been applied: check before retrying.'));
        }
        throw error;
    } finally {
        invalidateMembers();
    }
}

/** Queries one specific member, without failover. Times out after `millis`. */
export async function fetchJson(address, path, body = undefined, millis = 3000) {
    return (await fetchFrom(address, path, body, AbortSignal.timeout(millis))).json();
}

/** Yields the messages of a streaming call, such as a watch. Throws an `ApiError` if the stream fails. */
export async function* stream(call, body, signal) {
    const response = await fetchAnywhere(`v3/${call}`, body, signal, true);
    const reader = response.body.pipeThrough(new TextDecoderStream()).getReader();
    let rest = '';
    for (;;) {
        const {value, done} = await reader.read();
        if (done) {
            return;
        }
        const lines = (rest + value).split('\n');
        rest = lines.pop();
        for (const line of lines.filter(Boolean)) {
            const message = JSON.parse(line);
            if (message.error) {
                throw new ApiError(plain(message.error.message), message.error.http_code);
            }
            yield message.result;
        }
    }
}

function isUnreachable(error) {
    return error instanceof TypeError || error.name === 'TimeoutError';
}

/** Whether the member reported that it is unavailable. Another member may not be. */
function isUnavailable(error) {
    return [502, 503, 504].includes(error.status);
}

async function fetchAnywhere(path, body, signal, isStream = false) {
    const others = [...connection.members.values(), home]
        .filter(address => address !== connection.address);
    let unavailable = null;
    for (const address of [connection.address, ...new Set(others)]) {
        const limits = isStream ? [] : [AbortSignal.timeout(TIMEOUT_MILLIS)];
        const until = AbortSignal.any([...limits, ...(signal ? [signal] : [])]);
        try {
            const response = await fetchFrom(address, path, body, until);
            failOver(address);
            return response;
        } catch (error) {
            if (signal?.aborted || !(isUnreachable(error) || isUnavailable(error))) {
                throw error;
            }
            unavailable ??= isUnavailable(error) ? error : null;
        }
    }
    if (unavailable) {
        throw unavailable;
    }
    update({isDisconnected: true});
    throw new ApiError(t('No member is reachable.'));
}

/** Dismisses the failover notice. */
export function dismissNotice() {
    update({notice: null});
}

function failOver(address) {
    if (address !== connection.address) {
        const [from, to] = [connection.address, address].map(each => new URL(each).host);
        invalidateMembers();
        update({
            address,
            notice: t('{0} stopped responding. Switched to {1}.', from, to),
        });
    }
    update({isDisconnected: false});
}

async function fetchFrom(address, path, body, signal = AbortSignal.timeout(TIMEOUT_MILLIS)) {
    const send = () =>
        fetch(address + path, {
            method: body === undefined ? 'GET' : 'POST',
            headers: {accept: 'application/json', ...(session && {authorization: `Bearer ${session.token}`})},
            body: body === undefined ? undefined : json(body),
            signal,
        });
    let response = await send();
    if (response.status === 401 && await renew()) {
        response = await send();
    }
    if (response.ok) {
        return response;
    }
    const data = await response.json().catch(() => ({}));
    const message = plain(data.message ?? data.error ?? response.statusText);
    if (response.status === 401 || message === 'user name is empty') {
        update({needsLogin: true});
    }
    throw new ApiError(message, response.status);
}

/** An array becomes a sequence of messages, for client-streaming calls. */
function json(body) {
    return Array.isArray(body) ? body.map(each => JSON.stringify(each)).join('') : JSON.stringify(body);
}

/** Strips the server prefix from etcd's error messages. */
function plain(message) {
    return String(message).replace(/^(etcdserver|balsa): /, '');
}

/** Renews the current user's token. Returns whether it succeeded. */
async function renew() {
    if (password === null || Date.now() - lastActivity > IDLE_MILLIS) {
        return false;
    }
    return logIn(session.name, password).then(() => true, () => false);
}

export async function logIn(name, secret) {
    const response = await fetch(`${connection.address}v3/auth/authenticate`, {
        method: 'POST',
        body: JSON.stringify({name, password: secret}),
    });
    const data = await response.json();
    if (!response.ok) {
        throw new ApiError(plain(data.message ?? data.error), response.status);
    }
    password = secret;
    remember({name, token: data.token});
}

/** Uses the token of the file `admin.token_file`. */
export function useAdminToken(token) {
    remember({name: t('administrator'), token});
}

function remember(next) {
    session = next;
    sessionStorage.setItem(SESSION, JSON.stringify(session));
    update({user: session.name, needsLogin: false});
}

export function logOut() {
    sessionStorage.removeItem(SESSION);
    location.reload();
}

let found = null;
let foundAt = 0;

/** Returns etcd's member list. The result is cached for a few seconds and shared by all views. */
export function findMembers() {
    if (!found || Date.now() - foundAt > MEMBERS_MILLIS) {
        foundAt = Date.now();
        found = readMembers();
        found.catch(invalidateMembers);
    }
    return found;
}

/** Invalidates the cached member list. */
export function invalidateMembers() {
    found = null;
}

async function readMembers() {
    const {header, members = []} = await read('cluster/member/list');
    const known = new Map();
    for (const member of members) {
        const url = member.ID === header.member_id ? connection.address : member.clientURLs?.[0];
        if (url) {
            known.set(member.ID, url.replace(/\/*$/, '/'));
        }
    }
    connection.members = known;
    update({isRemoved: connection.address === home && !members.some(({ID}) => ID === header.member_id)});
    return members;
}

/** Fetches the settings, auth status and members in the background. */
export function begin() {
    get('console/settings.json').then(({changes}) => update({changes}), () => {});
    read('auth/status').then(
        ({enabled}) => update({needsLogin: Boolean(enabled) && !session}),
        () => {},
    );
    findMembers().catch(() => {});
}
