/** What several views are made of. */
import {html, useCallback, useEffect, useLayoutEffect, useRef, useState} from './preact.js';
import {connection} from './api.js';

/**
 * Loads something, and again every `millis` while somebody looks. `load` gets a signal that ends
 * with the view. Returns what came last, and the error if the latest attempt failed.
 */
export function useLive(load, inputs, millis = 0) {
    const [state, set] = useState({});
    const again = useRef(() => {});
    // At once, not after the next picture.
    useLayoutEffect(() => {
        const end = new AbortController();
        let timer;
        let runs = 0;
        const run = async () => {
            clearTimeout(timer);
            const own = ++runs;
            const next = await load(end.signal).then(value => () => ({value}), error => old => ({...old, error}));
            if (own !== runs || end.signal.aborted) {
                return; // A later one knows better.
            }
            set(next);
            if (millis) {
                timer = setTimeout(run, document.hidden ? 20 * millis : millis);
            }
        };
        again.current = run;
        run();
        return () => {
            end.abort();
            clearTimeout(timer);
        };
    }, inputs);
    return {...state, again: useCallback(() => again.current(), [])};
}

/** Has the browser painted since `isDue` became true? For what must not delay that picture. */
export function usePainted(isDue = true) {
    const [isPainted, set] = useState(false);
    useEffect(() => set(isDue), [isDue]);
    return isPainted;
}

export function Failure({error}) {
    return error ? html`<p class="failure" role="alert">${error.message}</p>` : null;
}

/** What stands in place of an empty list: what to do, not only that it is empty. */
export function Empty({children}) {
    return html`<div class="empty">${children}</div>`;
}

/** The title of a view, what it is about, and its actions. */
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

/** A table. A column has a `name`, may have a `kind` for its style, and makes its cell of a row. */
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

/** A window over the page. The browser keeps the focus in it, and closes it with Escape. */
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
