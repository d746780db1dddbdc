/** When revisions were made. Revisions have no time, but members remember some. */
import {ask, connection} from './api.js';
import {clockTime, t} from './words.js';

const DAY_MILLIS = 24 * 60 * 60_000;

/** What is known already. It does not change any more, but members forget. */
const known = new Map();

/**
 * Asks all members when these revisions were made, and returns a map of what they know together: for
 * each revision `after` and `until`, in milliseconds since 1970; `after` is 0 if nobody remembers.
 */
export async function timesOf(revisions) {
    const missing = [...new Set(revisions.map(String))].filter(revision => !known.has(revision));
    if (missing.length) {
        const answers = await Promise.all([...new Set([connection.address, ...connection.members.values()])]
            .map(address => ask(address, 'storage/times', {revisions: missing.map(Number)}).catch(() => null)));
        const times = answers.filter(Boolean).map(answer => answer.times);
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

function moment(millis) {
    const date = new Date(millis);
    return Date.now() - millis < DAY_MILLIS ? clockTime(date) : `${date.toLocaleDateString()} ${clockTime(date)}`;
}

/** Such a time for people. */
export function Time({of}) {
    if (!of) {
        return t('unknown');
    }
    const {after, until} = of;
    if (!after) {
        return t('before {0}', moment(until));
    }
    return until - after < 60_000 ? moment(until) : t('between {0} and {1}', moment(after), moment(until));
}
