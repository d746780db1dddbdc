/** The key browser: keys grouped by prefix, next to the selected key. */
import {html, useEffect, useState} from './preact.js';
import {Change, quoted} from './actions.js';
import {connection} from './api.js';
import {Bytes, ofText, startingWith, toText} from './bytes.js';
import {Entry, NewKey} from './entry.js';
import {ENTRIES_PER_PAGE, countKeys, list, search} from './prefixes.js';
import {Empty, Failure, Field, Title, useLive} from './components.js';
import {ownPermissions} from './permissions.js';
import {go, link} from './router.js';
import {PendingChanges, useTransaction} from './transaction.js';
import {count, many, t} from './i18n.js';

/** The ancestors of a prefix, outermost first. */
function ancestors(prefix, separator) {
    const prefixes = [];
    let at = separator ? prefix.indexOf(separator) : -1;
    while (at >= 0) {
        prefixes.push(prefix.slice(0, at + separator.length));
        at = prefix.indexOf(separator, at + separator.length);
    }
    return prefixes;
}

function Path({route}) {
    const {in: prefix = '', sep = '/'} = route;
    let before = 0;
    return html`
        <nav class="path" aria-label=${t('Prefix')}>
            <a href=${link('keys', {...route, in: '', key: '', find: ''})}>${t('All keys')}</a>
            ${ancestors(prefix, sep).map(each => {
                const name = each.slice(before);
                before = each.length;
                const target = link('keys', {...route, in: each, key: '', find: ''});
                return html` <a href=${target}><${Bytes} of=${name} /></a>`;
            })}
        </nav>`;
}

/** The entries below a prefix. The arrow keys move between them, as in a file list. */
function Entries({entries, route}) {
    const {in: prefix = '', key} = route;
    const onKeyDown = event => {
        const step = {ArrowDown: 1, ArrowUp: -1}[event.key];
        if (step) {
            const links = [...event.currentTarget.querySelectorAll('a')];
            links[links.indexOf(document.activeElement) + step]?.focus();
            event.preventDefault();
        }
    };
    return html`
        <ul class="entries" onKeyDown=${onKeyDown}>
            ${entries.map(entry => entry.prefix
                ? html`
                    <li key=${`prefix ${entry.prefix}`}>
                        <a class="prefix" href=${link('keys', {...route, in: entry.prefix, key: ''})}>
                            <${Bytes} of=${entry.prefix} from=${prefix.length} />
                        </a>
                        <small>${many(entry.keys, '{0} key', '{0} keys')}</small>
                    </li>`
                : html`
                    <li key=${`key ${entry.key}`}>
                        <a href=${link('keys', {...route, key: entry.key})}
                            aria-current=${entry.key === key ? 'true' : null}>
                            <${Bytes} of=${entry.key} from=${prefix.length} />
                        </a>
                        <small title=${t('Last modified revision')}>
                            ${t('revision {0}', entry.mod_revision)}
                        </small>
                    </li>`)}
        </ul>`;
}

/** The readable ranges of a user who cannot list all keys. */
function Permitted() {
    const {value: permissions} = useLive(ownPermissions, []);
    return permissions && html`
        <p>${t('Your roles grant access to these keys:')}</p>
        <ul class="entries">
            ${permissions.map(({key, end}) => html`
                <li>
                    <a class=${end && 'prefix'} href=${link('keys', end ? {in: key} : {key})}>
                        <${Bytes} of=${key} />
                    </a>
                </li>`)}
        </ul>`;
}

function Listing({route, changed}) {
    const {in: prefix = '', sep = '/', at} = route;
    const [pages, setPages] = useState(1);
    useEffect(() => setPages(1), [prefix, sep, at]);
    const {value, error} = useLive(async signal => {
        const all = [];
        let next;
        for (let page = 0; page < pages && next !== null; page++) {
            const more = await list({prefix, separator: sep, revision: at, from: next}, signal);
            all.push(...more.entries);
            next = more.next;
        }
        return {prefix, entries: all, next};
    }, [prefix, sep, at, pages, changed], at ? 0 : 5000 * pages);
    if (!value || value.prefix !== prefix) {
        return html`<${Failure} error=${error} />${error?.status === 403 && html`<${Permitted} />`}`;
    }
    return html`
        <${Failure} error=${error} />
        <${Entries} entries=${value.entries} route=${route} />
        ${value.next && html`<button onClick=${() => setPages(pages + 1)}>${t('More')}</button>`}
        ${!value.entries.length && html`
            <${Empty}>${prefix ? t('No keys with this prefix.')
                : t('The store is empty. Create a key here, or with: balsa put greeting hello')}<//>`}`;
}

/** Search results. The search pauses after each page, or on request. */
function SearchResults({route}) {
    const {in: prefix = '', find: text, values: inValues} = route;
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
        <p class="weak" role="status">
            ${many(entries.length, '{0} key found.', '{0} keys found.')} ${' '}
            ${!isDone && t('Scanned {0} of {1} keys.', count(seen), count(total))}
        </p>
        <${Failure} error=${error} />
        <${Entries} entries=${entries} route=${route} />
        ${!isDone && html`<button onClick=${() => run(!isRunning)}>${isRunning ? t('Stop') : t('Resume')}</button>`}`;
}

/** Confirms the deletion of a prefix, and shows the number of keys affected. */
function DeletePrefix({prefix, onClose, onDone}) {
    const {value: keys, error} = useLive(signal => countKeys(prefix, signal), [prefix]);
    const [typed, type] = useState('');
    return html`
        <${Change} title=${t('Delete all keys with this prefix')} verb=${t('Delete all')} isDangerous onClose=${onClose} onDone=${onDone}
            isReady=${keys !== undefined && typed === String(keys)}
            request=${{call: 'kv/deleterange', body: startingWith(prefix), balsa: `del --prefix ${quoted(prefix)}`}}>
            <${Failure} error=${error} />
            <p>${many(keys ?? 0, '{0} key has the prefix', '{0} keys have the prefix')} <${Bytes} of=${prefix} />. ${' '}
                ${t('They are deleted atomically. Each can be restored until the history is compacted.')}</p>
            <${Field} label=${t('Type the number of keys to confirm')}>
                <input inputmode="numeric" autofocus value=${typed} onInput=${event => type(event.target.value)} />
            <//>
        <//>`;
}

function SearchBar({route}) {
    const {find = '', values, sep = '/'} = route;
    const onSubmit = event => {
        event.preventDefault();
        const fields = Object.fromEntries(new FormData(event.target));
        go('keys', {...route, key: '', find: ofText(fields.find), values: fields.values, sep: ofText(fields.sep)});
    };
    return html`
        <form class="bar" role="search" onSubmit=${onSubmit}>
            <input type="search" name="find" aria-label=${t('Search')} placeholder=${t('Search keys')}
                defaultValue=${toText(find)} />
            <label>
                <input type="checkbox" name="values" value="1" defaultChecked=${Boolean(values)} />
                ${' '}${t('include values')}
            </label>
            <button>${t('Search')}</button>
            <label>${t('Separator')} <input class="short" name="sep" defaultValue=${toText(sep)} maxlength="8" /></label>
        </form>`;
}

export default function Keys({route}) {
    const {in: prefix = '', key, at, find, values} = route;
    const [dialog, open] = useState(null);
    const [changed, setChanged] = useState(0);
    const transaction = useTransaction();
    const close = () => open(null);
    const onChange = () => setChanged(changed + 1);
    const actions = !at && html`
        <button onClick=${() => open('new')}>${t('New key')}</button> ${' '}
        ${prefix && html`<button onClick=${() => open('delete')}>${t('Delete prefix')}</button>`}`;
    return html`
        <${Title} title=${t('Keys')} actions=${actions} />
        ${at && html`
            <p class="notice">${t('Viewing the store at revision {0}.', at)} ${' '}
                <a href=${link('keys', {...route, at: ''})}>${t('Show the latest revision')}</a></p>`}
        <${PendingChanges} transaction=${transaction} onDone=${onChange} />
        ${!at && html`<${SearchBar} key=${`${prefix} ${find}`} route=${route} />`}
        <${Path} route=${route} />
        <div class=${key === undefined ? 'panes' : 'panes chosen'}>
            <div>${find ? html`<${SearchResults} key=${`${prefix} ${find} ${values}`} route=${route} />`
                : html`<${Listing} route=${route} changed=${changed} />`}</div>
            ${key !== undefined && html`<${Entry} key=${`${key} ${at}`} of=${key} route=${route} onChange=${onChange}
                onCollect=${transaction.add} />`}
        </div>
        ${dialog === 'new' && connection.changes && html`
            <${NewKey} prefix=${prefix} onClose=${close} onDone=${created => {
                onChange();
                go('keys', {...route, key: created});
            }} />`}
        ${dialog === 'delete' && html`<${DeletePrefix} prefix=${prefix} onClose=${close} onDone=${onChange} />`}`;
}
