/** Key events, live and historical. */
import {html} from './preact.js';
import {ApiError, readRange, stream} from './api.js';
import {ofText, startingWith, toText} from './bytes.js';
import {readablePrefixes, readableRanges} from './permissions.js';
import {decoded} from './prefixes.js';
import {go} from './router.js';
import {t} from './i18n.js';

/** How far back the history is searched at first. */
export const RECENT_REVISIONS = 10_000;

/** Decodes a watch event. The value is null for a deletion. */
export function changeOf({type, kv}) {
    const {key, value, lease, mod_revision: revision} = decoded(kv);
    return {key, value: type === 'DELETE' ? null : value, lease, revision};
}

/**
 * Yields the messages of a watch until the caller stops. `request` has the fields of a `create_request`. The
 * error of a compacted watch has the first revision that is left as `compacted`.
 *
 * With `isFinite`, it ends when all existing events have been sent.
 */
export async function* watch(request, isFinite, signal) {
    const end = new AbortController();
    const body = [{create_request: request}, ...(isFinite ? [{progress_request: {}}] : [])];
    try {
        for await (const message of stream('watch', body, AbortSignal.any([end.signal, signal]))) {
            const {events, created, canceled, cancel_reason: reason, compact_revision: compacted} = message;
            if (canceled) {
                const text = compacted ? t('Earlier revisions have been compacted.') : reason;
                throw Object.assign(new ApiError(text ?? t('The server canceled the watch.'), 400), {compacted});
            }
            if (isFinite && !events && !created) {
                return;
            }
            yield events ?? [];
        }
        throw new ApiError(t('The member does not respond.'));
    } finally {
        end.abort();
    }
}

/** The longest common prefix that ends with a slash. */
function commonPrefix(a, b) {
    let length = 0;
    while (length < a.length && a[length] === b[length]) {
        length++;
    }
    return a.slice(0, a.slice(0, length).lastIndexOf('/') + 1);
}

/**
 * The last `max` changes to `range` since a revision, newest first. The deletions of one revision are one
 * change, with their common prefix as `key` and their number as `keys`. `from` is the first revision covered,
 * which is later than requested if the history was compacted.
 */
export async function changesSince(range, revision, max, signal) {
    const changes = [];
    let deletion = null;
    try {
        for await (const events of watch({...range, start_revision: String(revision)}, true, signal)) {
            for (const each of events.map(changeOf)) {
                if (each.value !== null) {
                    changes.push(each);
                } else if (deletion?.revision === each.revision) {
                    Object.assign(deletion, {key: commonPrefix(deletion.key, each.key), keys: deletion.keys + 1});
                } else {
                    changes.push(deletion = {...each, keys: 1});
                }
            }
            changes.splice(0, changes.length - max);
        }
    } catch (error) {
        if (error.compacted > revision) {
            return changesSince(range, Number(error.compacted), max, signal);
        }
        throw error;
    }
    return {changes: changes.reverse(), from: revision};
}

/** The last key-values of the keys in `range` that a revision deleted. */
export async function deletedAt(range, revision, signal) {
    const request = {...range, start_revision: revision, prev_kv: true, filters: ['NOPUT']};
    // The events of one revision arrive in one message.
    for await (const events of watch(request, true, signal)) {
        const own = events.filter(({kv}) => kv.mod_revision === revision);
        if (own.length && own.every(event => event.prev_kv)) {
            return own.map(event => decoded(event.prev_kv));
        }
        if (events.length) {
            break;
        }
    }
    throw new ApiError(t('Earlier revisions have been compacted.'), 400);
}

/** The current store revision. It reads a key that the user may read. */
export async function currentRevision(signal) {
    const {header} = await readRange({key: btoa(readableRanges()[0]?.key || '\0'), count_only: true}, signal);
    return Number(header.revision ?? 1);
}

/** What a view's parameters select: a `key`, or a `prefix`, by default the first that the user may read. */
export function selection({key, in: prefix = readablePrefixes()[0] ?? ''}) {
    return {name: key ?? prefix, range: key === undefined ? startingWith(prefix) : {key: btoa(key)}};
}

/** Selects another prefix for a view. */
export function PrefixForm({view, name, verb, children}) {
    const onSubmit = event => {
        event.preventDefault();
        go(view, {in: ofText(new FormData(event.target).get('in'))});
    };
    return html`
        <div class="bar">
            <form onSubmit=${onSubmit}>
                <input name="in" key=${name} list="prefixes" aria-label=${t('Key prefix')} placeholder=${t('Key prefix …')}
                    defaultValue=${toText(name) ?? ''} />
                <datalist id="prefixes">
                    ${readablePrefixes().filter(Boolean).map(prefix => html`<option value=${toText(prefix)} />`)}
                </datalist>
                <button>${verb}</button>
            </form>
            ${children}
        </div>`;
}
