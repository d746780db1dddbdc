/** Lists keys hierarchically by prefix, in few requests regardless of the number of keys. */
import {html} from './preact.js';
import {post, rangeRequest, read, readRange} from './api.js';
import {Bytes, after} from './bytes.js';
import {readablePrefixes} from './permissions.js';
import {t} from './i18n.js';

const KEYS_PER_REQUEST = 250;
export const ENTRIES_PER_PAGE = 200;

/** Members reject larger transactions. */
export const OPERATIONS_MAX = 100;

/** The request fields for the range from `start` to `end`; a zero byte means unbounded. */
export function keysFrom(start, end, revision) {
    return {key: btoa(start || '\0'), range_end: btoa(end), revision: revision || '0'};
}

/**
 * Lists one page below a prefix. `entries` are keys with their revisions, and child prefixes with their
 * number of `keys`. `next` is the start of the next page, or null at the end.
 *
 * It reads a batch of keys, and seeks past each child prefix. The number of skipped keys is derived from the
 * remaining count.
 */
async function list({prefix, separator, revision, from, end = after(prefix)}, signal) {
    const entries = [];
    let start = from ?? prefix;
    let skipped = null;
    while (skipped || entries.length < ENTRIES_PER_PAGE) {
        if (end !== '\0' && start >= end) {
            return {entries, next: null};
        }
        const page = await readRange({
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

/** The first pages of `list`. */
export async function listPages(query, pages, signal) {
    const entries = [];
    let next = query.from;
    for (let page = 0; page < pages && next !== null; page++) {
        const more = await list({...query, from: next}, signal);
        entries.push(...more.entries);
        next = more.next;
    }
    return {entries, next};
}

/** The ancestors of a key or prefix, outermost first. A prefix that ends with the separator is the last. */
export function ancestors(key, separator) {
    const prefixes = [];
    let at = separator ? key.indexOf(separator) : -1;
    while (at >= 0) {
        prefixes.push(key.slice(0, at + separator.length));
        at = key.indexOf(separator, at + separator.length);
    }
    return prefixes;
}

/** Links to the ancestors of a prefix. `target` returns the link for one. */
export function Path({prefix, separator = '/', target}) {
    const all = ancestors(prefix, separator);
    return html`
        <nav class="path" aria-label=${t('Prefix')}>
            <a href=${target('')}>${t('All keys')}</a>
            ${all.map((each, at) => html`
                <a href=${target(each)}><${Bytes} of=${each} from=${all[at - 1]?.length} /></a>`)}
        </nav>`;
}

/** Decodes a key-value of etcd's API. */
export function decoded(kv) {
    return {...kv, key: atob(kv.key), value: atob(kv.value ?? '')};
}

/** Reads many keys in batched transactions. Returns a map with the key-values of those that exist. */
export async function readKeys(keys, signal) {
    const found = new Map();
    for (let at = 0; at < keys.length; at += OPERATIONS_MAX) {
        const success = keys.slice(at, at + OPERATIONS_MAX).map(key => ({request_range: rangeRequest({key: btoa(key)})}));
        const {responses} = await read('kv/txn', {success}, signal);
        responses.flatMap(({response_range: {kvs = []}}) => kvs.map(decoded)).forEach(kv => found.set(kv.key, kv));
    }
    return found;
}

/**
 * Finds leased keys among all that the user may read, and groups them by the prefix that `groupOf` returns.
 * Returns up to `max` `groups`, each of them complete, and whether there may be more.
 *
 * `query` has fields of `POST /storage/search`. Its `text` only saves work: the caller must filter, too.
 */
export async function findLeased({text = '', ...query}, groupOf, max, signal) {
    const groups = new Map();
    for (const prefix of readablePrefixes()) {
        for (let from = ''; from !== undefined;) {
            // The member does not search the prefix itself.
            const body = {...query, prefix: btoa(prefix), text: prefix ? '' : btoa(text), from};
            const {found, next} = await post('storage/search', body, signal);
            for (const kv of found.map(decoded)) {
                const group = groupOf(kv);
                if (group !== null) {
                    groups.set(group, groups.get(group) ?? []).get(group).push(kv);
                }
            }
            from = next;
            const first = [...groups].slice(0, max);
            if (groups.size > max && !first.some(([group]) => next && atob(next).startsWith(group))) {
                return {groups: first, isPart: true};
            }
        }
    }
    return {groups: [...groups], isPart: false};
}

/** How many keys begin with `prefix`. */
export async function countKeys(prefix, signal) {
    const {count} = await readRange({...keysFrom(prefix, after(prefix)), count_only: true}, signal);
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
