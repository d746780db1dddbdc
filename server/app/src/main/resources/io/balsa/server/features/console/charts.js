/** Charts of recent metrics, with a line for each member. */
import {html, useEffect, useRef, useState} from './preact.js';
import {connection, memberName} from './api.js';
import {Card, Empty, Failure, Segments, Title, useLive} from './components.js';
import {loadFiles} from './libraries.js';
import {SERIES, loadMeasurements} from './measurements.js';
import {replaceRoute} from './router.js';
import {dateTime, language, t} from './i18n.js';

const HEIGHT = 150;
const COLOURS = 5;

/** The time ranges, by their seconds. */
const RANGES = {300: '5 min', 900: '15 min', 3600: '1 h', 21600: '6 h', 86400: '24 h'};

/** Distances between the ticks of the time axis, in seconds. */
const TIME_STEPS = [1, 2, 5, 10, 15, 30, 60, 120, 240, 360].map(minutes => 60 * minutes);

/** Resolves a stylesheet color in the current theme. */
function colour(name) {
    const probe = document.createElement('i');
    probe.className = name;
    document.body.append(probe);
    const {color} = getComputedStyle(probe);
    probe.remove();
    return color;
}

/** The indexes of the values without a neighbour, which no line would show. */
function isolated(plot, series) {
    const values = plot.data[series];
    const isMissing = at => (values[at] ?? null) === null;
    return [...values.keys()].filter(at => !isMissing(at) && isMissing(at - 1) && isMissing(at + 1));
}

function options({text, steps}, {members, seconds}, onCursor) {
    const axis = {
        font: `11px ${getComputedStyle(document.body).fontFamily}`,
        stroke: () => colour('weak'),
        ticks: {show: false},
        grid: {stroke: () => colour('rule'), width: 1},
    };
    const clock = new Intl.DateTimeFormat(language, {hour: '2-digit', minute: '2-digit', hourCycle: 'h23'});
    return {
        height: HEIGHT,
        padding: [8, 16, 0, 0],
        legend: {show: false},
        cursor: {sync: {key: 'balsa'}, y: false, drag: {x: false, y: false}},
        hooks: {setCursor: [plot => onCursor(plot.cursor.idx ?? null)]},
        scales: {
            x: {range: plot => [plot.data[0].at(-1) - seconds, plot.data[0].at(-1)]},
            y: {range: (_, low, high) => [0, Math.max(1.15 * high, 1)]},
        },
        axes: [
            {...axis, size: 26, space: 70, incrs: TIME_STEPS, grid: {show: false},
                values: (_, times) => times.map(time => clock.format(1000 * time))},
            {...axis, size: 62, space: 26, ...(steps && {incrs: steps}), values: (_, values) => values.map(text)},
        ],
        series: [{}, ...members.map((_, at) => {
            const stroke = () => colour(`line-${at % COLOURS}`);
            return {stroke, width: 1.75, points: {show: false, filter: isolated, size: 6, fill: stroke}};
        })],
    };
}

function Chart({name, measurements}) {
    const {times, members, seconds} = measurements;
    const {title, unit, text} = SERIES[name];
    const container = useRef();
    const chart = useRef(null);
    const [cursor, setCursor] = useState(null);
    const data = [times, ...members.map(({series}) => series[name])];
    useEffect(() => {
        const width = container.current.clientWidth;
        const plot = new window.uPlot({width, ...options(SERIES[name], measurements, setCursor)}, data, container.current);
        const resize = new ResizeObserver(([{contentRect}]) => plot.setSize({width: contentRect.width, height: HEIGHT}));
        resize.observe(container.current);
        chart.current = plot;
        return () => {
            resize.disconnect();
            plot.destroy();
        };
    }, [seconds, members.map(({id}) => id).join()]);
    useEffect(() => chart.current.setData(data), [measurements]);
    const at = Math.min(cursor ?? Infinity, times.length - 1);
    return html`
        <${Card} kind="chart" title=${html`${t(title)} <small>${unit && t(unit)}</small>`}
            aside=${cursor !== null && dateTime(1000 * times[at])}>
            <div ref=${container}></div>
            <ul class="legend">
                ${members.map(({id, series}, index) => html`
                    <li><i class="line-${index % COLOURS}"></i>${memberName(id)} ${' '}
                        <strong>${series[name][at] === null ? '–' : text(series[name][at])}</strong></li>`)}
            </ul>
        <//>`;
}

export default function Charts({route}) {
    const range = route.range in RANGES ? route.range : '900';
    const {value: measurements, error} = useLive(async signal => {
        const [loaded] = await Promise.all([loadMeasurements(Number(range), signal), loadFiles('uplot.css', 'uplot.js')]);
        return loaded;
    }, [range], 5000);
    const ranges = html`
        <${Segments} label=${t('Time range')} value=${range} options=${RANGES}
            onChange=${chosen => replaceRoute('charts', {range: chosen})} />`;
    return html`
        <${Title} title=${t('Charts')} actions=${ranges}>
            ${t('Recorded by {0} since it started.', memberName(connection.member))}<//>
        ${error?.status === 404
            ? html`<${Empty} icon="charts">${t('Metrics are disabled on this member (metrics.enabled).')}<//>`
            : html`<${Failure} error=${error} />`}
        ${measurements?.times.length > 0 && html`
            <div class="charts">
                ${Object.keys(SERIES).map(name => html`<${Chart} key=${name} name=${name} measurements=${measurements} />`)}
            </div>`}`;
}
