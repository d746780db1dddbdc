/** Components and hooks shared by the views. */
import {html, useCallback, useEffect, useLayoutEffect, useRef, useState} from './preact.js';
import {connection} from './api.js';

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
        const run = async () => {
            clearTimeout(timer);
            const own = ++runs;
            const next = await load(end.signal).then(value => () => ({value}), error => old => ({...old, error}));
            if (own !== runs || end.signal.aborted) {
                return; // Superseded by a later run.
            }
            set(next);
            if (millis) {
                timer = setTimeout(run, document.hidden ? 20 * millis : millis);
            }
        };
        reload.current = run;
        run();
        return () => {
            end.abort();
            clearTimeout(timer);
        };
    }, inputs);
    return {...state, reload: useCallback(() => reload.current(), [])};
}

/** Whether the browser has painted since `isDue` became true. For work that must not delay that paint. */
export function usePainted(isDue = true) {
    const [isPainted, set] = useState(false);
    useEffect(() => set(isDue), [isDue]);
    return isPainted;
}

export function Failure({error}) {
    return error ? html`<p class="failure" role="alert">${error.message}</p>` : null;
}

/** An empty state. It should say what to do, not only that the list is empty. */
export function Empty({children}) {
    return html`<div class="empty">${children}</div>`;
}

/** A view's title, description and actions. */
export function Title({title, children, actions}) {
    useEffect(() => {
        document.title = `${title} · Balsa`;
    }, [title]);
    return html`
        <header class="title">
            <h1 tabindex="-1">${title}</h1>
            ${children && html`<p>${children}</p>`}
            ${actions && connection.changes && html`<div class="actions">${actions}</div>`}
        </header>`;
}

/** A table. Each column has a `name`, an optional `kind` (CSS class) and a `cell` renderer. */
export function Table({columns, rows, id, caption}) {
    return html`
        <div class="scroll" tabindex="0" role="region" aria-label=${caption}>
            <table>
                <thead>
                    <tr>${columns.map(({name, kind}) => html`<th scope="col" class=${kind}>${name}</th>`)}</tr>
                </thead>
                <tbody>
                    ${rows.map(row => html`
                        <tr key=${id(row)}>
                            ${columns.map(({kind, cell}) => html`<td class=${kind}>${cell(row)}</td>`)}
                        </tr>`)}
                </tbody>
            </table>
        </div>`;
}

/** A modal dialog. The browser traps the focus in it, and closes it on Escape. */
export function Dialog({title, onClose, children}) {
    const dialog = useRef();
    useEffect(() => dialog.current.showModal(), []);
    return html`
        <dialog ref=${dialog} onClose=${onClose} aria-label=${title}>
            <h2>${title}</h2>
            ${children}
        </dialog>`;
}

/** A field with its label. */
export function Field({label, hint, children}) {
    return html`<label class="field"><span>${label}</span>${children}${hint && html`<small>${hint}</small>`}</label>`;
}
