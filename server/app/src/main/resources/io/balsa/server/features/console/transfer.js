/** Exports and imports keys, in the format of `balsa export`. */
import {html, useState} from './preact.js';
import {Change, download} from './actions.js';
import {change, connection, readRange} from './api.js';
import {Bytes, after, ofText, toText} from './bytes.js';
import {Failure, Field, useLive} from './components.js';
import {parseJson} from './formats.js';
import {OPERATIONS_MAX, decoded, keysFrom, readKeys} from './prefixes.js';
import {count, many, t} from './i18n.js';

const KEYS_PER_REQUEST = 200;
const KEYS_SHOWN = 5;

/** Well below the size of the largest request that members accept. */
const TRANSACTION_BYTES_MAX = 512 << 10;

/**
 * Puts each `value` if its `key` still has the mod `revision`, which is 0 if it must not exist. That takes
 * several transactions if there are many, so an error says how many keys were written.
 */
export async function putAll(puts) {
    for (let done = 0; done < puts.length;) {
        let bytes = 0;
        const some = puts.slice(done, done + OPERATIONS_MAX)
            .filter(({key, value}, at) => (bytes += 2 * key.length + value.length) <= TRANSACTION_BYTES_MAX || at === 0);
        try {
            const {succeeded} = await change('kv/txn', {
                compare: some.map(({key, revision = '0'}) => ({key: btoa(key), target: 'MOD', mod_revision: revision})),
                success: some.map(({key, value, lease = '0'}) => ({request_put: {key: btoa(key), value: btoa(value), lease}})),
            });
            if (!succeeded) {
                throw new Error(t('A key was modified concurrently. Review it and try again.'));
            }
        } catch (error) {
            throw done ? new Error(`${t('{0} of {1} keys were written.', count(done), count(puts.length))} ${error.message}`) : error;
        }
        done += some.length;
    }
}

/** The first of some keys. */
export function KeyList({of}) {
    return of.length > 0 && html`
        <div class="object">
            ${of.slice(0, KEYS_SHOWN).map(({key}) => html`<div><${Bytes} of=${key} /></div>`)}
            ${of.length > KEYS_SHOWN && html`<small>${t('and {0} more', count(of.length - KEYS_SHOWN))}</small>`}
        </div>`;
}

/** A field of a line of `balsa export`: text, or else Base64. */
function toField(name, bytes) {
    const text = toText(bytes);
    return text === null ? {[`${name}_base64`]: btoa(bytes)} : {[name]: text};
}

function ofField(name, line) {
    return typeof line[name] === 'string' ? ofText(line[name]) : atob(line[`${name}_base64`]);
}

/** Without its lease, a lock or a registration would never expire. */
function Skipped({leased}) {
    return leased > 0 && html`<small role="status">${t('Skipped keys with a lease: {0}.', count(leased))}</small>`;
}

/** Downloads the keys with a prefix, all as of one revision. Returns how many were skipped for their lease. */
async function exportKeys(prefix, revision) {
    const lines = [];
    let leased = 0;
    for (let start = prefix, at = revision; start !== null;) {
        const {header, kvs = [], more} = await readRange({...keysFrom(start, after(prefix), at), limit: KEYS_PER_REQUEST});
        at ||= header.revision;
        for (const {key, value, lease} of kvs.map(decoded)) {
            if (lease) {
                leased++;
            } else {
                lines.push(`${JSON.stringify({...toField('key', key), ...toField('value', value)})}\n`);
            }
        }
        start = more ? `${atob(kvs.at(-1).key)}\0` : null;
    }
    const name = `${connection.cluster} ${prefix}`.match(/[\w.]+/g)?.join('-') ?? 'keys';
    download(`${name}.jsonl`, lines);
    return leased;
}

export function Export({prefix, revision}) {
    const [state, set] = useState({});
    const run = () => {
        set({isBusy: true});
        exportKeys(prefix, revision).then(leased => set({leased}), error => set({error}));
    };
    return html`
        <${Failure} error=${state.error} /><${Skipped} leased=${state.leased} />
        <button disabled=${state.isBusy} onClick=${run}>${t('Export')}</button>`;
}

/** The key-values in a file of `consul kv export`, of `etcdctl get -w json` or of `balsa export`. */
function keyValuesOf(text) {
    const file = parseJson(text);
    if (Array.isArray(file)) {
        return file.map(({key, value}) => ({key: ofField('key', {key}), value: atob(value ?? '')}));
    }
    if (file?.header) {
        return (file.kvs ?? []).map(decoded);
    }
    return text.split('\n').filter(line => line.trim()).map(line => JSON.parse(line))
        .map(line => ({key: ofField('key', line), value: ofField('value', line)}));
}

function parse(text) {
    try {
        const kvs = keyValuesOf(text);
        if (kvs.every(({key}) => key)) {
            return kvs;
        }
    } catch {
        // Reported below.
    }
    throw new Error(t('This file is not an export of Balsa, of etcdctl or of Consul.'));
}

/** Compares a file with the store. */
async function plan(file, signal) {
    const kvs = parse(await file.text());
    const values = new Map(kvs.filter(({lease}) => !lease).map(({key, value}) => [key, value]));
    const existing = await readKeys([...values.keys()], signal);
    const puts = [...values].map(([key, value]) => ({key, value, old: existing.get(key)}));
    return {
        created: puts.filter(({old}) => !old),
        changed: puts.filter(({old, value}) => old && old.value !== value)
            .map(({key, value, old}) => ({key, value, revision: old.mod_revision, lease: old.lease})),
        total: puts.length,
        leased: kvs.filter(({lease}) => lease).length,
    };
}

export function Import({onClose, onDone}) {
    const [file, setFile] = useState(null);
    const [overwrites, setOverwrites] = useState(false);
    const {value, error, reload} = useLive(async signal => file && {file, ...await plan(file, signal)}, [file]);
    const {created = [], changed = [], total, leased} = value?.file === file ? value : {};
    const puts = overwrites ? [...created, ...changed] : created;
    return html`
        <${Change} title=${t('Import keys into the cluster {0}', connection.cluster)} isReady=${puts.length > 0}
            verb=${many(puts.length, 'Write {0} key', 'Write {0} keys')} isDangerous=${overwrites && changed.length > 0}
            execute=${() => putAll(puts).finally(reload)} onClose=${onClose} onDone=${onDone}>
            <${Field} label=${t('File')} hint=${t('An export of this console, of balsa export, of etcdctl get -w json, or of consul kv export.')}>
                <input type="file" accept=".json,.jsonl" onChange=${event => setFile(event.target.files[0] ?? null)} />
            <//>
            <${Failure} error=${error} />
            ${total !== undefined && html`
                <p>${t('New: {0}. Different: {1}. Identical: {2}.',
                    ...[created.length, changed.length, total - created.length - changed.length].map(count))}
                    ${' '}<${Skipped} leased=${leased} /></p>
                <${KeyList} of=${puts} />`}
            ${changed.length > 0 && html`
                <label><input type="checkbox" checked=${overwrites} onChange=${() => setOverwrites(!overwrites)} />
                    ${t('Overwrite keys that have a different value')}</label>`}
        <//>`;
}
