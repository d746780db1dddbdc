/** Approximate times of revisions. The cluster's leader marks them in the log. */
import {html} from './preact.js';
import {post} from './api.js';
import {dateTime, t} from './i18n.js';

/** Members reject more. */
const REVISIONS_PER_REQUEST = 1000;

/** A cache. The times only get less precise. */
const known = new Map();

/** The bounds for the times of these revisions: `after` and `until`, in Unix milliseconds; `after` is 0 if unknown. */
export async function timesOf(revisions, signal) {
    const missing = [...new Set(revisions.map(String))].filter(revision => !known.has(revision));
    while (missing.length) {
        const some = missing.splice(0, REVISIONS_PER_REQUEST);
        const {times} = await post('storage/times', {revisions: some.map(Number)}, signal);
        times.forEach(({after_unix_ms: after = 0, until_unix_ms: until}, at) => known.set(some[at], {after, until}));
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
