/** User actions: copy, download and change. Separate from `components.js`, because the first view needs none of them. */
import {html, useState} from './preact.js';
import {change, connection, home} from './api.js';
import {toText} from './bytes.js';
import {Dialog, Failure} from './components.js';
import {t} from './i18n.js';

export function Copy({text}) {
    const [isDone, set] = useState(false);
    const copy = async () => {
        await copyText(text);
        set(true);
        setTimeout(() => set(false), 1500);
    };
    return html`<button type="button" class="quiet" onClick=${copy}>${isDone ? t('Copied') : t('Copy')}</button>`;
}

/** The Clipboard API is available only over TLS or on localhost. */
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

/** Downloads a file made of the `Blob` parts `parts`. */
export function download(name, parts) {
    const target = URL.createObjectURL(new Blob(parts));
    Object.assign(document.createElement('a'), {href: target, download: name}).click();
    setTimeout(() => URL.revokeObjectURL(target), 60_000);
}

/** Quotes arbitrary bytes as one shell word. */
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
 * Shows the equivalent `balsa` command, if any, and curl command, whose output may go through `pipe`.
 * `ConsoleCommandsTest` parses the `balsa` commands of all views.
 */
export function Commands({balsa, call, body, pipe, path = call && `v3/${call}`}) {
    const {user} = connection;
    const token = user ? ' -H "Authorization: Bearer $TOKEN"' : '';
    const json = JSON.stringify(body ?? {}).replaceAll("'", "'\\''");
    const lines = [
        // A shell would cut the argument at a zero byte, and keep a password in its history.
        balsa && !balsa.includes('\\x00') && `balsa ${balsa}`,
        path && !body?.password && `curl${token} -d '${json}' ${home}${path}${pipe ? ` | ${pipe}` : ''}`,
    ].filter(Boolean);
    return html`
        <details class="commands">
            <summary>${t('Command line')}</summary>
            ${lines.map(line => html`<div><code>${line}</code><${Copy} text=${line} /></div>`)}
        </details>`;
}

/**
 * A confirmation dialog for a change, which also shows the equivalent commands.
 *
 * `request` holds the etcd API `call` or another `path`, its `body`, and the `balsa` arguments. `execute` optionally overrides
 * how it is sent. `onDone` receives the response after the dialog has closed.
 */
export function Change(props) {
    const {title, verb, request, execute, onDone, onClose, isDangerous, isReady = true, children} = props;
    const [state, set] = useState({});
    const submit = async event => {
        event.preventDefault();
        set({isBusy: true});
        try {
            const response = await (execute ? execute() : change(request.call, request.body, request.path));
            onClose();
            onDone?.(response);
        } catch (error) {
            set({error});
        }
    };
    return html`
        <${Dialog} title=${title} isDangerous=${isDangerous} onClose=${onClose}>
            <form onSubmit=${submit}>
                ${children}
                <${Failure} error=${state.error} />
                <div class="buttons">
                    <button class=${isDangerous ? 'main danger' : 'main'}
                        disabled=${state.isBusy || !isReady}>${verb}</button>
                    <button type="button" autofocus=${isDangerous} onClick=${onClose}>${t('Cancel')}</button>
                </div>
                ${request && html`<${Commands} ...${request} />`}
            </form>
        <//>`;
}
