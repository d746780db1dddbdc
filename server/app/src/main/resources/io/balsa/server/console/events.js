/** Key events, live and historical. */
import {ApiError, read, stream} from './api.js';
import {t} from './i18n.js';

/** Decodes a watch event. The value is null for a deletion. */
function changeOf({type, kv}) {
    return {
        key: atob(kv.key),
        revision: kv.mod_revision,
        value: type === 'DELETE' ? null : atob(kv.value ?? ''),
        version: kv.version,
        lease: kv.lease,
    };
}

/** Yields batches of changes to `keys` from a revision on, until `signal` aborts. */
export async function* watch(keys, revision, signal) {
    const body = {create_request: {...keys, start_revision: revision}};
    for await (const {events, canceled, cancel_reason: reason} of stream('watch', body, signal)) {
        if (canceled) {
            throw new ApiError(reason ?? t('The server canceled the watch.'));
        }
        if (events) {
            yield events.map(changeOf);
        }
    }
}

/**
 * The last `max` changes to `keys` since a revision, newest first. `from` is the first revision covered,
 * which is later than requested if the history was compacted.
 */
export async function changesSince(keys, revision, max, signal) {
    const end = new AbortController();
    const until = AbortSignal.any([end.signal, signal]);
    // The progress notification arrives once all earlier events have been sent.
    const body = [{create_request: {...keys, start_revision: String(revision)}}, {progress_request: {}}];
    let changes = [];
    try {
        for await (const message of stream('watch', body, until)) {
            const {events, canceled, compact_revision: compacted, created} = message;
            if (canceled && compacted && BigInt(compacted) > BigInt(revision)) {
                return changesSince(keys, compacted, max, signal);
            }
            if (canceled) {
                throw new ApiError(message.cancel_reason ?? t('The server canceled the watch.'));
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

/** The current store revision. */
export async function currentRevision(signal) {
    const {header} = await read('kv/range', {key: btoa('\0'), count_only: true}, signal);
    return Number(header.revision ?? 1);
}
