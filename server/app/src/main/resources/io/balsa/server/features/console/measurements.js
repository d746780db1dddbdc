/** The members' recent metrics. */
import {get} from './api.js';
import {count, size} from './i18n.js';

const HOUR_SECONDS = 3600;

/** Three significant digits, or a whole number. */
function rounded(value) {
    return count(value < 100 ? value.toPrecision(3) : Math.round(value));
}

/** Distances between ticks, for whole numbers and for bytes. */
const WHOLE_STEPS = Array.from({length: 30}, (_, at) => [1, 2, 5][at % 3] * 10 ** Math.floor(at / 3));
const BYTE_STEPS = Array.from({length: 44}, (_, at) => 2 ** at);

/**
 * The series, by their names in `GET /metrics/recent`. `aggregate` combines the members' values into one for
 * the cluster.
 */
export const SERIES = {
    writes_per_second: {title: 'Writes', unit: 'per second', text: rounded, aggregate: sum},
    reads_per_second: {title: 'Reads', unit: 'per second', text: rounded, aggregate: sum},
    write_p99_ms: {title: 'p99 write latency', unit: 'ms', text: rounded, aggregate: max},
    disk_write_p99_ms: {title: 'p99 fsync latency', unit: 'ms', text: rounded, aggregate: max},
    entries_behind: {title: 'Apply lag', unit: 'entries', text: count, steps: WHOLE_STEPS},
    watches: {title: 'Watches', text: count, steps: WHOLE_STEPS},
    heap_bytes: {title: 'Heap in use', text: size, steps: BYTE_STEPS},
    state_memory_percent: {title: 'Memory for keys and leases', unit: '% used', text: rounded},
    clients_memory_percent: {title: 'Memory for clients', unit: '% used', text: rounded},
    term: {title: 'Raft term', text: count, steps: WHOLE_STEPS},
};

function sum(values) {
    return values.reduce((all, each) => all + each, 0);
}

function max(values) {
    return Math.max(...values);
}

/** The last `seconds` of all series, and their `times` in Unix seconds. Each member has an `id` and `series`. */
export async function loadMeasurements(seconds, signal) {
    const recording = await get(`metrics/recent?range=${seconds > HOUR_SECONDS ? 'day' : 'hour'}`, signal);
    const step = recording.interval_ms / 1000;
    const length = Math.min(recording.members[0]?.series.term.length ?? 0, seconds / step + 1);
    return {
        seconds,
        times: Array.from({length}, (_, at) => recording.end_unix_ms / 1000 - step * (length - 1 - at)),
        members: recording.members.map(({id, series}) => ({
            id,
            series: Object.fromEntries(Object.entries(series).map(([name, values]) => [name, values.slice(-length)])),
        })),
    };
}

/** Aggregates a series over the cluster; null where no member has a value. */
export function aggregate({times, members}, name) {
    return times.map((_, at) => {
        const values = members.map(({series}) => series[name][at]).filter(value => value !== null);
        return values.length ? SERIES[name].aggregate(values) : null;
    });
}
