/** One key with its value: shows it, and edits it without overwriting what somebody else wrote. */
import {html, useRef, useState} from './preact.js';
import {Change, Commands, Copy, download, quoted} from './actions.js';
import {change, connection, read} from './api.js';
import {Bytes, hex, ofHex, ofText, toArray, toText} from './bytes.js';
import {Difference} from './difference.js';
import {Empty, Failure, Field, useLive} from './parts.js';
import {link, refine} from './place.js';
import {size, t} from './words.js';

/** Longer values are shown in part, until somebody asks for all. */
const SHOWN_BYTES = 64 << 10;

/** The pair of a key, or null. */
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

/** 16 bytes a line: where they are, in digits, and as characters. */
function dump(bytes) {
    return (bytes.match(/[^]{1,16}/g) ?? [])
        .map((line, at) => {
            const digits = hex(line).replace(/../g, '$& ').padEnd(48);
            return `${(16 * at).toString(16).padStart(6, '0')}  ${digits} ${line.replace(/[^ -~]/g, '·')}`;
        })
        .join('\n');
}

/** A value in the form that the reader chooses. At first that is the one that says most. */
function Value({bytes, place}) {
    const [isWhole, showAll] = useState(false);
    const text = toText(bytes);
    const json = text === null ? null : asJson(text);
    const forms = {json, text, hex: ''};
    const titles = {json: 'JSON', text: t('Text'), hex: 'Hex'};
    const names = Object.keys(forms).filter(name => forms[name] !== null);
    const form = names.includes(place.as) ? place.as : names[0];
    const part = isWhole ? bytes : bytes.slice(0, SHOWN_BYTES);
    const shown = form === 'hex' ? dump(part) : forms[form].slice(0, isWhole ? undefined : SHOWN_BYTES);
    return html`
        <div class="bar" role="group" aria-label=${t('Form of the value')}>
            ${names.map(name => html`
                <button class="quiet" aria-pressed=${name === form}
                    onClick=${() => refine('keys', {...place, as: name})}>${titles[name]}</button>`)}
            <span class="space"></span>
            <small>${size(bytes.length)}</small>
            <${Copy} text=${form === 'hex' ? hex(bytes) : forms[form]} />
            <button class="quiet" onClick=${() => download('value', [toArray(bytes)])}>${t('Download')}</button>
        </div>
        <pre tabindex="0">${shown || t('(empty)')}</pre>
        ${!isWhole && bytes.length > SHOWN_BYTES && html`
            <p><small>${t('The first {0}.', size(SHOWN_BYTES))}</small> ${' '}
                <button class="quiet" onClick=${() => showAll(true)}>${t('Show all')}</button></p>`}`;
}

/**
 * The request to write a value, if the key still has the revision that the reader has seen; 0 if
 * there was no key. Otherwise it answers with what is there now.
 */
function writing(key, value, pair) {
    const seen = pair?.mod_revision ?? '0';
    const condition = seen === '0' ? '--if-absent' : `--if-revision ${seen}`;
    const lease = pair?.lease ? ` --lease ${BigInt(pair.lease).toString(16)}` : '';
    return {
        call: 'kv/txn',
        body: {
            compare: [{key: btoa(key), target: 'MOD', mod_revision: seen}],
            success: [{request_put: {key: btoa(key), value: btoa(value), lease: pair?.lease ?? '0'}}],
            failure: [{request_range: {key: btoa(key)}}],
        },
        balsa: `cas ${condition}${lease} ${quoted(key)} ${quoted(value)}`,
    };
}

/** What is there after all, when the condition of `writing` was not met. */
function theirs(answer) {
    const found = answer.responses?.[0]?.response_range?.kvs?.[0];
    return found ? {...found, value: atob(found.value ?? '')} : null;
}

/** A browser turns some characters of a text into others, so such values are edited as digits. */
function isEditableText(bytes) {
    return toText(bytes) !== null && !/[\0\r]/.test(bytes);
}

/** Edits the value of `pair`. What somebody else writes meanwhile is shown, and not lost. */
function Editor({of, pair, onSaved, onCancel, onCollect}) {
    const isText = isEditableText(pair.value);
    const [typed, type] = useState(isText ? toText(pair.value) : hex(pair.value).replace(/../g, '$& ').trim());
    const [base, setBase] = useState(pair);
    const [state, set] = useState({});
    const value = isText ? ofText(typed) : ofHex(typed);
    const request = value === null ? null : writing(of, value, base);
    const save = async event => {
        event.preventDefault();
        set({isBusy: true});
        try {
            const answer = await change(request.call, request.body);
            if (answer.succeeded) {
                onSaved();
            } else {
                set({conflict: {now: theirs(answer)}});
            }
        } catch (error) {
            set({error});
        }
    };
    if (state.conflict) {
        const {now} = state.conflict;
        return html`
            <p class="notice" role="alert">
                ${now ? t('Somebody else has changed this key. Removed lines are theirs, added ones are yours:')
                    : t('Somebody else has deleted this key.')}
            </p>
            ${now && html`<${Difference} before=${now.value} now=${value} />`}
            <div class="buttons">
                <button onClick=${() => { setBase(now ?? {}); set({}); }}>${t('Go on editing mine')}</button>
                <button onClick=${onSaved}>${t('Keep theirs')}</button>
            </div>`;
    }
    return html`
        <form onSubmit=${save}>
            <${Field} label=${isText ? t('Value') : t('Value in hexadecimal digits')}>
                <textarea autofocus spellcheck="false" value=${typed}
                    onInput=${event => type(event.target.value)}></textarea>
            <//>
            <${Failure} error=${value === null ? new Error(t('Two digits from 0 to f for each byte.')) : state.error} />
            <div class="buttons">
                <button class="main" disabled=${state.isBusy || value === null}>${t('Save')}</button>
                <button type="button" disabled=${value === null} onClick=${() => {
                    onCollect({key: of, pair: base, value});
                    onCancel();
                }}>${t('Save later, with others')}</button>
                <button type="button" onClick=${onCancel}>${t('Cancel')}</button>
            </div>
            ${request && html`<${Commands} ...${request} />`}
        </form>`;
}

/** A key with everything that is known of it. */
export function Entry({of, place, onChange, onCollect}) {
    const [edited, edit] = useState(null);
    const [isDeleting, setDeleting] = useState(false);
    const last = useRef(null);
    const {value: pair, error, again} = useLive(async signal => {
        const {kvs} = await read('kv/range', {key: btoa(of), keys_only: true, revision: place.at || '0'}, signal);
        if (!last.current || last.current.mod_revision !== kvs?.[0].mod_revision) {
            last.current = await load(of, place.at, signal);
        }
        return last.current;
    }, [of], place.at ? 0 : 2000);
    const done = () => {
        edit(null);
        again();
        onChange();
    };
    if (edited) {
        // It stays, whatever happens to the key meanwhile.
        return html`
            <section class="entry" aria-label=${t('Key')}>
                <h2><${Bytes} of=${of} max=${1000} /></h2>
                <${Editor} of=${of} pair=${edited} onSaved=${done} onCancel=${() => edit(null)} onCollect=${onCollect} />
            </section>`;
    }
    return html`
        <section class="entry" aria-label=${t('Key')}>
            <h2><${Bytes} of=${of} max=${1000} /></h2>
            <${Failure} error=${error} />
            ${pair === null && html`<${Empty}>${t('This key does not exist. Its history may show what it was.')}<//>`}
            ${pair && html`<${About} pair=${pair} />`}
            ${pair && html`<${Value} bytes=${pair.value} place=${place} />`}
            ${pair !== undefined && html`
                <div class="buttons">
                    ${pair && connection.changes && !place.at && html`
                        <button onClick=${() => edit(pair)}>${t('Edit')}</button>
                        <button onClick=${() => setDeleting(true)}>${t('Delete')}</button>`}
                    <a class="button" href=${link('history', {key: of})}>${t('History')}</a>
                    <a class="button" href=${link('watch', {in: of})}>${t('Watch')}</a>
                </div>
                <${Commands} balsa=${`get ${quoted(of)}`} call="kv/range" body=${{key: btoa(of)}} />`}
            ${isDeleting && pair
                && html`<${DeleteKey} of=${of} pair=${pair} onClose=${() => setDeleting(false)} onDone=${done} />`}
        </section>`;
}

function About({pair}) {
    const facts = {
        [t('Version')]: pair.version,
        [t('Created in revision')]: pair.create_revision,
        [t('Changed in revision')]: pair.mod_revision,
        [t('Lease')]: pair.lease && html`
            <a href=${link('leases', {id: pair.lease})}>${BigInt(pair.lease).toString(16)}</a>`,
    };
    return html`
        <dl class="facts">
            ${Object.entries(facts).filter(([, value]) => value).map(([name, value]) => html`
                <div><dt>${name}</dt><dd>${value}</dd></div>`)}
        </dl>`;
}

function DeleteKey({of, pair, onClose, onDone}) {
    const request = {
        call: 'kv/txn',
        body: {
            compare: [{key: btoa(of), target: 'MOD', mod_revision: pair.mod_revision}],
            success: [{request_delete_range: {key: btoa(of)}}],
        },
        balsa: `cas --if-revision ${pair.mod_revision} --delete ${quoted(of)}`,
    };
    const carryOut = async () => {
        const {succeeded} = await change(request.call, request.body);
        if (!succeeded) {
            throw new Error(t('Somebody has changed this key meanwhile. Look at it again first.'));
        }
    };
    return html`
        <${Change} title=${t('Delete this key?')} verb=${t('Delete')} isDangerous
            request=${request} carryOut=${carryOut} onClose=${onClose} onDone=${onDone}>
            <p><${Bytes} of=${of} max=${1000} /></p>
        <//>`;
}

/** Creates a key, and never overwrites one. */
export function NewKey({folder, onClose, onDone}) {
    const [name, setName] = useState(toText(folder) ?? '');
    const [value, setValue] = useState('');
    const key = ofText(name);
    const request = writing(key, ofText(value), null);
    const carryOut = async () => {
        const {succeeded} = await change(request.call, request.body);
        if (!succeeded) {
            throw new Error(t('This key exists already. Open it to edit it.'));
        }
        return key;
    };
    return html`
        <${Change} title=${t('New key')} verb=${t('Create')} isReady=${Boolean(key)}
            request=${request} carryOut=${carryOut} onClose=${onClose} onDone=${onDone}>
            <${Field} label=${t('Key')}>
                <input autofocus spellcheck="false" value=${name} onInput=${event => setName(event.target.value)} />
            <//>
            <${Field} label=${t('Value')}>
                <textarea spellcheck="false" value=${value} onInput=${event => setValue(event.target.value)}></textarea>
            <//>
        <//>`;
}
