/** Charts of the last hour, with a line for each member. */
import {html, useEffect, useRef} from './preact.js';
import {Empty, Failure, Title, useLive} from './components.js';
import {SERIES, loadMeasurements} from './measurements.js';
import {language, t} from './i18n.js';

const HEIGHT = 170;

/** The minimum time span, so that the few samples of a new member are not stretched across the chart. */
const SECONDS_MIN = 600;

/** The URL of a sibling file. */
function near(name) {
    return new URL(name, import.meta.url).href;
}

/** Loads uPlot for the first chart. It is not a module, and defines the global `uPlot`. */
let library;

function loadLibrary() {
    library ??= new Promise((resolve, reject) => {
        const style = Object.assign(document.createElement('link'), {rel: 'stylesheet', href: near('uplot.css')});
        const script = Object.assign(document.createElement('script'), {
            src: near('uplot.js'),
            onload: () => resolve(window.uPlot),
            onerror: () => reject(new Error(t('Part of this page failed to load.'))),
        });
        document.head.append(style, script);
    });
    return library;
}

/** Resolves a stylesheet color in the current theme. */
function colour(name) {
    const probe = document.createElement('i');
    probe.className = name;
    document.body.append(probe);
    const {color} = getComputedStyle(probe);
    probe.remove();
    return color;
}

function options({text}, members, width) {
    const axis = {stroke: () => colour('weak'), grid: {stroke: () => colour('rule'), width: 1}, ticks: {show: false}};
    const clock = new Intl.DateTimeFormat(language, {hour: '2-digit', minute: '2-digit', hour12: false});
    return {
        width,
        height: HEIGHT,
        cursor: {sync: {key: 'balsa'}, drag: {x: false, y: false}},
        scales: {
            x: {range: (_, first, last) => [Math.min(first, last - SECONDS_MIN), last]},
            y: {range: (_, low, high) => [0, Math.max(high * 1.1, 1)]},
        },
        axes: [
            {...axis, values: (_, times) => times.map(time => clock.format(new Date(time * 1000)))},
            {...axis, size: 100, values: (_, values) => values.map(text)},
        ],
        series: [
            {label: t('Time'), value: (_, time) => (time ? new Date(time * 1000).toLocaleTimeString(language) : '–')},
            ...members.map(({id}, at) => ({
                label: t('Member {0}', id),
                stroke: () => colour(`line-${at % 5}`),
                width: 1.5,
                value: (_, value) => (value === null || value === undefined ? '–' : text(value)),
            })),
        ],
    };
}

function Chart({name, measurements}) {
    const {times, members} = measurements;
    const container = useRef();
    const chart = useRef(null);
    const ids = members.map(({id}) => id).join();
    const data = [times, ...members.map(({series}) => series[name] ?? [])];
    const latest = useRef(data);
    latest.current = data;
    useEffect(() => {
        let isDisposed = false;
        const resize = new ResizeObserver(([{contentRect}]) =>
            chart.current?.setSize({width: contentRect.width, height: HEIGHT}));
        loadLibrary().then(Plot => {
            if (!isDisposed) {
                const plotOptions = options(SERIES[name], members, container.current.clientWidth);
                chart.current = new Plot(plotOptions, latest.current, container.current);
                resize.observe(container.current);
            }
        });
        return () => {
            isDisposed = true;
            resize.disconnect();
            chart.current?.destroy();
            chart.current = null;
        };
    }, [ids]);
    useEffect(() => chart.current?.setData(data), [measurements]);
    return html`
        <section class="chart">
            <h2>${t(SERIES[name].title)}</h2>
            <div ref=${container}></div>
        </section>`;
}

export default function Charts() {
    const {value: measurements, error} = useLive(loadMeasurements, [], 5000);
    return html`
        <${Title} title=${t('Charts')}>${t('The last hour, as recorded by each member.')}<//>
        <${Failure} error=${error} />
        ${measurements && (measurements.times.length
            ? html`
                <div class="charts">
                    ${Object.keys(SERIES).map(name => html`
                        <${Chart} key=${name} name=${name} measurements=${measurements} />`)}
                </div>`
            : html`<${Empty}>${t('The members have just started. Data will appear in a few seconds.')}<//>`)}`;
}
