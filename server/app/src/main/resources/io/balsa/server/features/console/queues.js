/**
 * Locks, elections and semaphores are queues of keys: `NAME/LEASE`, in the order in which they were
 * created. Those of readers are `NAME/read-LEASE`. Other keys with the same prefix do not count.
 */
import {readRange} from './api.js';
import {startingWith} from './bytes.js';
import {leaseName} from './leases.js';
import {decoded, findLeased, readKeys} from './prefixes.js';

/** The values of further clients of a queue are not read. */
export const CLIENTS_SHOWN = 20;

function prefixOf({key}) {
    return key.slice(0, key.lastIndexOf('/') + 1);
}

function isReader(kv) {
    return kv.key.startsWith(`${prefixOf(kv)}read-`);
}

/** The first `max` queues whose name contains `filter`, with their holders and waiters. */
export async function loadQueues(filter, max, signal) {
    const groupOf = kv => (prefixOf(kv).includes(filter) ? prefixOf(kv) : null);
    const {groups, isPart} = await findLeased({only: 'locks', text: filter}, groupOf, max, signal);
    groups.forEach(([, kvs]) => kvs.sort((a, b) => a.create_revision - b.create_revision));
    const values = await readKeys(groups.flatMap(([, kvs]) => kvs.slice(0, CLIENTS_SHOWN).map(({key}) => key)), signal);
    const queues = groups.map(([prefix, kvs]) => {
        const hasReaders = kvs.some(isReader);
        const clients = kvs.filter((kv, at) => at >= CLIENTS_SHOWN || values.has(kv.key)).map(kv => ({
            ...kv,
            ...parse(values.get(kv.key)?.value ?? ''),
            access: hasReaders && (isReader(kv) ? 'read' : 'write'),
        }));
        const holders = countHolders(clients);
        return {
            name: prefix.slice(0, -1),
            kind: clients.length && kindOf(clients[0]),
            permits: clients[0]?.permits ?? 1,
            holders: clients.slice(0, holders),
            waiting: clients.slice(holders),
        };
    });
    return {queues: queues.filter(({holders}) => holders.length), isPart};
}

/** Balsa's client writes `permits=3 holder=PID@HOST`, or a part of it. Any other value is that of a candidate. */
function parse(value) {
    const fields = value.match(/^(?:permits=(\d+) ?)?(?:holder=(.+))?$/);
    return fields ? {permits: fields[1] && Number(fields[1]), who: fields[2]} : {isCandidate: true, who: value};
}

function kindOf({access, permits, isCandidate}) {
    if (access) {
        return 'read-write lock';
    }
    if (permits) {
        return 'semaphore';
    }
    return isCandidate ? 'election' : 'lock';
}

/** Readers wait only for writers; others wait until a permit is free. */
function countHolders(clients) {
    if (clients[0]?.access !== 'read') {
        return clients[0]?.permits ?? 1;
    }
    const writer = clients.findIndex(({access}) => access !== 'read');
    return writer < 0 ? clients.length : writer;
}

/** Caches each holder's acquisition revision, by its key and create revision. */
const since = new Map();

/**
 * The revision at which a holder acquired: the one in which the last client ahead of it left. Found by binary
 * search over the history. If that part was compacted, `isKnown` is false and the revision is an upper bound.
 */
export async function heldSince(queue, holder, now, signal) {
    const id = `${holder.create_revision} ${holder.key}`;
    if (!since.has(id)) {
        since.set(id, await search(queue, holder, now, signal));
    }
    return since.get(id);
}

async function search(queue, holder, now, signal) {
    const created = holder.create_revision;
    let [before, held] = [created - 1, now];
    let isKnown = true;
    for (let revision = created; before + 1 < held; revision = Math.floor((before + held) / 2)) {
        const state = await stateAt(queue, holder, revision, signal);
        if (state === 'held') {
            held = revision;
        } else {
            before = revision;
            isKnown = state === 'waiting';
        }
    }
    return {revision: held, isKnown};
}

/** How many of the keys that precede a holder are examined, newest first. */
const PREDECESSORS_MAX = 1000;

async function stateAt({name, permits}, holder, revision, signal) {
    const found = await readRange({
        ...startingWith(`${name}/`),
        max_create_revision: holder.create_revision - 1,
        sort_target: 'CREATE',
        sort_order: 'DESCEND',
        limit: PREDECESSORS_MAX,
        keys_only: true,
        revision: String(revision),
    }, signal).catch(error => {
        if (error.status === 400) {
            return null; // It was compacted.
        }
        throw error;
    });
    if (!found) {
        return 'compacted';
    }
    const isEntry = ({key, lease}) =>
        lease && [leaseName(lease), `read-${leaseName(lease)}`, lease].includes(key.slice(name.length + 1));
    const ahead = (found.kvs ?? []).map(decoded).filter(isEntry).filter(kv => holder.access !== 'read' || !isReader(kv));
    return ahead.length < permits ? 'held' : 'waiting';
}
