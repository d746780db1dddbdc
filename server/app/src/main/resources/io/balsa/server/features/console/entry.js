/** Shows one key-value. */
import {html, useReducer, useRef, useState} from './preact.js';
import {Change, Commands, Copy, download, quoted} from './actions.js';
import {change, readRange} from './api.js';
import {Bytes, hex, shown, toArray, toText} from './bytes.js';
import {Code} from './code.js';
import {Card, Empty, Failure, Segments, useLive} from './components.js';
import {Editor, isEditing, startEditing} from './editor.js';
import {FORMATS, formatOf, indentJson, kubernetesObject} from './formats.js';
import {leaseName} from './leases.js';
import {mayWrite} from './permissions.js';
import {decoded} from './prefixes.js';
import {RestoreDeleted} from './restore.js';
import {link, replaceRoute} from './router.js';
import {size, t} from './i18n.js';

/** Longer values are truncated until the user expands them. */
const SHOWN_BYTES = 64 << 10;

/** A hex dump with 16 bytes per line: offset, hex and characters. */
function dump(bytes) {
    return (bytes.match(/[^]{1,16}/g) ?? [])
        .map((line, at) => {
            const digits = hex(line).replace(/../g, '$& ').padEnd(48);
            return `${(16 * at).toString(16).padStart(6, '0')}  ${digits} ${line.replace(/[^ -~]/g, '·')}`;
        })
        .join('\n');
}

function Kubernetes({object: {labels, ...object}}) {
    return html`
        <dl class="properties">
            ${Object.entries(object).map(([name, value]) => value && html`<dt>${name}</dt><dd>${value}</dd>`)}
            ${labels.length > 0 && html`<dt>labels</dt><dd>${labels.map(label => html`<span class="tag">${label}</span>`)}</dd>`}
        </dl>`;
}

/** A value in the selected format. The default is the most structured one that fits. Copying takes it as stored. */
function Value({kv: {key, value: bytes}, route}) {
    const [isWhole, showAll] = useState(false);
    const text = toText(bytes);
    const object = kubernetesObject(bytes);
    const format = text === null ? 'text' : formatOf(key, text);
    const forms = {
        ...(object && {kubernetes: 'Kubernetes'}),
        ...(format in FORMATS && {[format]: FORMATS[format]}),
        ...(text !== null && {text: t('Text')}),
        hex: 'Hex',
    };
    const form = Object.hasOwn(forms, route.as) ? route.as : Object.keys(forms)[0];
    const whole = form === 'json' ? indentJson(text) : form === 'hex' || text === null ? bytes : text;
    const part = isWhole ? whole : whole.slice(0, SHOWN_BYTES);
    return html`
        <div class="bar">
            <${Segments} label=${t('Value format')} value=${form} options=${forms}
                onChange=${chosen => replaceRoute('keys', {...route, as: chosen})} />
            <span class="space"></span>
            <${Copy} text=${form === 'hex' || text === null ? hex(bytes) : text} />
            <button class="quiet" onClick=${() => download('value', [toArray(bytes)])}>${t('Download')}</button>
        </div>
        ${form === 'kubernetes'
            ? html`<${Kubernetes} object=${object} />`
            : html`
                <${Code} text=${form === 'hex' ? dump(part) : part} format=${form} />
                ${part.length < whole.length && html`
                    <p><small>${t('Showing the first {0}.', size(SHOWN_BYTES))}</small> ${' '}
                        <button class="quiet" onClick=${() => showAll(true)}>${t('Show all')}</button></p>`}`}`;
}

/** Polls a key-value, which is null if the key does not exist. Reads the value only when it has changed. */
function useKeyValue(key, revision) {
    const last = useRef(null);
    return useLive(async signal => {
        const range = {key: btoa(key), revision: revision || '0'};
        const {kvs} = await readRange({...range, keys_only: true}, signal);
        if (last.current?.mod_revision !== kvs?.[0].mod_revision) {
            last.current = (await readRange(range, signal)).kvs?.map(decoded)[0] ?? null;
        }
        return last.current;
    }, [key], revision ? 0 : 2000);
}

/** A key with its metadata and value. */
export function Entry({of, route, onChange, onCollect}) {
    const [, redraw] = useReducer(count => count + 1, 0);
    // The version that the user saw, which a later poll must not replace.
    const [deleting, setDeleting] = useState(null);
    const {value: kv, error, reload} = useKeyValue(of, route.at);
    const done = () => {
        reload();
        onChange();
    };
    const title = html`<${Bytes} of=${of} max=${1000} />`;
    if (isEditing(of) && !route.at) {
        // The editor stays open even if the key changes or is deleted.
        return html`
            <${Card} kind="entry padded" title=${title}><${Editor} of=${of} onEnd=${done} onCollect=${onCollect} /><//>`;
    }
    const isWritable = mayWrite(of) && !route.at;
    const actions = html`
        ${kv && isWritable && html`<button class="main" onClick=${() => redraw(startEditing(kv))}>${t('Edit')}</button>`}
        <a class="button" href=${link('history', {key: of})}>${t('History')}</a>
        <a class="button" href=${link('watch', {key: of})}>${t('Watch')}</a>
        ${kv && isWritable && html`<button class="danger" onClick=${() => setDeleting(kv)}>${t('Delete')}</button>`}`;
    return html`
        <${Card} kind="entry padded" title=${title} aside=${actions}>
            <${Failure} error=${error} />
            ${kv === null && html`
                <${Empty} icon="file">
                    <p>${t('This key does not exist. Its history may show earlier values.')}</p>
                    ${isWritable && html`<${RestoreDeleted} range=${{key: btoa(of)}} onDone=${done} />`}
                <//>`}
            ${kv && html`
                <${About} kv=${kv} />
                <${Value} kv=${kv} route=${route} />
                <${Commands} balsa=${`get ${quoted(of)}`} call="kv/range" body=${{key: btoa(of)}} />`}
            ${deleting
                && html`<${DeleteKey} of=${of} kv=${deleting} onClose=${() => setDeleting(null)} onDone=${done} />`}
        <//>`;
}

function About({kv}) {
    const facts = {
        [t('Size')]: size(kv.value.length),
        [t('Version')]: kv.version,
        [t('Create revision')]: kv.create_revision,
        [t('Mod revision')]: kv.mod_revision,
        [t('Lease')]: kv.lease && html`<a href=${link('leases', {id: kv.lease})}>${leaseName(kv.lease)}</a>`,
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
        balsa: `del --if-revision ${kv.mod_revision} ${quoted(of)}`,
    };
    const execute = async () => {
        const {succeeded} = await change(request.call, request.body);
        if (!succeeded) {
            throw new Error(t('This key was modified concurrently. Review it and try again.'));
        }
    };
    return html`
        <${Change} title=${t('Delete the key {0}?', shown(of))} verb=${t('Delete')} isDangerous
            request=${request} execute=${execute} onClose=${onClose} onDone=${onDone}>
            <p>${t('It can be restored until the history is compacted.')}</p>
        <//>`;
}
