/** Approximate times of revisions. The cluster's leader marks them in the log. */
import {html} from './preact.js';
import {post} from './api.js';
import {dateTime, t} from './i18n.js';

/** A cache. The times only get less precise. */
const known = new Map();

/** The bounds for the times of these revisions: `after` and `until`, in Unix milliseconds; `after` is 0 if unknown. */
export async function timesOf(revisions, signal) {
    const missing = [...new Set(revisions.map(String))].filter(revision => !known.has(revision));
    if (missing.length) {
        const {marks = []} = await post('v3/balsa.v1.KVService/RevisionTimes', {}, signal);
        // This member may not have applied a revision yet that another one has shown.
        const later = {after_unix_ms: marks.at(-1)?.until_unix_ms, until_unix_ms: Date.now()};
        for (const revision of missing) {
            const mark = marks.find(each => Number(each.revision) >= Number(revision)) ?? later;
            known.set(revision, {after: Number(mark.after_unix_ms ?? 0), until: Number(mark.until_unix_ms)});
        }
    }
    return known;
}

/** Formats such a time range. */
export function Time({of}) {
    if (!of) {
        return t('unknown');
    }
    const {after, until} = of;
    if (!after) {
        return t('before {0}', dateTime(until));
    }
    return until - after < 60_000
        ? dateTime(until)
        : html`<span class="wraps">${t('between {0} and {1}', dateTime(after), dateTime(until))}</span>`;
}
