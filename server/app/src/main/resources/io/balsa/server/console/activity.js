/** How busy the cluster is. */
import {html} from './preact.js';
import {Sparkline, loadMeasurements, together} from './measurements.js';
import {useLive} from './parts.js';
import {count, t} from './words.js';

/** The numbers that say how busy the cluster is. */
export default function Activity() {
    const {value: measurements} = useLive(loadMeasurements, [], 10_000);
    const names = ['writes_per_second', 'reads_per_second', 'write_p99_ms', 'disk_write_p99_ms'];
    if (!measurements?.times.length) {
        return null;
    }
    const terms = together(measurements, 'term').filter(Boolean);
    return html`
        <h2>${t('The last hour')}</h2>
        <dl class="facts large">
            ${names.map(name => html`<${Sparkline} key=${name} name=${name} measurements=${measurements} />`)}
            <div><dt>${t('Elections')}</dt><dd>${count((terms.at(-1) ?? 0) - (terms[0] ?? 0))}</dd></div>
        </dl>`;
}
