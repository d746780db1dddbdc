/** Changes of keys, as they happen and as they happened. */
import {Problem, read, stream} from './api.js';
import {t} from './words.js';

/** A change for people: of which key, in which revision, and its value; null if it was deleted. */
function changeOf({type, kv}) {
    return {
        key: atob(kv.key),
        revision: kv.mod_revision,
        value: type === 'DELETE' ? null : atob(kv.value ?? ''),
        version: kv.version,
        lease: kv.lease,
    };
}

/** Yields lists of changes of `keys` from a revision on, until `signal`. */
export async function* watch(keys, revision, signal) {
    const body = {create_request: {...keys, start_revision: revision}};
    for await (const {events, canceled, cancel_reason: reason} of stream('watch', body, signal)) {
        if (canceled) {
            throw new Problem(reason ?? t('The member has ended the watch.'));
        }
        if (events) {
            yield events.map(changeOf);
        }
    }
}

/**
 * The last `max` changes of `keys` since a revision, the newest first. `from` is where they begin,
 * which is later than asked for if the history was compacted.
 */
export async function changesSince(keys, revision, max, signal) {
    const end = new AbortController();
    const until = AbortSignal.any([end.signal, signal]);
    // The second message is answered when all changes until now were sent.
    const body = [{create_request: {...keys, start_revision: String(revision)}}, {progress_request: {}}];
    let changes = [];
    try {
        for await (const message of stream('watch', body, until)) {
            const {events, canceled, compact_revision: compacted, created} = message;
            if (canceled && compacted && BigInt(compacted) > BigInt(revision)) {
                return changesSince(keys, compacted, max, signal);
            }
            if (canceled) {
                throw new Problem(message.cancel_reason ?? t('The member has ended the watch.'));
            }
            if (events) {
                changes = [...changes, ...events.map(changeOf)].slice(-max);
            } else if (!created) {
                break;
            }
        }
    } finally {
        end.abort();
    }
    return {changes: changes.reverse(), from: revision};
}

/** The revision of the store now. */
export async function currentRevision(signal) {
    const {header} = await read('kv/range', {key: btoa('\0'), count_only: true}, signal);
    return Number(header.revision ?? 1);
}
