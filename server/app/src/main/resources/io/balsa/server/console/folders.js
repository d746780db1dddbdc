/** Keys as folders: what is directly below a prefix, in few requests, however many keys there are. */
import {post, read} from './api.js';
import {after} from './bytes.js';

const KEYS_PER_REQUEST = 250;
export const ENTRIES_PER_PAGE = 200;

/** The fields of a request for the keys from `start` until `end`, of which zero means no end. */
function keysFrom(start, end, revision) {
    return {key: btoa(start || '\0'), range_end: btoa(end), revision: revision || '0'};
}

/**
 * One page of a folder: `entries` are keys with their revisions, and folders with the number of
 * `keys` in them. `next` is where the next page begins; null at the end.
 *
 * It reads some keys, and where a folder begins, it jumps to the first key behind that. How many keys
 * were skipped follows from how many are left.
 */
export async function list({folder, separator, revision, from}, signal) {
    const end = after(folder);
    const entries = [];
    let start = from ?? folder;
    let skipped = null;
    while (skipped || entries.length < ENTRIES_PER_PAGE) {
        if (end !== '\0' && start >= end) {
            return {entries, next: null};
        }
        const page = await read('kv/range', {
            ...keysFrom(start, end, revision),
            keys_only: true,
            limit: KEYS_PER_REQUEST,
        }, signal);
        const keys = (page.kvs ?? []).map(pair => ({...pair, key: atob(pair.key)}));
        if (skipped) {
            skipped.keys = Math.max(1, skipped.keys - Number(page.count ?? 0));
            skipped = null;
        }
        for (let at = 0; at < keys.length;) {
            const {key} = keys[at];
            const cut = separator ? key.indexOf(separator, folder.length) : -1;
            if (cut < 0) {
                entries.push(keys[at++]);
                start = key + '\0';
                continue;
            }
            const inner = key.slice(0, cut + separator.length);
            const first = at;
            while (at < keys.length && keys[at].key.startsWith(inner)) {
                at++;
            }
            start = after(inner);
            const entry = {folder: inner, keys: at - first};
            entries.push(entry);
            if (at === keys.length && page.more) {
                entry.keys = Number(page.count) - first;
                skipped = entry;
            }
        }
        if (!page.more || start === '\0') {
            return {entries, next: null};
        }
    }
    return {entries, next: start};
}

/** How many keys begin with `prefix`. */
export async function countKeys(prefix, signal) {
    const {count} = await read('kv/range', {...keysFrom(prefix, after(prefix)), count_only: true}, signal);
    return Number(count ?? 0);
}

/**
 * Looks through a folder for keys that contain `text`, or whose value does. Those that begin with it
 * come first. Each request looks at a part. Yields what was found so far, and how far it is.
 */
export async function* search({folder, text, inValues}, signal) {
    const found = new Map();
    const total = await countKeys(folder, signal);
    const ask = async (prefix, wanted, from) => {
        const body = {prefix: btoa(prefix), text: btoa(wanted), values: Boolean(inValues), from: btoa(from)};
        const answer = await post('storage/search', body, signal);
        for (const pair of answer.found) {
            const key = atob(pair.key);
            found.set(key, {...pair, key});
        }
        return answer;
    };
    await ask(folder + text, '', '');
    yield {entries: [...found.values()], seen: 0, total};
    let from = '';
    let seen = 0;
    while (from !== null) {
        const answer = await ask(folder, text, from);
        from = answer.next ? atob(answer.next) : null;
        seen += answer.seen;
        yield {entries: [...found.values()], seen, total, isDone: from === null};
    }
}
