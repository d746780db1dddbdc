/** Cluster activity, for the overview. */
import {html} from './preact.js';
import {Sparkline, loadMeasurements, aggregate} from './measurements.js';
import {useLive} from './components.js';
import {count, t} from './i18n.js';

/** Throughput, latency and elections over the last hour. */
export default function Activity() {
    const {value: measurements} = useLive(loadMeasurements, [], 10_000);
    const names = ['writes_per_second', 'reads_per_second', 'write_p99_ms', 'disk_write_p99_ms'];
    if (!measurements?.times.length) {
        return null;
    }
    const terms = aggregate(measurements, 'term').filter(Boolean);
    return html`
        <h2>${t('Last hour')}</h2>
        <dl class="facts large">
            ${names.map(name => html`<${Sparkline} key=${name} name=${name} measurements=${measurements} />`)}
            <div><dt>${t('Elections')}</dt><dd>${count((terms.at(-1) ?? 0) - (terms[0] ?? 0))}</dd></div>
        </dl>`;
}
