/** Components and hooks shared by the views. */
import {html, useCallback, useEffect, useLayoutEffect, useRef, useState} from './preact.js';
import {connection} from './api.js';
import {ofText, toText} from './bytes.js';
import {Icon} from './icons.js';
import {currentRoute, replaceRoute} from './router.js';
import {count, t} from './i18n.js';

/** After a slow load, polling pauses this many times as long, which bounds the load on the member. */
const PAUSE_FACTOR = 10;
const PAUSE_MILLIS_MAX = 20_000;

const ROWS_PER_PAGE = 100;

/** The number of loads whose first result is pending. While there is one, the page shows a progress bar. */
let pending = 0;

function countPending(step) {
    document.body.classList.toggle('loading', (pending += step) > 0);
}

/**
 * Loads data, and polls every `millis` while the view is mounted. `load` receives a signal that aborts on
 * unmount. Returns the latest value, and the error if the latest attempt failed.
 */
export function useLive(load, inputs, millis = 0) {
    const [state, set] = useState({});
    const reload = useRef(() => {});
    // Start immediately, not after the next paint.
    useLayoutEffect(() => {
        const end = new AbortController();
        let timer;
        let runs = 0;
        let latest;
        const run = async () => {
            clearTimeout(timer);
            const own = ++runs;
            const start = performance.now();
            const next = await load(end.signal).then(value => ({value}), error => ({value: latest, error}));
            if (own !== runs || end.signal.aborted) {
                return; // Superseded by a later run.
            }
            latest = next.value;
            set(next);
            if (millis) {
                const pause = next.error ? 0 : Math.min(PAUSE_FACTOR * (performance.now() - start), PAUSE_MILLIS_MAX);
                timer = setTimeout(run, Math.max(pause, document.hidden ? 20 * millis : millis));
            }
        };
        const onVisible = () => millis && !document.hidden && run();
        document.addEventListener('visibilitychange', onVisible);
        reload.current = run;
        countPending(1);
        run().finally(() => countPending(-1));
        return () => {
            end.abort();
            clearTimeout(timer);
            document.removeEventListener('visibilitychange', onVisible);
        };
    }, inputs);
    return {...state, reload: useCallback(() => reload.current(), [])};
}

/** Whether the browser has painted. For work that must not delay the first paint. */
export function usePainted() {
    const [isPainted, set] = useState(false);
    useEffect(() => set(true), []);
    return isPainted;
}

/** A message. The `level` is `good`, `warning` or `bad`. */
export function Notice({level = 'warning', children}) {
    return html`
        <div class="notice ${level}" role=${level === 'bad' ? 'alert' : 'status'}>
            <${Icon} name=${level} /><div>${children}</div>
        </div>`;
}

/** Shows an error, unless the page already says that the member does not respond. */
export function Failure({error}) {
    const isKnown = error?.status === 0 && connection.isDisconnected && !document.querySelector('dialog[open]');
    return error && !isKnown ? html`<div class="failure"><${Notice} level="bad">${error.message}<//></div>` : null;
}

/** An empty state. It should say what to do, not only that the list is empty. */
export function Empty({icon, children}) {
    return html`<div class="empty">${icon && html`<${Icon} name=${icon} />`}<div>${children}</div></div>`;
}

/** A view's title, description and actions. */
export function Title({title, children, actions}) {
    useEffect(() => {
        document.title = `${title} · Balsa`;
    }, [title]);
    return html`
        <header class="title">
            <div><h1 tabindex="-1">${title}</h1>${children && html`<p>${children}</p>`}</div>
            ${actions && html`<div class="actions">${actions}</div>`}
        </header>`;
}

export function Card({title, aside, kind = '', children}) {
    return html`
        <section class="card ${kind}">
            ${title && html`<header><h2>${title}</h2>${aside && html`<div class="aside">${aside}</div>`}</header>`}
            ${children}
        </section>`;
}

/** A figure with its name. */
export function Stat({name, value, level = '', children}) {
    return html`<div class="card stat"><dt>${name}</dt><dd class=${level}>${value}</dd><dd>${children}</dd></div>`;
}

export function Badge({level = '', children}) {
    return html`<span class="badge ${level}">${children}</span>`;
}

/** A bar that is filled to `share`, from 0 to 1. */
export function Meter({share, level = ''}) {
    return html`<span class="meter ${level}"><span style=${{width: `${Math.min(100, 100 * share)}%`}}></span></span>`;
}

/** Buttons of which one is selected. `options` maps values to their texts. */
export function Segments({label, value, options, onChange}) {
    return html`
        <div class="segments" role="group" aria-label=${label}>
            ${Object.entries(options).map(([each, text]) => html`
                <button type="button" aria-pressed=${each === value} onClick=${() => onChange(each)}>${text}</button>`)}
        </div>`;
}

/** Edits the parameter `filter` of the current view, and returns to its first page. */
export function Filter({placeholder}) {
    const onInput = event => {
        const {view, values} = currentRoute();
        replaceRoute(view, {...values, offset: '', filter: ofText(event.target.value)});
    };
    const [initial] = useState(() => toText(currentRoute().values.filter ?? ''));
    return html`
        <input type="search" aria-label=${t('Filter')} placeholder=${placeholder} defaultValue=${initial}
            onInput=${onInput} />`;
}

/** Says that a list is incomplete. */
export function More({onClick, children}) {
    return html`<p class="more"><span>${children}</span> <button onClick=${onClick}>${t('Show more')}</button></p>`;
}

/**
 * A table. Each column has a `name`, an optional `kind` (CSS class) and a `cell` renderer. On a phone, each row
 * becomes a block with the column names as labels.
 */
export function Table({columns, rows, id, caption, pageSize = ROWS_PER_PAGE}) {
    const [pages, setPages] = useState(1);
    const shown = rows.slice(0, pages * pageSize);
    return html`
        <div class="table" tabindex="0" role="region" aria-label=${caption}>
            <table>
                <thead>
                    <tr>${columns.map(({name, kind}) => html`<th scope="col" class=${kind}>${name}</th>`)}</tr>
                </thead>
                <tbody>
                    ${shown.map(row => html`
                        <tr key=${id(row)}>
                            ${columns.map(({name, kind, cell}) => html`
                                <td class=${kind} data-label=${name || null}><div>${cell(row)}</div></td>`)}
                        </tr>`)}
                </tbody>
            </table>
        </div>
        ${shown.length < rows.length && html`
            <${More} onClick=${() => setPages(pages + 1)}>
                ${t('Showing {0} of {1}.', count(shown.length), count(rows.length))}<//>`}`;
}

/** A modal dialog. The browser traps the focus in it, and closes it on Escape. */
export function Dialog({title, isDangerous, onClose, children}) {
    const dialog = useRef();
    useLayoutEffect(() => dialog.current.showModal(), []);
    return html`
        <dialog ref=${dialog} onClose=${onClose} aria-label=${title}>
            <h2>${isDangerous && html`<${Icon} name="warning" />`}<bdi>${title}</bdi></h2>
            ${children}
        </dialog>`;
}

/** A field with its label. */
export function Field({label, hint, children}) {
    return html`<label class="field"><span>${label}</span>${children}${hint && html`<small>${hint}</small>`}</label>`;
}
