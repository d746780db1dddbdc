/**
 * Locks, elections and semaphores are queues of keys: `NAME/LEASE`, in the order in which they were
 * created. Those of locks for reading and writing are `NAME/read/LEASE` and `NAME/write/LEASE`.
 */
import {read} from './api.js';
import {startingWith} from './bytes.js';
import {leaseName, loadLeases} from './leases.js';

const CLIENTS_MAX = 100;

/** Members refuse longer transactions. */
const QUEUES_PER_REQUEST = 100;

/** The names of the queues in which somebody has a key with a lease. */
async function namesOfQueues(signal) {
    const {leases} = await loadLeases(signal);
    const names = new Set();
    for (const {id, keys} of leases) {
        const end = '/' + leaseName(id);
        keys.filter(key => key.endsWith(end)).forEach(key =>
            names.add(key.slice(0, -end.length).replace(/\/(read|write)$/, '')));
    }
    return [...names].sort();
}

/** The pairs of many ranges, of which each is a request for etcd's API, and how many there are. */
export async function readTogether(ranges, signal) {
    const found = [];
    while (found.length < ranges.length) {
        const part = ranges.slice(found.length, found.length + QUEUES_PER_REQUEST);
        const body = {success: part.map(range => ({request_range: range}))};
        const {responses} = await read('kv/txn', body, signal);
        found.push(...responses.map(({response_range: {kvs = [], count = 0}}) => ({
            pairs: kvs.map(pair => ({...pair, key: atob(pair.key), value: atob(pair.value ?? '')})),
            count: Number(count),
        })));
    }
    return found;
}

/** All queues, with those who hold something and those who wait. */
export async function loadQueues(signal) {
    const names = await namesOfQueues(signal);
    const found = await readTogether(names.map(name => inOrder(`${name}/`, CLIENTS_MAX)), signal);
    return found.map(({pairs, count}, at) => {
        const name = names[at];
        pairs.forEach(pair => (pair.access = pair.key.slice(name.length).match(/^\/(read|write)\//)?.[1]));
        const first = pairs.findIndex((_, place) => !isHolder(pairs, place));
        const holders = first < 0 ? pairs.length : first;
        return {
            name,
            kind: kindOf(pairs[0]),
            holders: pairs.slice(0, holders),
            waiting: pairs.slice(holders),
            total: count,
        };
    }).filter(({holders}) => holders.length);
}

function inOrder(prefix, limit) {
    return {...startingWith(prefix), sort_target: 'CREATE', sort_order: 'ASCEND', limit};
}

/** How many may be in a queue at a time. Semaphores write that into their keys. */
function permits({value}) {
    return Number(value.match(/^permits=(\d+)$/)?.[1] ?? 1);
}

function kindOf(first) {
    if (first?.access) {
        return 'read-write lock';
    }
    if (first?.value.startsWith('permits=')) {
        return 'semaphore';
    }
    return first?.value ? 'election' : 'lock';
}

/** Readers wait for writers alone, others until few enough are ahead of them. */
function isHolder(pairs, place) {
    const ahead = pairs.slice(0, place);
    return pairs[place].access === 'read'
        ? ahead.every(({access}) => access === 'read')
        : ahead.length < permits(pairs[place]);
}

/** The revision since which each holder is one, by its key and where that was created. */
const since = new Map();

/**
 * The revision since which a client holds something: the one in which the last client ahead of it
 * left. That is searched by halves, in the history. `isKnown` is false if that was compacted; then it
 * was not later than this revision.
 */
export async function heldSince({name}, holder, now, signal) {
    const id = `${holder.create_revision} ${holder.key}`;
    if (!since.has(id)) {
        since.set(id, await search(name, holder, now, signal));
    }
    return since.get(id);
}

async function search(name, holder, now, signal) {
    const created = Number(holder.create_revision);
    let [before, held] = [created - 1, now];
    let isKnown = true;
    for (let revision = created; before + 1 < held; revision = Math.floor((before + held) / 2)) {
        const state = await stateAt(name, holder, revision, signal);
        if (state === 'held') {
            held = revision;
        } else {
            before = revision;
            isKnown = state === 'waiting';
        }
    }
    return {revision: held, isKnown};
}

async function stateAt(name, holder, revision, signal) {
    const prefix = holder.access === 'read' ? `${name}/write/` : `${name}/`;
    const range = {...inOrder(prefix, permits(holder)), keys_only: true, revision: String(revision)};
    const found = await read('kv/range', range, signal).catch(problem => {
        if (problem.status === 400) {
            return null; // It was compacted.
        }
        throw problem;
    });
    if (!found) {
        return 'compacted';
    }
    const ahead = (found.kvs ?? []).filter(pair => Number(pair.create_revision) < Number(holder.create_revision));
    return ahead.length < permits(holder) ? 'held' : 'waiting';
}
