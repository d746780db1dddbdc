/** Edits and creates keys, without overwriting concurrent writes and without losing what was typed. */
import {html, useState} from './preact.js';
import {Change, Commands, quoted} from './actions.js';
import {change} from './api.js';
import {hex, ofHex, ofText, shown, toText} from './bytes.js';
import {TextEditor, useValidation} from './code.js';
import {Failure, Field, Notice, Segments} from './components.js';
import {Diff, merge} from './diff.js';
import {formatOf} from './formats.js';
import {decoded} from './prefixes.js';
import {t} from './i18n.js';

/**
 * The edits in progress, by key. They outlive the view. Each has the key-value that it is `base`d on, and the
 * `text` that was typed.
 */
const drafts = new Map();

/** What was typed into the dialog for a new key, until it is created. */
let newKeyDraft = null;

addEventListener('beforeunload', event => (unsavedKeys().length || newKeyDraft?.text) && event.preventDefault());

function valueOf({isHex, text}) {
    return isHex ? ofHex(text) : ofText(text);
}

export function unsavedKeys() {
    return [...drafts].filter(([, draft]) => valueOf(draft) !== draft.base.value).map(([key]) => key);
}

export function isEditing(key) {
    return drafts.has(key);
}

/** Browsers drop NUL from text, so such values are edited as hex. */
function isEditableText(bytes) {
    return toText(bytes) !== null && !bytes.includes('\0');
}

export function startEditing(kv) {
    const isHex = !isEditableText(kv.value);
    const text = isHex ? hex(kv.value).replace(/../g, '$& ').trim() : toText(kv.value);
    drafts.set(kv.key, {base: kv, isHex, text, format: isHex ? 'text' : formatOf(kv.key, text)});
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
        balsa: `put ${condition}${lease} ${quoted(key)} ${quoted(value)}`,
    };
}

/** Lets the user choose a side for each conflict among the `parts` of a merge. */
function Conflicts({parts, onResolved, onKeepTheirs}) {
    const [choices, choose] = useState({});
    const sides = {mine: t('Use mine'), theirs: t('Use theirs')};
    const resolved = parts.map((part, at) => (typeof part === 'string' ? part : part[choices[at]]));
    return html`
        <${Notice} level="bad">
            ${t('Another client modified this key. Choose a version where you both changed the same text. Removed lines are theirs, added lines are yours.')}
        <//>
        ${parts.map((part, at) => typeof part !== 'string' && html`
            <div class="conflict">
                <${Diff} before=${ofText(part.theirs)} now=${ofText(part.mine)} />
                <${Segments} label=${t('Version')} value=${choices[at]} options=${sides}
                    onChange=${side => choose({...choices, [at]: side})} />
            </div>`)}
        <div class="buttons">
            <button class="main" disabled=${resolved.includes(undefined)} onClick=${() => onResolved(resolved.join(''))}>
                ${t('Review the result')}</button>
            <button class="danger" onClick=${onKeepTheirs}>${t('Discard my changes')}</button>
        </div>`;
}

/** What to do with a draft after its key has changed to `now`, which is null if it was deleted. */
function rebased(draft, now) {
    if (!now) {
        const lease = draft.base.lease ? ` ${t('This key had a lease. It is restored without one, and will not expire.')}` : '';
        return {base: {value: null}, notice: t('Another client deleted this key. Saving creates it again.') + lease};
    }
    if (draft.isHex || !isEditableText(now.value)) {
        return {base: now, notice: t('Another client modified this key. Binary values cannot be merged, so saving replaces theirs.')};
    }
    const parts = merge(toText(draft.base.value ?? ''), draft.text, toText(now.value));
    const notice = t('Another client modified this key. Its changes were merged with yours. Review the result, then save.');
    return parts.every(part => typeof part === 'string')
        ? {base: now, notice, text: parts.join('')}
        : {base: now, notice, conflicts: parts};
}

/** Edits a key for which `startEditing` was called. `onEnd` is called when the draft is gone. */
export function Editor({of, onEnd, onCollect}) {
    const [draft, setDraft] = useState(drafts.get(of));
    const [state, set] = useState({});
    const edit = changes => setDraft(drafts.set(of, {...drafts.get(of), ...changes}).get(of));
    const end = () => {
        drafts.delete(of);
        onEnd();
    };
    const {base, text, format, isHex, notice, conflicts} = draft;
    const validation = useValidation(format, text);
    const value = valueOf(draft);
    const request = value !== null && conditionalPut(of, value, base);
    const save = async event => {
        event.preventDefault();
        set({isBusy: true});
        try {
            const {succeeded, responses} = await change(request.call, request.body);
            if (succeeded) {
                end();
            } else {
                edit(rebased(drafts.get(of), responses[0].response_range.kvs?.map(decoded)[0] ?? null));
                set({});
            }
        } catch (error) {
            set({error});
        }
    };
    if (conflicts) {
        return html`<${Conflicts} parts=${conflicts} onKeepTheirs=${end}
            onResolved=${merged => edit({text: merged, conflicts: null})} />`;
    }
    return html`
        <form onSubmit=${save}>
            ${notice && html`<${Notice}>${notice}<//>${value !== null && html`<${Diff} before=${base.value ?? ''} now=${value} />`}`}
            <${TextEditor} key=${base.mod_revision ?? '0'} label=${isHex ? t('Value (hex)') : t('Value')} takesFocus
                text=${text} onInput=${typed => edit({text: typed})} validation=${validation}
                format=${format} onFormat=${!isHex && (chosen => edit({format: chosen}))} />
            <${Failure} error=${value === null ? new Error(t('Enter two hex digits per byte.')) : state.error} />
            <div class="buttons">
                <button class="main" disabled=${state.isBusy || value === null}>
                    ${validation?.problem ? t('Save anyway') : t('Save')}</button>
                <button type="button" disabled=${value === null} onClick=${() => {
                    onCollect({key: of, kv: base, value});
                    end();
                }}>${t('Add to transaction')}</button>
                <button type="button" onClick=${value === base.value ? end : () => set({isDiscarding: true})}>
                    ${t('Cancel')}</button>
            </div>
            ${request && html`<${Commands} ...${request} />`}
        </form>
        ${state.isDiscarding && html`
            <${Change} title=${t('Discard your changes to {0}?', shown(of))} verb=${t('Discard')} isDangerous
                execute=${() => {}} onClose=${() => set({})} onDone=${end}>
                ${value !== null && html`<${Diff} before=${base.value ?? ''} now=${value} />`}
            <//>`}`;
}

/** Creates a key, and never overwrites one. */
export function NewKey({prefix, onClose, onDone}) {
    const [draft, setDraft] = useState(() => (newKeyDraft?.text ? newKeyDraft : {name: toText(prefix) ?? '', text: ''}));
    const edit = changes => setDraft(old => (newKeyDraft = {...old, ...changes}));
    const {name, text, format = formatOf(name, text)} = draft;
    const validation = useValidation(format, text);
    const key = ofText(name);
    const request = conditionalPut(key, ofText(text), null);
    const execute = async () => {
        const {succeeded} = await change(request.call, request.body);
        if (!succeeded) {
            throw new Error(t('This key already exists. Open it to edit it.'));
        }
        newKeyDraft = null;
        return key;
    };
    return html`
        <${Change} title=${t('New key')} verb=${validation?.problem ? t('Create anyway') : t('Create')} isReady=${Boolean(key)}
            request=${request} execute=${execute} onClose=${onClose} onDone=${onDone}>
            <${Field} label=${t('Key')}>
                <input autofocus spellcheck="false" value=${name} onInput=${event => edit({name: event.target.value})} />
            <//>
            <${TextEditor} label=${t('Value')} text=${text} onInput=${typed => edit({text: typed})} validation=${validation}
                format=${format} onFormat=${chosen => edit({format: chosen})} />
        <//>`;
}
