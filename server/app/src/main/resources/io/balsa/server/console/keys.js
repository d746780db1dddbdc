/** The keys as folders, and beside them the one that was chosen. */
import {html, useEffect, useState} from './preact.js';
import {Change, quoted} from './actions.js';
import {connection} from './api.js';
import {Bytes, ofText, startingWith, toText} from './bytes.js';
import {Entry, NewKey} from './entry.js';
import {ENTRIES_PER_PAGE, countKeys, list, search} from './folders.js';
import {Empty, Failure, Field, Title, useLive} from './parts.js';
import {ownPermissions} from './permissions.js';
import {go, link} from './place.js';
import {Waiting, useTransaction} from './transaction.js';
import {count, many, t} from './words.js';

/** The folders above a folder, from the top. */
function above(folder, separator) {
    const folders = [];
    let at = separator ? folder.indexOf(separator) : -1;
    while (at >= 0) {
        folders.push(folder.slice(0, at + separator.length));
        at = folder.indexOf(separator, at + separator.length);
    }
    return folders;
}

function Path({place}) {
    const {in: folder = '', sep = '/'} = place;
    let before = 0;
    return html`
        <nav class="path" aria-label=${t('Folder')}>
            <a href=${link('keys', {...place, in: '', key: '', find: ''})}>${t('All keys')}</a>
            ${above(folder, sep).map(each => {
                const name = each.slice(before);
                before = each.length;
                const target = link('keys', {...place, in: each, key: '', find: ''});
                return html` <a href=${target}><${Bytes} of=${name} /></a>`;
            })}
        </nav>`;
}

/** What is in a folder. Arrow keys go through the links, as in a list of files. */
function Entries({entries, place}) {
    const {in: folder = '', key} = place;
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
            ${entries.map(entry => entry.folder
                ? html`
                    <li key=${`folder ${entry.folder}`}>
                        <a class="folder" href=${link('keys', {...place, in: entry.folder, key: ''})}>
                            <${Bytes} of=${entry.folder} from=${folder.length} />
                        </a>
                        <small>${many(entry.keys, '{0} key', '{0} keys')}</small>
                    </li>`
                : html`
                    <li key=${`key ${entry.key}`}>
                        <a href=${link('keys', {...place, key: entry.key})}
                            aria-current=${entry.key === key ? 'true' : null}>
                            <${Bytes} of=${entry.key} from=${folder.length} />
                        </a>
                        <small title=${t('Revision of the last change')}>
                            ${t('revision {0}', entry.mod_revision)}
                        </small>
                    </li>`)}
        </ul>`;
}

/** For those who may not see all keys: what they may see. */
function Permitted() {
    const {value: permissions} = useLive(ownPermissions, []);
    return permissions && html`
        <p>${t('Your roles permit these keys:')}</p>
        <ul class="entries">
            ${permissions.map(({key, end}) => html`
                <li>
                    <a class=${end && 'folder'} href=${link('keys', end ? {in: key} : {key})}>
                        <${Bytes} of=${key} />
                    </a>
                </li>`)}
        </ul>`;
}

function Folder({place, changed}) {
    const {in: folder = '', sep = '/', at} = place;
    const [pages, setPages] = useState(1);
    useEffect(() => setPages(1), [folder, sep, at]);
    const {value, error} = useLive(async signal => {
        const all = [];
        let next;
        for (let page = 0; page < pages && next !== null; page++) {
            const more = await list({folder, separator: sep, revision: at, from: next}, signal);
            all.push(...more.entries);
            next = more.next;
        }
        return {folder, entries: all, next};
    }, [folder, sep, at, pages, changed], at ? 0 : 5000 * pages);
    if (!value || value.folder !== folder) {
        return html`<${Failure} error=${error} />${error?.status === 403 && html`<${Permitted} />`}`;
    }
    return html`
        <${Failure} error=${error} />
        <${Entries} entries=${value.entries} place=${place} />
        ${value.next && html`<button onClick=${() => setPages(pages + 1)}>${t('More')}</button>`}
        ${!value.entries.length && html`
            <${Empty}>${folder ? t('No key begins with this.')
                : t('The store is empty. Create a key here, or with: balsa put greeting hello')}<//>`}`;
}

/** What a search finds. It stops after each page, and when the reader wants that. */
function Found({place}) {
    const {in: folder = '', find: text, values: inValues} = place;
    const [end] = useState(() => new AbortController());
    const [steps] = useState(() => search({folder, text, inValues}, end.signal));
    const [state, set] = useState({entries: []});
    const [isRunning, run] = useState(true);
    useEffect(() => () => end.abort(), []);
    useEffect(() => {
        let isWanted = isRunning;
        const goOn = async () => {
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
        goOn().catch(error => end.signal.aborted || set(old => ({...old, error, isDone: true})));
        return () => {
            isWanted = false;
        };
    }, [isRunning]);
    const {entries, seen = 0, total = 0, isDone, error} = state;
    return html`
        <p class="weak" role="status">
            ${many(entries.length, '{0} key was found.', '{0} keys were found.')} ${' '}
            ${!isDone && t('Looked at {0} of {1} keys.', count(seen), count(total))}
        </p>
        <${Failure} error=${error} />
        <${Entries} entries=${entries} place=${place} />
        ${!isDone && html`<button onClick=${() => run(!isRunning)}>${isRunning ? t('Stop') : t('Go on')}</button>`}`;
}

/** Asks before a whole folder is deleted, and says how many keys that are. */
function DeleteFolder({folder, onClose, onDone}) {
    const {value: keys, error} = useLive(signal => countKeys(folder, signal), [folder]);
    const [typed, type] = useState('');
    return html`
        <${Change} title=${t('Delete a folder')} verb=${t('Delete all')} isDangerous onClose=${onClose} onDone=${onDone}
            isReady=${keys !== undefined && typed === String(keys)}
            request=${{call: 'kv/deleterange', body: startingWith(folder), balsa: `del --prefix ${quoted(folder)}`}}>
            <${Failure} error=${error} />
            <p>${many(keys ?? 0, '{0} key begins with', '{0} keys begin with')} <${Bytes} of=${folder} />. ${' '}
                ${t('They are deleted at once. Until the history is compacted, each can be restored.')}</p>
            <${Field} label=${t('Type the number of keys to confirm')}>
                <input inputmode="numeric" autofocus value=${typed} onInput=${event => type(event.target.value)} />
            <//>
        <//>`;
}

function SearchBar({place}) {
    const {find = '', values, sep = '/'} = place;
    const onSubmit = event => {
        event.preventDefault();
        const fields = Object.fromEntries(new FormData(event.target));
        go('keys', {...place, key: '', find: ofText(fields.find), values: fields.values, sep: ofText(fields.sep)});
    };
    return html`
        <form class="bar" role="search" onSubmit=${onSubmit}>
            <input type="search" name="find" aria-label=${t('Search')} placeholder=${t('Part of a key')}
                defaultValue=${toText(find)} />
            <label>
                <input type="checkbox" name="values" value="1" defaultChecked=${Boolean(values)} />
                ${' '}${t('also in values')}
            </label>
            <button>${t('Search')}</button>
            <label>${t('Separator')} <input class="short" name="sep" defaultValue=${toText(sep)} maxlength="8" /></label>
        </form>`;
}

export default function Keys({place}) {
    const {in: folder = '', key, at, find, values} = place;
    const [dialog, open] = useState(null);
    const [changed, setChanged] = useState(0);
    const transaction = useTransaction();
    const close = () => open(null);
    const onChange = () => setChanged(changed + 1);
    const actions = !at && html`
        <button onClick=${() => open('new')}>${t('New key')}</button> ${' '}
        ${folder && html`<button onClick=${() => open('delete')}>${t('Delete folder')}</button>`}`;
    return html`
        <${Title} title=${t('Keys')} actions=${actions} />
        ${at && html`
            <p class="notice">${t('This is the store as of revision {0}.', at)} ${' '}
                <a href=${link('keys', {...place, at: ''})}>${t('Show it as it is now')}</a></p>`}
        <${Waiting} transaction=${transaction} onDone=${onChange} />
        ${!at && html`<${SearchBar} key=${`${folder} ${find}`} place=${place} />`}
        <${Path} place=${place} />
        <div class=${key === undefined ? 'panes' : 'panes chosen'}>
            <div>${find ? html`<${Found} key=${`${folder} ${find} ${values}`} place=${place} />`
                : html`<${Folder} place=${place} changed=${changed} />`}</div>
            ${key !== undefined && html`<${Entry} key=${`${key} ${at}`} of=${key} place=${place} onChange=${onChange}
                onCollect=${transaction.add} />`}
        </div>
        ${dialog === 'new' && connection.changes && html`
            <${NewKey} folder=${folder} onClose=${close} onDone=${created => {
                onChange();
                go('keys', {...place, key: created});
            }} />`}
        ${dialog === 'delete' && html`<${DeleteFolder} folder=${folder} onClose=${close} onDone=${onChange} />`}`;
}
