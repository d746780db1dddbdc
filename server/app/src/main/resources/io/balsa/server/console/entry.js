/** Shows one key-value, and edits it without overwriting concurrent writes. */
import {html, useRef, useState} from './preact.js';
import {Change, Commands, Copy, download, quoted} from './actions.js';
import {change, connection, read} from './api.js';
import {Bytes, hex, ofHex, ofText, toArray, toText} from './bytes.js';
import {Diff} from './diff.js';
import {Empty, Failure, Field, useLive} from './components.js';
import {link, replaceRoute} from './router.js';
import {size, t} from './i18n.js';

/** Longer values are truncated until the user expands them. */
const SHOWN_BYTES = 64 << 10;

/** Reads a key-value; null if the key does not exist. */
async function load(key, revision, signal) {
    const {kvs} = await read('kv/range', {key: btoa(key), revision: revision || '0'}, signal);
    return kvs ? {...kvs[0], value: atob(kvs[0].value ?? '')} : null;
}

function asJson(text) {
    try {
        const value = JSON.parse(text);
        return typeof value === 'object' && value ? JSON.stringify(value, null, 2) : null;
    } catch {
        return null;
    }
}

/** A hex dump with 16 bytes per line: offset, hex and characters. */
function dump(bytes) {
    return (bytes.match(/[^]{1,16}/g) ?? [])
        .map((line, at) => {
            const digits = hex(line).replace(/../g, '$& ').padEnd(48);
            return `${(16 * at).toString(16).padStart(6, '0')}  ${digits} ${line.replace(/[^ -~]/g, '·')}`;
        })
        .join('\n');
}

/** A value in the selected format. The default is the most structured one that fits. */
function Value({bytes, route}) {
    const [isWhole, showAll] = useState(false);
    const text = toText(bytes);
    const json = text === null ? null : asJson(text);
    const forms = {json, text, hex: ''};
    const titles = {json: 'JSON', text: t('Text'), hex: 'Hex'};
    const names = Object.keys(forms).filter(name => forms[name] !== null);
    const form = names.includes(route.as) ? route.as : names[0];
    const part = isWhole ? bytes : bytes.slice(0, SHOWN_BYTES);
    const shown = form === 'hex' ? dump(part) : forms[form].slice(0, isWhole ? undefined : SHOWN_BYTES);
    return html`
        <div class="bar" role="group" aria-label=${t('Value format')}>
            ${names.map(name => html`
                <button class="quiet" aria-pressed=${name === form}
                    onClick=${() => replaceRoute('keys', {...route, as: name})}>${titles[name]}</button>`)}
            <span class="space"></span>
            <small>${size(bytes.length)}</small>
            <${Copy} text=${form === 'hex' ? hex(bytes) : forms[form]} />
            <button class="quiet" onClick=${() => download('value', [toArray(bytes)])}>${t('Download')}</button>
        </div>
        <pre tabindex="0">${shown || t('(empty)')}</pre>
        ${!isWhole && bytes.length > SHOWN_BYTES && html`
            <p><small>${t('Showing the first {0}.', size(SHOWN_BYTES))}</small> ${' '}
                <button class="quiet" onClick=${() => showAll(true)}>${t('Show all')}</button></p>`}`;
}

/**
 * A transaction that puts the value if the key's mod revision is unchanged (0 if it did not exist), and
 * otherwise returns the current key-value.
 */
function conditionalPut(key, value, kv) {
    const seen = kv?.mod_revision ?? '0';
    const condition = seen === '0' ? '--if-absent' : `--if-revision ${seen}`;
    const lease = kv?.lease ? ` --lease ${BigInt(kv.lease).toString(16)}` : '';
    return {
        call: 'kv/txn',
        body: {
            compare: [{key: btoa(key), target: 'MOD', mod_revision: seen}],
            success: [{request_put: {key: btoa(key), value: btoa(value), lease: kv?.lease ?? '0'}}],
            failure: [{request_range: {key: btoa(key)}}],
        },
        balsa: `cas ${condition}${lease} ${quoted(key)} ${quoted(value)}`,
    };
}

/** The current key-value, after a `conditionalPut` has failed. */
function conflictingValue(response) {
    const found = response.responses?.[0]?.response_range?.kvs?.[0];
    return found ? {...found, value: atob(found.value ?? '')} : null;
}

/** Browsers alter some characters in a text area, so such values are edited as hex. */
function isEditableText(bytes) {
    return toText(bytes) !== null && !/[\0\r]/.test(bytes);
}

/** Edits the value of `kv`. A concurrent write is shown as a conflict, not overwritten. */
function Editor({of, kv, onSaved, onCancel, onCollect}) {
    const isText = isEditableText(kv.value);
    const [typed, type] = useState(isText ? toText(kv.value) : hex(kv.value).replace(/../g, '$& ').trim());
    const [base, setBase] = useState(kv);
    const [state, set] = useState({});
    const value = isText ? ofText(typed) : ofHex(typed);
    const request = value === null ? null : conditionalPut(of, value, base);
    const save = async event => {
        event.preventDefault();
        set({isBusy: true});
        try {
            const response = await change(request.call, request.body);
            if (response.succeeded) {
                onSaved();
            } else {
                set({conflict: {now: conflictingValue(response)}});
            }
        } catch (error) {
            set({error});
        }
    };
    if (state.conflict) {
        const {now} = state.conflict;
        return html`
            <p class="notice" role="alert">
                ${now ? t('Another client modified this key. Removed lines are theirs, added lines are yours:')
                    : t('Another client deleted this key.')}
            </p>
            ${now && html`<${Diff} before=${now.value} now=${value} />`}
            <div class="buttons">
                <button onClick=${() => { setBase(now ?? {}); set({}); }}>${t('Keep editing mine')}</button>
                <button onClick=${onSaved}>${t('Keep theirs')}</button>
            </div>`;
    }
    return html`
        <form onSubmit=${save}>
            <${Field} label=${isText ? t('Value') : t('Value (hex)')}>
                <textarea autofocus spellcheck="false" value=${typed}
                    onInput=${event => type(event.target.value)}></textarea>
            <//>
            <${Failure} error=${value === null ? new Error(t('Enter two hex digits per byte.')) : state.error} />
            <div class="buttons">
                <button class="main" disabled=${state.isBusy || value === null}>${t('Save')}</button>
                <button type="button" disabled=${value === null} onClick=${() => {
                    onCollect({key: of, kv: base, value});
                    onCancel();
                }}>${t('Add to transaction')}</button>
                <button type="button" onClick=${onCancel}>${t('Cancel')}</button>
            </div>
            ${request && html`<${Commands} ...${request} />`}
        </form>`;
}

/** A key with its metadata and value. */
export function Entry({of, route, onChange, onCollect}) {
    const [edited, edit] = useState(null);
    const [isDeleting, setDeleting] = useState(false);
    const last = useRef(null);
    const {value: kv, error, reload} = useLive(async signal => {
        const {kvs} = await read('kv/range', {key: btoa(of), keys_only: true, revision: route.at || '0'}, signal);
        if (!last.current || last.current.mod_revision !== kvs?.[0].mod_revision) {
            last.current = await load(of, route.at, signal);
        }
        return last.current;
    }, [of], route.at ? 0 : 2000);
    const done = () => {
        edit(null);
        reload();
        onChange();
    };
    if (edited) {
        // The editor stays open even if the key changes or is deleted.
        return html`
            <section class="entry" aria-label=${t('Key')}>
                <h2><${Bytes} of=${of} max=${1000} /></h2>
                <${Editor} of=${of} kv=${edited} onSaved=${done} onCancel=${() => edit(null)} onCollect=${onCollect} />
            </section>`;
    }
    return html`
        <section class="entry" aria-label=${t('Key')}>
            <h2><${Bytes} of=${of} max=${1000} /></h2>
            <${Failure} error=${error} />
            ${kv === null && html`<${Empty}>${t('This key does not exist. Its history may show earlier values.')}<//>`}
            ${kv && html`<${About} kv=${kv} />`}
            ${kv && html`<${Value} bytes=${kv.value} route=${route} />`}
            ${kv !== undefined && html`
                <div class="buttons">
                    ${kv && connection.changes && !route.at && html`
                        <button onClick=${() => edit(kv)}>${t('Edit')}</button>
                        <button onClick=${() => setDeleting(true)}>${t('Delete')}</button>`}
                    <a class="button" href=${link('history', {key: of})}>${t('History')}</a>
                    <a class="button" href=${link('watch', {in: of})}>${t('Watch')}</a>
                </div>
                <${Commands} balsa=${`get ${quoted(of)}`} call="kv/range" body=${{key: btoa(of)}} />`}
            ${isDeleting && kv
                && html`<${DeleteKey} of=${of} kv=${kv} onClose=${() => setDeleting(false)} onDone=${done} />`}
        </section>`;
}

function About({kv}) {
    const facts = {
        [t('Version')]: kv.version,
        [t('Create revision')]: kv.create_revision,
        [t('Mod revision')]: kv.mod_revision,
        [t('Lease')]: kv.lease && html`
            <a href=${link('leases', {id: kv.lease})}>${BigInt(kv.lease).toString(16)}</a>`,
    };
    return html`
        <dl class="facts">
            ${Object.entries(facts).filter(([, value]) => value).map(([name, value]) => html`
                <div><dt>${name}</dt><dd>${value}</dd></div>`)}
        </dl>`;
}

function DeleteKey({of, kv, onClose, onDone}) {
    const request = {
        call: 'kv/txn',
        body: {
            compare: [{key: btoa(of), target: 'MOD', mod_revision: kv.mod_revision}],
            success: [{request_delete_range: {key: btoa(of)}}],
        },
        balsa: `cas --if-revision ${kv.mod_revision} --delete ${quoted(of)}`,
    };
    const execute = async () => {
        const {succeeded} = await change(request.call, request.body);
        if (!succeeded) {
            throw new Error(t('This key was modified concurrently. Review it and try again.'));
        }
    };
    return html`
        <${Change} title=${t('Delete this key?')} verb=${t('Delete')} isDangerous
            request=${request} execute=${execute} onClose=${onClose} onDone=${onDone}>
            <p><${Bytes} of=${of} max=${1000} /></p>
        <//>`;
}

/** Creates a key, and never overwrites one. */
export function NewKey({prefix, onClose, onDone}) {
    const [name, setName] = useState(toText(prefix) ?? '');
    const [value, setValue] = useState('');
    const key = ofText(name);
    const request = conditionalPut(key, ofText(value), null);
    const execute = async () => {
        const {succeeded} = await change(request.call, request.body);
        if (!succeeded) {
            throw new Error(t('This key already exists. Open it to edit it.'));
        }
        return key;
    };
    return html`
        <${Change} title=${t('New key')} verb=${t('Create')} isReady=${Boolean(key)}
            request=${request} execute=${execute} onClose=${onClose} onDone=${onDone}>
            <${Field} label=${t('Key')}>
                <input autofocus spellcheck="false" value=${name} onInput=${event => setName(event.target.value)} />
            <//>
            <${Field} label=${t('Value')}>
                <textarea spellcheck="false" value=${value} onInput=${event => setValue(event.target.value)}></textarea>
            <//>
        <//>`;
}
