/** Loads libraries that are not modules, once, when a view needs them. */
import {t} from './i18n.js';

const loading = new Map();

/** Loads scripts and style sheets. The scripts run in the given order. */
export function loadFiles(...names) {
    return Promise.all(names.map(name => {
        if (!loading.has(name)) {
            loading.set(name, load(name));
        }
        return loading.get(name);
    }));
}

function load(name) {
    const url = new URL(name, import.meta.url).href;
    const element = name.endsWith('.css')
        ? Object.assign(document.createElement('link'), {rel: 'stylesheet', href: url})
        : Object.assign(document.createElement('script'), {src: url, async: false});
    return new Promise((resolve, reject) => {
        element.onload = resolve;
        element.onerror = () => {
            loading.delete(name);
            reject(new Error(t('Part of this page failed to load.')));
        };
        // Before the console's own style sheet, which overrides it.
        document.head.prepend(element);
    });
}
