/**
 * Locks, elections and semaphores are queues of keys: `NAME/LEASE`, in the order in which they were
 * created. Those of readers are `NAME/read-LEASE`. Other keys with the same prefix do not count.
 */
import {read} from './api.js';
import {startingWith} from './bytes.js';
import {leaseName, loadLeases} from './leases.js';

const CLIENTS_MAX = 100;

/** Members reject larger transactions. */
const QUEUES_PER_REQUEST = 100;

/** The names of the queues that contain a leased key. */
async function namesOfQueues(signal) {
    const {leases} = await loadLeases(signal);
    const names = new Set();
    for (const {id, keys} of leases) {
        const end = new RegExp(`/(read-)?${leaseName(id)}$`);
        keys.filter(key => end.test(key)).forEach(key => names.add(key.replace(end, '')));
    }
    return [...names].sort();
}

/** Reads many ranges in batched transactions. Returns the key-values and count of each. */
export async function readRanges(ranges, signal) {
    const found = [];
    while (found.length < ranges.length) {
        const part = ranges.slice(found.length, found.length + QUEUES_PER_REQUEST);
        const body = {success: part.map(range => ({request_range: range}))};
        const {responses} = await read('kv/txn', body, signal);
        found.push(...responses.map(({response_range: {kvs = [], count = 0}}) => ({
            kvs: kvs.map(kv => ({...kv, key: atob(kv.key), value: atob(kv.value ?? '')})),
            count: Number(count),
        })));
    }
    return found;
}

/** All queues, with their holders and waiters. */
export async function loadQueues(signal) {
    const names = await namesOfQueues(signal);
    const found = await readRanges(names.map(name => inOrder(`${name}/`, CLIENTS_MAX)), signal);
    return found.map(({kvs: all, count}, at) => {
        const name = names[at];
        const kvs = all.filter(kv => isEntry(name, kv.key, kv.lease));
        if (kvs.some(kv => isReader(name, kv.key))) {
            kvs.forEach(kv => (kv.access = isReader(name, kv.key) ? 'read' : 'write'));
        }
        const first = kvs.findIndex((_, index) => !isHolder(kvs, index));
        const holders = first < 0 ? kvs.length : first;
        return {
            name,
            kind: kindOf(kvs[0]),
            holders: kvs.slice(0, holders),
            waiting: kvs.slice(holders),
            total: count - (all.length - kvs.length),
        };
    }).filter(({holders}) => holders.length);
}

function isEntry(name, key, lease) {
    return Boolean(lease) && [`${name}/`, `${name}/read-`].some(prefix => key === prefix + leaseName(lease));
}

function isReader(name, key) {
    return key.startsWith(`${name}/read-`);
}

function inOrder(prefix, limit) {
    return {...startingWith(prefix), sort_target: 'CREATE', sort_order: 'ASCEND', limit};
}

/** The number of concurrent holders. Semaphores store it in their values. */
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

/** Readers wait only for writers; others wait until a permit is free. */
function isHolder(kvs, index) {
    const ahead = kvs.slice(0, index);
    return kvs[index].access === 'read'
        ? ahead.every(({access}) => access === 'read')
        : ahead.length < permits(kvs[index]);
}

/** Caches each holder's acquisition revision, by its key and create revision. */
const since = new Map();

/**
 * The revision at which a holder acquired: the one in which the last client ahead of it left. Found by binary
 * search over the history. If that part was compacted, `isKnown` is false and the revision is an upper bound.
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
    const range = {...inOrder(`${name}/`, CLIENTS_MAX), keys_only: true, revision: String(revision)};
    const found = await read('kv/range', range, signal).catch(error => {
        if (error.status === 400) {
            return null; // It was compacted.
        }
        throw error;
    });
    if (!found) {
        return 'compacted';
    }
    const ahead = (found.kvs ?? [])
        .filter(kv => Number(kv.create_revision) < Number(holder.create_revision))
        .filter(kv => isEntry(name, atob(kv.key), kv.lease))
        .filter(kv => holder.access !== 'read' || !isReader(name, atob(kv.key)));
    return ahead.length < permits(holder) ? 'held' : 'waiting';
}
