/** The members' metrics for the last hour. */
import {html} from './preact.js';
import {fetchJson, connection, findMembers} from './api.js';
import {count, size, t} from './i18n.js';

function plain(value, unit) {
    const digits = value < 10 ? 2 : value < 100 ? 1 : 0;
    return `${value.toLocaleString(undefined, {maximumFractionDigits: digits})} ${unit}`;
}

/**
 * The series, by their names in `GET /metrics/recent`. `aggregate` combines the members' values into one for
 * the cluster.
 */
export const SERIES = {
    writes_per_second: {title: 'Writes', text: value => plain(value, t('per second')), aggregate: sum},
    reads_per_second: {title: 'Reads', text: value => plain(value, t('per second')), aggregate: sum},
    write_p99_ms: {title: 'p99 write latency', text: value => plain(value, 'ms'), aggregate: max},
    disk_write_p99_ms: {title: 'p99 fsync latency', text: value => plain(value, 'ms'), aggregate: max},
    entries_behind: {title: 'Apply lag', text: value => t('{0} entries', count(value)), aggregate: max},
    watches: {title: 'Watches', text: count, aggregate: sum},
    heap_bytes: {title: 'Heap in use', text: size, aggregate: sum},
    term: {title: 'Raft term', text: count, aggregate: max},
};

function sum(values) {
    return values.reduce((all, each) => all + each, 0);
}

function max(values) {
    return Math.max(...values);
}

/**
 * The series of all reachable members, aligned to the same `times` (Unix seconds). Each member has an `id`
 * and `series`.
 */
export async function loadMeasurements() {
    await findMembers();
    const found = await Promise.all([...connection.members].map(async ([id, address]) => {
        const recording = await fetchJson(address, 'metrics/recent').catch(() => null);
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

/** Aggregates a series over the cluster; null where no member has a value. */
export function aggregate({times, members}, name) {
    return times.map((_, at) => {
        const values = members.map(({series}) => series[name]?.[at] ?? null).filter(value => value !== null);
        return values.length ? SERIES[name].aggregate(values) : null;
    });
}

const WIDTH = 160;
const HEIGHT = 32;

/** A sparkline, with its latest value as text. */
export function Sparkline({name, measurements}) {
    const {title, text} = SERIES[name];
    const values = aggregate(measurements, name);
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
