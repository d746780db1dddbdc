/** Approximate times of revisions. Revisions have no timestamp, but members keep samples in memory. */
import {fetchJson, connection} from './api.js';
import {clockTime, t} from './i18n.js';

const DAY_MILLIS = 24 * 60 * 60_000;

/** A cache. The times never change, and members eventually discard them. */
const known = new Map();

/**
 * Queries all members for the times of these revisions. Returns the tightest bounds for each: `after` and
 * `until`, in Unix milliseconds; `after` is 0 if unknown.
 */
export async function timesOf(revisions) {
    const missing = [...new Set(revisions.map(String))].filter(revision => !known.has(revision));
    if (missing.length) {
        const responses = await Promise.all([...new Set([connection.address, ...connection.members.values()])]
            .map(address => fetchJson(address, 'storage/times', {revisions: missing.map(Number)}).catch(() => null)));
        const times = responses.filter(Boolean).map(response => response.times);
        if (!times.length) {
            return known;
        }
        missing.forEach((revision, at) => known.set(revision, {
            after: Math.max(...times.map(each => each[at].after_unix_ms ?? 0)),
            until: Math.min(...times.map(each => each[at].until_unix_ms)),
        }));
    }
    return known;
}

function formatTime(millis) {
    const date = new Date(millis);
    return Date.now() - millis < DAY_MILLIS ? clockTime(date) : `${date.toLocaleDateString()} ${clockTime(date)}`;
}

/** Formats such a time range. */
export function Time({of}) {
    if (!of) {
        return t('unknown');
    }
    const {after, until} = of;
    if (!after) {
        return t('before {0}', formatTime(until));
    }
    return until - after < 60_000 ? formatTime(until) : t('between {0} and {1}', formatTime(after), formatTime(until));
}
