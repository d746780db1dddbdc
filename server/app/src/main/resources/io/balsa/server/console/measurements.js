/** What the members measured within the last hour. */
import {html} from './preact.js';
import {ask, connection, findMembers} from './api.js';
import {count, size, t} from './words.js';

function plain(value, unit) {
    const digits = value < 10 ? 2 : value < 100 ? 1 : 0;
    return `${value.toLocaleString(undefined, {maximumFractionDigits: digits})} ${unit}`;
}

/**
 * The series by their names in `GET /metrics/recent`. `together` makes one number for the cluster of
 * those of its members.
 */
export const SERIES = {
    writes_per_second: {title: 'Writes', text: value => plain(value, t('per second')), together: sum},
    reads_per_second: {title: 'Reads', text: value => plain(value, t('per second')), together: sum},
    write_p99_ms: {title: '99 % of writes within', text: value => plain(value, 'ms'), together: max},
    disk_write_p99_ms: {title: '99 % of disk writes within', text: value => plain(value, 'ms'), together: max},
    entries_behind: {title: 'Committed, not yet applied', text: value => t('{0} entries', count(value)), together: max},
    watches: {title: 'Watches', text: count, together: sum},
    heap_bytes: {title: 'Heap in use', text: size, together: sum},
    term: {title: 'Term: it grows with each election', text: count, together: max},
};

function sum(values) {
    return values.reduce((all, each) => all + each, 0);
}

function max(values) {
    return Math.max(...values);
}

/**
 * The recordings of all members that answer, cut to the same times: `times` in seconds since 1970,
 * and for each member its `id` and `series`.
 */
export async function loadMeasurements() {
    await findMembers();
    const found = await Promise.all([...connection.members].map(async ([id, address]) => {
        const recording = await ask(address, 'metrics/recent').catch(() => null);
        return recording && {id, ...recording};
    }));
    const members = found.filter(Boolean);
    const length = Math.max(0, ...members.map(({series}) => series.term.length));
    const end = Math.max(...members.map(({end_unix_ms: millis}) => millis)) / 1000;
    const step = (members[0]?.interval_ms ?? 0) / 1000;
    const filled = values => [...Array(length - values.length).fill(null), ...values];
    return {
        times: Array.from({length}, (_, at) => end - step * (length - 1 - at)),
        members: members.map(({id, series}) => ({
            id,
            series: Object.fromEntries(Object.entries(series).map(([name, values]) => [name, filled(values)])),
        })),
    };
}

/** One series for the whole cluster; null where no member has a number. */
export function together({times, members}, name) {
    return times.map((_, at) => {
        const values = members.map(({series}) => series[name]?.[at] ?? null).filter(value => value !== null);
        return values.length ? SERIES[name].together(values) : null;
    });
}

const WIDTH = 160;
const HEIGHT = 32;

/** A small line without axes, with its last value as text. */
export function Sparkline({name, measurements}) {
    const {title, text} = SERIES[name];
    const values = together(measurements, name);
    const top = Math.max(...values, 1e-9);
    const x = at => (WIDTH * at / Math.max(1, values.length - 1)).toFixed(1);
    const y = value => (HEIGHT - 1 - (HEIGHT - 3) * value / top).toFixed(1);
    const points = values
        .map((value, at) => (value === null ? null : `${x(at)},${y(value)}`))
        .filter(Boolean);
    const last = values.findLast(value => value !== null);
    return html`
        <div class="measured">
            <dt>${t(title)}</dt>
            <dd>${last === undefined ? '–' : text(last)}</dd>
            <svg viewBox="0 0 ${WIDTH} ${HEIGHT}" preserveAspectRatio="none" aria-hidden="true">
                <polyline points=${points.join(' ')} /></svg>
        </div>`;
}
