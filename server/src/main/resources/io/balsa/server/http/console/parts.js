/** What several views are made of. */
import {html, useCallback, useEffect, useLayoutEffect, useRef, useState} from './preact.js';
import {change, connection} from './api.js';
import {shown, toText} from './bytes.js';
import {t} from './words.js';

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

/** A key or value on one line, with everything visible. */
export function Bytes({of, from = 0, max = 200}) {
    const text = shown(of.slice(from, from + max));
    const rest = of.length > from + max ? '…' : '';
    const isText = toText(of.slice(from, from + max)) !== null || rest;
    return html`<bdi class=${isText ? 'bytes' : 'bytes binary'}>${text || t('(empty)')}${rest}</bdi>`;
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

export function Copy({text}) {
    const [isDone, set] = useState(false);
    const copy = async () => {
        await copyText(text);
        set(true);
        setTimeout(() => set(false), 1500);
    };
    return html`<button type="button" class="quiet" onClick=${copy}>${isDone ? t('Copied') : t('Copy')}</button>`;
}

/** Browsers offer their clipboard only to pages that came over TLS or from this machine. */
async function copyText(text) {
    if (navigator.clipboard) {
        return navigator.clipboard.writeText(text);
    }
    const area = document.createElement('textarea');
    area.value = text;
    (document.querySelector('dialog[open]') ?? document.body).append(area);
    area.select();
    document.execCommand('copy');
    area.remove();
}

/** Gives the reader a file, which is made of `parts` as a `Blob` is. */
export function download(name, parts) {
    const target = URL.createObjectURL(new Blob(parts));
    Object.assign(document.createElement('a'), {href: target, download: name}).click();
    setTimeout(() => URL.revokeObjectURL(target), 60_000);
}

/** A word for a shell, whatever bytes it has. */
export function quoted(bytes) {
    if (!bytes) {
        return "''";
    }
    if (/^[\w@%+=:,./-]+$/.test(bytes)) {
        return bytes;
    }
    const text = toText(bytes);
    if (text !== null && !/\p{C}/u.test(text)) {
        return `'${text.replaceAll("'", `'\\''`)}'`;
    }
    const escapes = Array.from(bytes, byte =>
        /[\w ./:-]/.test(byte) ? byte : '\\x' + byte.charCodeAt(0).toString(16).padStart(2, '0'));
    return `$'${escapes.join('')}'`;
}

/**
 * The same action for a terminal: as a command of `balsa`, if there is one, and with curl, whose
 * answer may go through a `pipe`. `ConsoleCommandsTest` parses what views give as `balsa`.
 */
export function Commands({balsa, call, body, pipe}) {
    const {address, user} = connection;
    const token = user ? ' -H "Authorization: Bearer $TOKEN"' : '';
    const json = JSON.stringify(body).replaceAll("'", "'\\''");
    const lines = [
        balsa && `balsa ${balsa}`,
        call && `curl${token} -d '${json}' ${address}v3/${call}${pipe ? ` | ${pipe}` : ''}`,
    ].filter(Boolean);
    return html`
        <details class="commands">
            <summary>${t('In a terminal')}</summary>
            ${lines.map(line => html`<div><code>${line}</code><${Copy} text=${line} /></div>`)}
        </details>`;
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

/**
 * Asks before it changes something, and shows the same change as a command.
 *
 * `request` has the `call` of etcd's API with its `body`, and the arguments of `balsa`. `carryOut`
 * may replace what is done with it. `onDone` gets the answer when the window is closed.
 */
export function Change(props) {
    const {title, verb, request, carryOut, onDone, onClose, isDangerous, isReady = true, children} = props;
    const [state, set] = useState({});
    const submit = async event => {
        event.preventDefault();
        set({isBusy: true});
        try {
            const answer = await (carryOut ? carryOut() : change(request.call, request.body));
            onClose();
            onDone?.(answer);
        } catch (error) {
            set({error});
        }
    };
    return html`
        <${Dialog} title=${title} onClose=${onClose}>
            <form onSubmit=${submit}>
                ${children}
                <${Failure} error=${state.error} />
                <div class="buttons">
                    <button class=${isDangerous ? 'danger' : 'main'} 
                        disabled=${state.isBusy || !isReady}>${verb}</button>
                    <button type="button" onClick=${onClose}>${t('Cancel')}</button>
                </div>
                ${request && html`<${Commands} ...${request} />`}
            </form>
        <//>`;
}

/** A field with its label. */
export function Field({label, hint, children}) {
    return html`<label class="field"><span>${label}</span>${children}${hint && html`<small>${hint}</small>`}</label>`;
}
