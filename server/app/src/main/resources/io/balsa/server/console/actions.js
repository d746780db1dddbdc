/** What readers do: copy, download and change. Apart from `parts.js`, since the first view needs none of it. */
import {html, useState} from './preact.js';
import {change, connection} from './api.js';
import {toText} from './bytes.js';
import {Dialog, Failure} from './parts.js';
import {t} from './words.js';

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
