/** Recent events and trends, for the overview. */
import {html} from './preact.js';
import {get, memberName} from './api.js';
import {Failure, Stat, useLive} from './components.js';
import {Icon} from './icons.js';
import {SERIES, aggregate, loadMeasurements} from './measurements.js';
import {count, dateTime, roughDuration, t} from './i18n.js';

const TREND_SECONDS = 900;
const WIDTH = 200;
const HEIGHT = 40;

/** An event's icon and text. */
function describe({kind, member, detail}) {
    const name = detail || memberName(member);
    switch (kind) {
        case 'STARTED':
            return ['started', t('{0} started', name)];
        case 'LEADER_ELECTED':
            return ['leader', t('{0} was elected leader in term {1}', memberName(member), count(detail))];
        case 'MEMBER_ADDED':
            return ['plus', t('{0} was added', name)];
        case 'MEMBER_PROMOTED':
            return ['members', t('{0} became a voter', name)];
        case 'MEMBER_REMOVED':
            return ['trash', t('{0} was removed', name)];
        case 'COMPACTED':
            return ['storage', t('History compacted before revision {0}', count(detail))];
        case 'PROBLEM_RESOLVED':
            return ['good', t('Resolved: {0}', detail)];
        default:
            return ['warning', detail];
    }
}

export function Events() {
    const {value, error} = useLive(signal => get('cluster/events', signal), [], 3000);
    return html`
        <${Failure} error=${error} />
        <ol class="events" tabindex="0" aria-label=${t('Recent events')}>
            ${value?.events.map(event => {
                const [icon, text] = describe(event);
                return html`<li><${Icon} name=${icon} /><span>${text}</span><small>${dateTime(event.unix_ms)}</small></li>`;
            })}
        </ol>`;
}

/** A sparkline, with its latest value as text. */
function Trend({name, measurements}) {
    const {title, unit, text} = SERIES[name];
    const {times} = measurements;
    const values = aggregate(measurements, name);
    const top = Math.max(...values, 1e-9);
    const points = values.flatMap((value, at) => (value === null ? [] : [
        [WIDTH * at / Math.max(1, values.length - 1), HEIGHT - 1 - (HEIGHT - 3) * value / top]]));
    const last = values.at(-1) ?? null;
    return html`
        <${Stat} name=${html`${t(title)}<small class="minor">${roughDuration(times.at(-1) - times[0])}</small>`}
            value=${last === null ? '–' : html`${text(last)} <small>${t(unit)}</small>`}>
            <svg class="trend" viewBox="0 0 ${WIDTH} ${HEIGHT}" preserveAspectRatio="none" aria-hidden="true">
                ${points.length > 1 && html`
                    <polygon points="${points[0][0]},${HEIGHT} ${points.join(' ')} ${points.at(-1)[0]},${HEIGHT}" />
                    <polyline points=${points.join(' ')} />`}
            </svg>
        <//>`;
}

/** Throughput and latency. They are absent if metrics are disabled. */
export function Trends() {
    const {value: measurements} = useLive(signal => loadMeasurements(TREND_SECONDS, signal), [], 10_000);
    return measurements?.times.length > 0 && html`
        <dl class="stats">
            ${['writes_per_second', 'reads_per_second', 'write_p99_ms', 'disk_write_p99_ms'].map(name => html`
                <${Trend} key=${name} name=${name} measurements=${measurements} />`)}
        </dl>`;
}
