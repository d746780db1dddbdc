/**
 * Where the reader is: a view and what it shows, all of it in the address of the page, so that every
 * state has a link. Values are bytes (see `bytes.js`).
 */
import {useEffect, useState} from './preact.js';

/** A text is written as everywhere on the web. */
function toLink(bytes) {
    return bytes.replace(/[^\w./~:-]/g, byte => '%' + byte.charCodeAt(0).toString(16).padStart(2, '0').toUpperCase());
}

function ofLink(link) {
    return link.replace(/%([0-9a-f]{2})/gi, (_, pair) => String.fromCharCode(parseInt(pair, 16)));
}

/** The link to a view, as in `#/keys?in=app/&key=app/a`. Empty values are left out. */
export function link(view, values = {}) {
    const query = Object.entries(values)
        .filter(([, value]) => value !== undefined && value !== null && value !== '')
        .map(([name, value]) => `${name}=${toLink(String(value))}`)
        .join('&');
    return `#/${view}${query && '?'}${query}`;
}

export function go(view, values) {
    location.hash = link(view, values);
}

/** The same without a step in the history of the browser, for what changes with each letter. */
export function refine(view, values) {
    location.replace(link(view, values));
}

/** The view and its values now. */
export function here() {
    const [view, query = ''] = location.hash.replace(/^#\/?/, '').split('?');
    const pairs = query.split('&').filter(Boolean).map(pair => {
        const equals = pair.indexOf('=');
        return [pair.slice(0, equals), ofLink(pair.slice(equals + 1))];
    });
    return {view: view || 'overview', values: Object.fromEntries(pairs)};
}

/** The view and its values; drawn again when the reader goes elsewhere. */
export function usePlace() {
    const [place, set] = useState(here);
    useEffect(() => {
        const onChange = () => set(here());
        addEventListener('hashchange', onChange);
        return () => removeEventListener('hashchange', onChange);
    }, []);
    return place;
}
