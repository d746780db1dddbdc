/**
 * Requests to the members, with the rights of whoever is logged in. Reads go on with another member
 * when one does not answer. Changes do not, because the first member may have made them.
 */
import {useLayoutEffect, useReducer} from './preact.js';
import {t} from './words.js';

const SESSION = 'balsa.session';

/** Longer than members look for a leader, before they say that there is none. */
const ANSWER_MILLIS = 10_000;

/** Members come and go seldom. */
const MEMBERS_MILLIS = 15_000;

/** A session ends when nobody has touched the page for so long. */
const IDLE_MILLIS = 30 * 60_000;

/** Where this page came from. */
const home = new URL('..', location.href).href;

/** What the page knows about its connection. Use `useConnection` in views. */
export const connection = {
    /** The address of the member that answers the requests of this page. */
    address: home,
    /** The addresses of the members by id. */
    members: new Map(),
    /** Why the page has changed to another member, or null. */
    notice: null,
    /** Does the member of this page belong to no group any more? Then the others refuse the page. */
    isOutside: false,
    /** Does no member answer? */
    isLost: false,
    /** The name of the user; null if nobody is logged in. */
    user: null,
    /** Has the session ended, or is one needed? */
    needsLogin: false,
    /** May this console change anything? */
    changes: true,
};

let session = JSON.parse(sessionStorage.getItem(SESSION) ?? 'null');
connection.user = session?.name ?? null;

/** Kept in memory only: tokens end after minutes, and this gets the next one. */
let password = null;
let touched = Date.now();
for (const event of ['pointerdown', 'keydown']) {
    addEventListener(event, () => (touched = Date.now()), {capture: true, passive: true});
}

const listeners = new Set();

function update(changes) {
    const isNew = Object.keys(changes).some(name => connection[name] !== changes[name]);
    Object.assign(connection, changes);
    if (isNew) {
        listeners.forEach(listener => listener());
    }
}

/** The connection; the view is drawn again when it changes. */
export function useConnection() {
    const [, redraw] = useReducer(count => count + 1, 0);
    useLayoutEffect(() => {
        listeners.add(redraw);
        return () => listeners.delete(redraw);
    }, []);
    return connection;
}

/** A request that failed, with a message for people. */
export class Problem extends Error {
    constructor(message, status = 0) {
        super(message);
        this.status = status;
    }
}

/** Calls etcd's API. For calls that change nothing. */
export async function read(call, body = {}, signal = undefined) {
    return (await fetchAnywhere(`v3/${call}`, body, signal)).json();
}

/** Gets something from a member's other routes. */
export async function get(path, signal = undefined) {
    return (await fetchAnywhere(path, undefined, signal)).json();
}

/** Asks one of the members' other routes that take a body, and change nothing. */
export async function post(path, body, signal = undefined) {
    return (await fetchAnywhere(path, body, signal)).json();
}

/** Calls etcd's API for a change, which is never sent twice. */
export async function change(call, body = {}, address = connection.address) {
    try {
        return await (await fetchFrom(address, `v3/${call}`, body)).json();
    } catch (problem) {
        if (isUnreachable(problem)) {
            read('cluster/member/list').catch(() => {}); // Finds another member.
            throw new Problem(
                t('The member has not answered. The change may have been made: look before you repeat it.'));
        }
        throw problem;
    } finally {
        forgetMembers();
    }
}

/** Gets something from one member and no other. Fails after `millis`. */
export async function ask(address, path, body = undefined, millis = 3000) {
    return (await fetchFrom(address, path, body, AbortSignal.timeout(millis))).json();
}

/**
 * The messages of a call that answers with many, as of a watch. Ends with a `Problem` when the
 * connection does.
 */
export async function* stream(call, body, signal) {
    const answer = await fetchAnywhere(`v3/${call}`, body, signal, true);
    const reader = answer.body.pipeThrough(new TextDecoderStream()).getReader();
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
                throw new Problem(plain(message.error.message), message.error.http_code);
            }
            yield message.result;
        }
    }
}

function isUnreachable(problem) {
    return problem instanceof TypeError || problem.name === 'TimeoutError';
}

/** Has the member answered that it cannot serve now? Another one may be better off. */
function isUnable(problem) {
    return [502, 503, 504].includes(problem.status);
}

async function fetchAnywhere(path, body, signal, isStream = false) {
    const others = [...connection.members.values(), home]
        .filter(address => address !== connection.address);
    let answered = null;
    for (const address of [connection.address, ...new Set(others)]) {
        const limits = isStream ? [] : [AbortSignal.timeout(ANSWER_MILLIS)];
        const until = AbortSignal.any([...limits, ...(signal ? [signal] : [])]);
        try {
            const answer = await fetchFrom(address, path, body, until);
            moveTo(address);
            return answer;
        } catch (problem) {
            if (signal?.aborted || !(isUnreachable(problem) || isUnable(problem))) {
                throw problem;
            }
            answered ??= isUnable(problem) ? problem : null;
        }
    }
    if (answered) {
        throw answered;
    }
    update({isLost: true});
    throw new Problem(t('No member answers.'));
}

/** The reader has read the notice. */
export function dismissNotice() {
    update({notice: null});
}

function moveTo(address) {
    if (address !== connection.address) {
        const [from, to] = [connection.address, address].map(each => new URL(each).host);
        forgetMembers();
        update({
            address,
            notice: t('{0} has stopped answering. This page goes on with {1}.', from, to),
        });
    }
    update({isLost: false});
}

async function fetchFrom(address, path, body, signal = AbortSignal.timeout(ANSWER_MILLIS)) {
    const send = () =>
        fetch(address + path, {
            method: body === undefined ? 'GET' : 'POST',
            headers: {accept: 'application/json', ...(session && {authorization: `Bearer ${session.token}`})},
            body: body === undefined ? undefined : json(body),
            signal,
        });
    let answer = await send();
    if (answer.status === 401 && await renew()) {
        answer = await send();
    }
    if (answer.ok) {
        return answer;
    }
    const said = await answer.json().catch(() => ({}));
    const message = plain(said.message ?? said.error ?? answer.statusText);
    if (answer.status === 401 || message === 'user name is empty') {
        update({needsLogin: true});
    }
    throw new Problem(message, answer.status);
}

/** A list is several messages to a call that takes many. */
function json(body) {
    return Array.isArray(body) ? body.map(each => JSON.stringify(each)).join('') : JSON.stringify(body);
}

/** Without the name of the server, with which etcd's messages begin. */
function plain(message) {
    return String(message).replace(/^(etcdserver|balsa): /, '');
}

/** Gets a new token for the same user. Returns whether that was possible. */
async function renew() {
    if (password === null || Date.now() - touched > IDLE_MILLIS) {
        return false;
    }
    return logIn(session.name, password).then(() => true, () => false);
}

export async function logIn(name, secret) {
    const answer = await fetch(`${connection.address}v3/auth/authenticate`, {
        method: 'POST',
        body: JSON.stringify({name, password: secret}),
    });
    const said = await answer.json();
    if (!answer.ok) {
        throw new Problem(plain(said.message ?? said.error), answer.status);
    }
    password = secret;
    remember({name, token: said.token});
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

/**
 * Learns which members there are. Each view may call it, and an answer serves all of them for some
 * seconds; it is the list of etcd.
 */
export function findMembers() {
    if (!found || Date.now() - foundAt > MEMBERS_MILLIS) {
        foundAt = Date.now();
        found = readMembers();
        found.catch(forgetMembers);
    }
    return found;
}

/** The members may be others now. */
export function forgetMembers() {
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
    update({isOutside: connection.address === home && !members.some(({ID}) => ID === header.member_id)});
    return members;
}

/** Asks what the views have to know. They are drawn meanwhile. */
export function begin() {
    get('console/settings.json').then(({changes}) => update({changes}), () => {});
    read('auth/status').then(
        ({enabled}) => update({needsLogin: Boolean(enabled) && !session}),
        () => {},
    );
    findMembers().catch(() => {});
}
