/** Lists keys hierarchically by prefix, in few requests regardless of the number of keys. */
import {post, read} from './api.js';
import {after} from './bytes.js';

const KEYS_PER_REQUEST = 250;
export const ENTRIES_PER_PAGE = 200;

/** The request fields for the range from `start` to `end`; a zero byte means unbounded. */
function keysFrom(start, end, revision) {
    return {key: btoa(start || '\0'), range_end: btoa(end), revision: revision || '0'};
}

/**
 * Lists one page below a prefix. `entries` are keys with their revisions, and child prefixes with their
 * number of `keys`. `next` is the start of the next page, or null at the end.
 *
 * It reads a batch of keys, and seeks past each child prefix. The number of skipped keys is derived from the
 * remaining count.
 */
export async function list({prefix, separator, revision, from}, signal) {
    const end = after(prefix);
    const entries = [];
    let start = from ?? prefix;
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
        const keys = (page.kvs ?? []).map(kv => ({...kv, key: atob(kv.key)}));
        if (skipped) {
            skipped.keys = Math.max(1, skipped.keys - Number(page.count ?? 0));
            skipped = null;
        }
        for (let at = 0; at < keys.length;) {
            const {key} = keys[at];
            const cut = separator ? key.indexOf(separator, prefix.length) : -1;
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
            const entry = {prefix: inner, keys: at - first};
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
 * Searches below a prefix for keys, or values, that contain `text`. Keys that start with it come first. Each
 * request scans one chunk. Yields the results so far and the progress.
 */
export async function* search({prefix, text, inValues}, signal) {
    const found = new Map();
    const total = await countKeys(prefix, signal);
    const scan = async (prefix, wanted, from) => {
        const body = {prefix: btoa(prefix), text: btoa(wanted), values: Boolean(inValues), from: btoa(from)};
        const response = await post('storage/search', body, signal);
        for (const kv of response.found) {
            const key = atob(kv.key);
            found.set(key, {...kv, key});
        }
        return response;
    };
    await scan(prefix + text, '', '');
    yield {entries: [...found.values()], seen: 0, total};
    let from = '';
    let seen = 0;
    while (from !== null) {
        const response = await scan(prefix, text, from);
        from = response.next ? atob(response.next) : null;
        seen += response.seen;
        yield {entries: [...found.values()], seen, total, isDone: from === null};
    }
}
