/** The key browser: the tree of keys, next to the selected key or prefix. */
import {html, useEffect, useState} from './preact.js';
import {Change, quoted} from './actions.js';
import {post} from './api.js';
import {Bytes, ofText, shown, startingWith, toText} from './bytes.js';
import {Card, Empty, Failure, Field, Notice, Title, useLive} from './components.js';
import {NewKey, unsavedKeys} from './editor.js';
import {Entry} from './entry.js';
import {Icon} from './icons.js';
import {mayReadPrefix, mayWritePrefix, mayWriteSomeKey, readablePrefixes} from './permissions.js';
import {ENTRIES_PER_PAGE, Path, ancestors, countKeys, search} from './prefixes.js';
import {RestoreDeleted} from './restore.js';
import {go, link} from './router.js';
import {PendingChanges, useTransaction} from './transaction.js';
import {Export, Import} from './transfer.js';
import {Leaf, Tree} from './tree.js';
import {count, many, size, t} from './i18n.js';

/** The prefix that a search covers: the selected one, or the first that the user may read. */
function scope({in: prefix = ''}) {
    return mayReadPrefix(prefix) ? prefix : readablePrefixes()[0];
}

/** Search results. The search pauses after each page, or on request. */
function SearchResults({route}) {
    const {find: text, values: inValues} = route;
    const prefix = scope(route);
    const [end] = useState(() => new AbortController());
    const [steps] = useState(() => search({prefix, text, inValues}, end.signal));
    const [state, set] = useState({entries: []});
    const [isRunning, run] = useState(true);
    useEffect(() => () => end.abort(), []);
    useEffect(() => {
        let isWanted = isRunning;
        const resume = async () => {
            const most = state.entries.length + ENTRIES_PER_PAGE;
            while (isWanted) {
                const {value} = await steps.next();
                set(value);
                if (value.isDone || value.entries.length >= most) {
                    run(false);
                    return;
                }
            }
        };
        resume().catch(error => end.signal.aborted || set(old => ({...old, error, isDone: true})));
        return () => {
            isWanted = false;
        };
    }, [isRunning]);
    const {entries, seen = 0, total = 0, isDone, error} = state;
    return html`
        <p class="more" role="status">
            ${many(entries.length, '{0} key found.', '{0} keys found.')} ${' '}
            ${!isDone && t('Scanned {0} of {1} keys.', count(seen), count(total))}
        </p>
        <${Failure} error=${error} />
        <ul>${entries.map(({key}) => html`<${Leaf} key=${key} name=${key} from=${prefix.length} route=${route} />`)}</ul>
        ${!isDone && html`
            <p class="more"><button onClick=${() => run(!isRunning)}>${isRunning ? t('Stop') : t('Resume')}</button></p>`}`;
}

/** Confirms the deletion of a prefix, and shows the number of keys affected. */
function DeletePrefix({prefix, onClose, onDone}) {
    const {value: keys, error} = useLive(signal => countKeys(prefix, signal), [prefix]);
    const [typed, type] = useState('');
    return html`
        <${Change} title=${t('Delete all keys in {0}?', shown(prefix))} verb=${t('Delete all')} isDangerous
            onClose=${onClose} onDone=${onDone}
            isReady=${keys !== undefined && typed === String(keys)}
            request=${{call: 'kv/deleterange', body: startingWith(prefix), balsa: `del --prefix ${quoted(prefix)}`}}>
            <${Failure} error=${error} />
            <p>${many(keys ?? 0, '{0} key has the prefix', '{0} keys have the prefix')} <${Bytes} of=${prefix} />. ${' '}
                ${t('They are deleted atomically, and can be restored until the history is compacted.')}</p>
            <${Field} label=${t('Type the number of keys to confirm')}>
                <input inputmode="numeric" autofocus value=${typed} onInput=${event => type(event.target.value)} />
            <//>
        <//>`;
}

function SearchBar({route}) {
    const {find = '', values, sep = '/'} = route;
    const prefix = scope(route);
    const onSubmit = event => {
        event.preventDefault();
        const fields = Object.fromEntries(new FormData(event.target));
        go('keys', {...route, key: '', find: ofText(fields.find), values: fields.values, sep: ofText(fields.sep)});
    };
    return html`
        <form class="search" role="search" onSubmit=${onSubmit}>
            <input type="search" name="find" aria-label=${t('Search')} defaultValue=${toText(find)}
                placeholder=${prefix ? t('Search in {0}', shown(prefix)) : t('Search keys')}
                onInput=${event => find && !event.target.value && go('keys', {...route, find: ''})} />
            <button>${t('Search')}</button>
            <label>
                <input type="checkbox" name="values" value="1" defaultChecked=${Boolean(values)} />
                ${t('include values')}
            </label>
            <label>${t('Separator')}<input class="short" name="sep" defaultValue=${toText(sep)} maxlength="8" /></label>
        </form>`;
}

/** The selected prefix, and what can be done with all its keys. */
function Directory({prefix, route, changed, onChange}) {
    const [isDeleting, setDeleting] = useState(false);
    const {value: usage, error} = useLive(
        async signal => (await post('storage/sizes', {prefixes: [btoa(prefix)]}, signal)).sizes[0], [changed], 5000);
    const isWritable = mayWritePrefix(prefix);
    const actions = html`
        <${Export} key=${prefix} prefix=${prefix} revision=${route.at} />
        <a class="button" href=${link('history', {in: prefix})}>${t('History')}</a>
        <a class="button" href=${link('watch', {in: prefix})}>${t('Watch')}</a>
        ${prefix && isWritable && !route.at && usage?.keys > 0 && html`
            <button class="danger" onClick=${() => setDeleting(true)}>${t('Delete prefix')}</button>`}`;
    return html`
        <${Card} kind="directory padded" title=${prefix ? html`<${Bytes} of=${prefix} />` : t('All keys')} aside=${actions}>
            <${Failure} error=${error} />
            ${usage?.keys > 0 && !route.at && html`
                <dl class="facts">
                    <div><dt>${t('Keys')}</dt><dd>${count(usage.keys)}</dd></div>
                    <div><dt>${t('Size')}</dt><dd>${size(usage.bytes)}</dd></div>
                </dl>`}
            ${usage?.keys === 0 && !route.at
                ? html`
                    <${Empty} icon="directory">
                        <p>${t('No keys with this prefix.')}</p>
                        ${isWritable && html`<${RestoreDeleted} range=${startingWith(prefix)} onDone=${onChange} />`}
                    <//>`
                : html`<${Empty} icon="keys">${t('Select a key to see its value.')}<//>`}
            ${isDeleting && html`<${DeletePrefix} prefix=${prefix} onClose=${() => setDeleting(false)} onDone=${onChange} />`}
        <//>`;
}

/** Links to the keys with unsaved edits, other than the selected one. */
function Unsaved({route}) {
    const keys = unsavedKeys().filter(key => key !== route.key);
    return keys.length > 0 && html`
        <${Notice}>${t('You have unsaved changes:')}
            ${keys.map(key => html` <a href=${link('keys', {key})}><${Bytes} of=${key} /></a>`)}<//>`;
}

export default function Keys({route}) {
    const {key, at, find, values, sep = '/'} = route;
    const prefix = key === undefined ? route.in ?? '' : ancestors(key, sep).at(-1) ?? '';
    const [dialog, open] = useState(null);
    const [changed, setChanged] = useState(0);
    const transaction = useTransaction();
    useEffect(() => scrollTo(0, 0), [key]); // On a phone, the selected key is above the tree.
    const close = () => open(null);
    const onChange = () => setChanged(old => old + 1);
    const actions = !at && mayWriteSomeKey() && html`
        <button onClick=${() => open('import')}>${t('Import')}</button>
        <button class="main" onClick=${() => open('new')}><${Icon} name="plus" />${t('New key')}</button>`;
    const isSearchable = !at && scope(route) !== undefined;
    return html`
        <${Title} title=${t('Keys')} actions=${actions} />
        ${at && html`
            <${Notice}>${t('Viewing the store at revision {0}.', at)} ${' '}
                <a href=${link('keys', {...route, at: ''})}>${t('Show the latest revision')}</a><//>`}
        <${Unsaved} route=${route} />
        <${PendingChanges} transaction=${transaction} onDone=${onChange} />
        <${Path} prefix=${prefix} separator=${sep} target=${each => link('keys', {...route, in: each, key: '', find: ''})} />
        <div class="panes">
            <${Card}>
                ${isSearchable && html`<${SearchBar} key=${`${route.in} ${find}`} route=${route} />`}
                <${Tree} route=${route} changed=${changed}>
                    ${find && isSearchable && html`<${SearchResults} key=${`${route.in} ${find} ${values}`} route=${route} />`}
                <//>
            <//>
            ${key !== undefined
                ? html`<${Entry} key=${`${key} ${at}`} of=${key} route=${route} onChange=${onChange}
                    onCollect=${transaction.add} />`
                : mayReadPrefix(prefix)
                    ? html`<${Directory} key=${prefix} prefix=${prefix} route=${route} changed=${changed} onChange=${onChange} />`
                    : html`<${Card}><${Empty} icon="keys">${t('Select a key to see its value.')}<//><//>`}
        </div>
        ${dialog === 'new' && html`
            <${NewKey} prefix=${prefix} onClose=${close} onDone=${created => {
                onChange();
                go('keys', {...route, key: created, find: ''});
            }} />`}
        ${dialog === 'import' && html`<${Import} onClose=${close} onDone=${onChange} />`}`;
}
