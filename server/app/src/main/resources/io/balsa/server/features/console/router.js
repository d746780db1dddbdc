/**
 * Routing. The view and its parameters are all in the URL, so every state has a link. Values are binary
 * strings (see `bytes.js`).
 */
import {useEffect, useState} from './preact.js';

/** Percent-encodes bytes. */
function toLink(bytes) {
    return bytes.replace(/[^\w./~:-]/g, byte => '%' + byte.charCodeAt(0).toString(16).padStart(2, '0').toUpperCase());
}

function ofLink(link) {
    return link.replace(/%([0-9a-f]{2})/gi, (_, part) => String.fromCharCode(parseInt(part, 16)));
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

/** Like `go`, but without a browser history entry. For state that changes on each keystroke. */
export function replaceRoute(view, values) {
    location.replace(link(view, values));
}

/** The current view and its parameters. */
export function currentRoute() {
    const [view, query = ''] = location.hash.replace(/^#\/?/, '').split('?');
    const params = query.split('&').filter(Boolean).map(part => {
        const equals = part.indexOf('=');
        return [part.slice(0, equals), ofLink(part.slice(equals + 1))];
    });
    return {view: view || 'overview', values: Object.fromEntries(params)};
}

/** The current view and its parameters; re-renders on navigation. */
export function useRoute() {
    const [route, set] = useState(currentRoute);
    useEffect(() => {
        const onChange = () => set(currentRoute());
        addEventListener('hashchange', onChange);
        return () => removeEventListener('hashchange', onChange);
    }, []);
    return route;
}
