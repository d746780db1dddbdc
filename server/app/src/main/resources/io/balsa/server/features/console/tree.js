/** The keys as a tree. A prefix is listed, a page at a time, while it is expanded. */
import {html, useEffect, useState} from './preact.js';
import {Bytes, after} from './bytes.js';
import {Empty, Failure, More, useLive} from './components.js';
import {unsavedKeys} from './editor.js';
import {Icon} from './icons.js';
import {mayReadPrefix, readableRanges} from './permissions.js';
import {listPages} from './prefixes.js';
import {link} from './router.js';
import {count, t} from './i18n.js';

/** The arrow keys move through the tree, as in a file manager. */
function onKeyDown(event) {
    const links = [...event.currentTarget.querySelectorAll('a')];
    const item = event.target.closest('li');
    const toggle = item?.querySelector(':scope > .row > button');
    const isOpen = toggle?.ariaExpanded === 'true';
    const step = distance => links[links.indexOf(item?.querySelector('a')) + distance]?.focus();
    const action = {
        ArrowDown: () => step(1),
        ArrowUp: () => step(-1),
        ArrowRight: () => (isOpen ? step(1) : toggle?.click()),
        ArrowLeft: () => (isOpen ? toggle.click() : item?.parentElement.closest('li')?.querySelector('a').focus()),
    }[event.key];
    if (action) {
        action();
        event.preventDefault();
    }
}

/** A key, shown without its first `from` bytes. */
export function Leaf({name, from, route}) {
    return html`
        <li>
            <div class="row">
                <a href=${link('keys', {...route, key: name, as: '', in: route.find ? route.in : ''})}
                    aria-current=${name === route.key ? 'true' : null}>
                    <${Icon} name="file" /><${Bytes} of=${name} from=${from} /></a>
                ${unsavedKeys().includes(name) && html`<small class="unsaved">${t('unsaved')}</small>`}
            </div>
        </li>`;
}

/** A prefix, or with `range` a part of one. It expands when it or something in it is selected. */
function Branch({prefix, range, keys, from, route, changed}) {
    const selected = route.key ?? route.in ?? '';
    const isOnPath = selected.startsWith(prefix);
    const [isOpen, open] = useState(isOnPath);
    useEffect(() => open(old => old || isOnPath), [selected]);
    const name = html`<${Bytes} of=${range?.from ?? prefix} from=${from} />`;
    return html`
        <li>
            <div class="row">
                <button aria-expanded=${String(isOpen)} aria-label=${isOpen ? t('Collapse') : t('Expand')} tabindex="-1"
                    onClick=${() => open(!isOpen)}><${Icon} name="chevron" /></button>
                <a href=${link('keys', {...route, in: prefix, key: ''})} onClick=${() => open(true)}
                    aria-current=${route.key === undefined && selected === prefix && !range ? 'true' : null}>
                    <${Icon} name="directory" />${name}${range && '…'}</a>
                <small>${keys && count(keys)}</small>
            </div>
            ${isOpen && html`<${Children} prefix=${prefix} range=${range} route=${route} changed=${changed} />`}
        </li>`;
}

function Children({prefix, range, route, changed}) {
    const {sep = '/', at} = route;
    const [pages, setPages] = useState(1);
    const {value, error} = useLive(
        signal => listPages({prefix, separator: sep, revision: at, ...range}, pages, signal),
        [sep, at, pages, changed], at ? 0 : 5000 * pages);
    // A prefix must not list keys outside the range.
    const part = inner => range && (inner < range.from || after(inner) > range.end && range.end !== '\0') ? {
        from: inner < range.from ? range.from : inner,
        end: after(inner) > range.end && range.end !== '\0' ? range.end : after(inner),
    } : undefined;
    return html`
        <${Failure} error=${error} />
        <ul>
            ${value?.entries.map(entry => (entry.prefix
                ? html`<${Branch} key=${`prefix ${entry.prefix}`} prefix=${entry.prefix} range=${part(entry.prefix)}
                    keys=${entry.keys} from=${prefix.length} route=${route} changed=${changed} />`
                : html`<${Leaf} key=${`key ${entry.key}`} name=${entry.key} from=${prefix.length} route=${route} />`))}
        </ul>
        ${value?.next && html`
            <${More} onClick=${() => setPages(pages + 1)}>${t('Showing the first {0}.', count(value.entries.length))}<//>`}
        ${value?.entries.length === 0 && !prefix && html`
            <${Empty}>${range ? t('None yet.') : t('The store is empty. Create a key here, or with: balsa put greeting hello')}<//>`}`;
}

/** The roots for a user who cannot list all keys: what their roles permit. */
function Permitted({route, changed}) {
    const ranges = new Map(readableRanges().map(range => [`${range.key} ${range.end}`, range]));
    return html`
        <p class="more">${t('Your roles grant access to these keys:')}</p>
        <ul>
            ${[...ranges].sort().map(([id, {key, end}]) => {
                if (!end) {
                    return html`<${Leaf} key=${id} name=${key} route=${route} />`;
                }
                const root = end === after(key) ? {prefix: key} : {prefix: '', range: {from: key, end}};
                return html`<${Branch} key=${id} ...${root} route=${route} changed=${changed} />`;
            })}
        </ul>`;
}

/** The tree, or other `children` with the same look and keyboard navigation. */
export function Tree({route, changed, children}) {
    return html`
        <div class="tree" onKeyDown=${onKeyDown}>
            ${children || (mayReadPrefix('')
                ? html`<${Children} prefix="" route=${route} changed=${changed} />`
                : html`<${Permitted} route=${route} changed=${changed} />`)}
        </div>`;
}
