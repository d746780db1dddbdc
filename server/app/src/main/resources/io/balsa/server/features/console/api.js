/**
 * Requests to the member that served this page, as the logged-in user. The page never contacts another
 * member: behind a tunnel or a proxy it could not, and that would say nothing about the member's health.
 */
import {useLayoutEffect, useReducer} from './preact.js';
import {t} from './i18n.js';

const SESSION = 'balsa.session';

/** Longer than a member waits for a leader before it reports that there is none. */
const TIMEOUT_MILLIS = 10_000;

const HEALTH_MILLIS = 2000;

/** A session expires after this much inactivity. */
const IDLE_MILLIS = 30 * 60_000;

/** The base URL of the member that served this page. */
export const home = new URL('..', location.href).href;

/** The connection state. Use `useConnection` in views. */
export const connection = {
    /** The name of the cluster, and the id of the member that served this page. */
    cluster: '',
    member: '',
    /** The cluster's verdict on its health. Null while the member does not respond. */
    verdict: null,
    isDisconnected: false,
    /** The name of the user; null if no user is logged in. */
    user: null,
    /** What the user may do (see `permissions.js`); null until that is known. */
    grants: null,
    /** Whether the session has expired, or a login is required. */
    needsLogin: false,
    /** False if the console is read-only. */
    changes: false,
};

let session = JSON.parse(sessionStorage.getItem(SESSION) ?? 'null');
connection.user = session?.name ?? null;

/** Kept in memory only, to renew the token, which expires after minutes. */
let password = null;
let lastActivity = Date.now();
for (const event of ['pointerdown', 'keydown']) {
    addEventListener(event, () => {
        endIdleSession();
        lastActivity = Date.now();
    }, {capture: true, passive: true});
}

/** The token itself may never expire, because polling keeps it in use. */
function endIdleSession() {
    if (session && Date.now() - lastActivity > IDLE_MILLIS) {
        session = password = null;
        sessionStorage.removeItem(SESSION);
        update({user: null, grants: null});
    }
}

const listeners = new Set();

export function update(changes) {
    Object.assign(connection, changes);
    listeners.forEach(listener => listener());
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

/** Whether the member is known to have no leader, so that only local reads can succeed. */
export function isLeaderless() {
    return connection.verdict?.leader === '0';
}

/** The name of a member, or a description if it has none yet. */
export function memberName(id) {
    return connection.verdict?.members.find(member => member.id === id)?.name || t('Member {0}', id);
}

/** A failed request, with a human-readable message. The status is 0 if there was no response. */
export class ApiError extends Error {
    constructor(message, status = 0) {
        super(message);
        this.status = status;
    }

    /** Whether the same request may succeed later. */
    get isTemporary() {
        return [0, 401, 429, 502, 503, 504].includes(this.status);
    }
}

/** Calls a read-only method of the etcd API. */
export function read(call, body = {}, signal = undefined) {
    return post(`v3/${call}`, body, signal);
}

/** A range request that is served locally if the member has no leader. The page then says so. */
export function rangeRequest(fields) {
    return {...fields, serializable: isLeaderless()};
}

export function readRange(fields, signal = undefined) {
    return read('kv/range', rangeRequest(fields), signal);
}

/** Sends a GET to one of Balsa's own routes. */
export function get(path, signal = undefined) {
    return post(path, undefined, signal);
}

/** Sends a read-only POST to one of Balsa's own routes. */
export async function post(path, body, signal = undefined) {
    const signals = [AbortSignal.timeout(TIMEOUT_MILLIS), signal].filter(Boolean);
    return (await send(path, body, AbortSignal.any(signals))).json();
}

/** Calls a mutating method of the etcd API, or another route. Never retries. */
export async function change(call, body = {}, path = `v3/${call}`) {
    try {
        return await post(path, body);
    } catch (error) {
        if (!error.status || error.status === 502) {
            throw new ApiError(
                t('The member did not respond. The change may have been applied: check before retrying.'));
        }
        throw error;
    }
}

/** Yields the messages of a streaming call, such as a watch. Throws an `ApiError` if the stream fails. */
export async function* stream(call, body, signal) {
    const response = await send(`v3/${call}`, body, signal);
    const reader = response.body.pipeThrough(new TextDecoderStream()).getReader();
    let rest = '';
    for (;;) {
        const {value, done} = await reader.read().catch(noResponse);
        if (done) {
            return;
        }
        const lines = value.split('\n');
        lines[0] = rest + lines[0];
        rest = lines.pop();
        for (const line of lines.filter(Boolean)) {
            const {result, error} = JSON.parse(line);
            if (error) {
                throw new ApiError(plain(error.message), error.http_code);
            }
            yield result;
        }
    }
}

function noResponse() {
    throw new ApiError(t('The member does not respond.'));
}

async function send(path, body, signal) {
    const attempt = () =>
        fetch(home + path, {
            method: body === undefined ? 'GET' : 'POST',
            headers: {accept: 'application/json', ...(session && {authorization: `Bearer ${session.token}`})},
            body: body === undefined ? undefined : json(body),
            signal,
        }).catch(noResponse);
    let response = await attempt();
    if (response.status === 401 && await renew()) {
        response = await attempt();
    }
    if (response.ok) {
        return response;
    }
    const data = await response.json().catch(() => ({}));
    const message = plain(data.message ?? data.error?.message ?? data.error ?? `HTTP ${response.status}`);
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
    if (password === null) {
        return false;
    }
    return logIn(session.name, password).then(() => true, () => false);
}

export async function logIn(name, secret) {
    const response = await fetch(`${home}v3/auth/authenticate`, {
        method: 'POST',
        body: JSON.stringify({name, password: secret}),
    }).catch(noResponse);
    const data = await response.json();
    if (!response.ok) {
        throw new ApiError(plain(data.message ?? data.error), response.status);
    }
    password = secret;
    remember({name, token: data.token});
}

/** Uses the token of the file `admin.token_file`. */
export function useAdminToken(token) {
    remember({name: t('administrator'), token, isAdmin: true});
}

export function hasAdminToken() {
    return Boolean(session?.isAdmin);
}

function remember(next) {
    const grants = next.name === session?.name ? connection.grants : null;
    session = next;
    sessionStorage.setItem(SESSION, JSON.stringify(session));
    update({user: session.name, grants, needsLogin: false});
}

export function logOut() {
    sessionStorage.removeItem(SESSION);
    location.reload();
}

/** Fetches the verdict. An old one is dropped, because it may no longer be true. */
export async function refreshHealth() {
    const [verdict, settings] = await Promise.all([
        get('cluster/health', AbortSignal.timeout(3 * HEALTH_MILLIS)),
        connection.member ? {} : get('console/settings.json'),
    ]).catch(() => [null, {}]);
    update({...settings, verdict, isDisconnected: !verdict});
}

/** Polls the verdict for as long as the page is open. */
export async function pollHealth() {
    endIdleSession();
    await refreshHealth();
    setTimeout(pollHealth, HEALTH_MILLIS);
}
