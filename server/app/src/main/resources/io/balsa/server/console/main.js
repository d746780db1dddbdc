/** The application shell: navigation, login and connection status. */
import {html, render, useEffect, useLayoutEffect, useState} from './preact.js';
import {begin, dismissNotice, logIn, logOut, useAdminToken, useConnection} from './api.js';
import {Dialog, Failure, Field, useLive, usePainted} from './components.js';
import {currentRoute, link, useRoute} from './router.js';
import {LANGUAGES, language, setLanguage, t} from './i18n.js';

/** Each view is a lazily loaded module of the same name. */
const VIEWS = [
    {heading: 'Cluster', views: {overview: 'Overview', charts: 'Charts', members: 'Members', storage: 'Storage'}},
    {heading: 'Data', views: {keys: 'Keys', history: 'History', watch: 'Watch'}},
    {heading: 'Coordination', views: {locks: 'Locks and elections', services: 'Services', leases: 'Leases'}},
    {heading: 'Security', views: {access: 'Access', audit: 'Audit'}},
];

const icon = new URL('icon.svg', import.meta.url).href;

const THEME = 'balsa.theme';
const THEMES = {auto: 'System', light: 'Light', dark: 'Dark'};

function Navigation({view}) {
    return html`
        <nav class="views" aria-label=${t('Views')}>
            ${VIEWS.map(({heading, views}) => html`
                <h2>${t(heading)}</h2>
                <ul>
                    ${Object.entries(views).map(([name, title]) => html`
                        <li><a href=${link(name)} aria-current=${name === view ? 'page' : null}>${t(title)}</a></li>`)}
                </ul>`)}
        </nav>`;
}

function Choice({label, value, options, onChange}) {
    return html`
        <select aria-label=${label} title=${label} value=${value} onChange=${event => onChange(event.target.value)}>
            ${Object.entries(options).map(([key, text]) => html`<option value=${key}>${text}</option>`)}
        </select>`;
}

function Theme() {
    const [theme, set] = useState(document.documentElement.dataset.theme);
    useEffect(() => {
        localStorage.setItem(THEME, theme);
        document.documentElement.dataset.theme = theme;
    }, [theme]);
    const options = Object.fromEntries(Object.entries(THEMES).map(([key, text]) => [key, t(text)]));
    return html`<${Choice} label=${t('Theme')} value=${theme} options=${options} onChange=${set} />`;
}

function Login() {
    const [kind, setKind] = useState('user');
    const [error, setError] = useState(null);
    const submit = async event => {
        event.preventDefault();
        const {name, secret} = Object.fromEntries(new FormData(event.target));
        if (kind === 'token') {
            useAdminToken(secret);
            return;
        }
        await logIn(name, secret).catch(setError);
    };
    const isToken = kind === 'token';
    return html`
        <${Dialog} title=${t('Log in')} onClose=${() => location.reload()}>
            <form onSubmit=${submit}>
                <p>${t('This cluster requires authentication. Your roles determine what you can read and write.')}</p>
                ${!isToken && html`
                    <${Field} label=${t('User')}><input name="name" autocomplete="username" required autofocus /><//>`}
                <${Field} label=${isToken ? t('Token') : t('Password')}
                    hint=${isToken && t('The contents of the file named by admin.token_file.')}>
                    <input name="secret" type="password" autocomplete="current-password" required />
                <//>
                <${Failure} error=${error} />
                <div class="buttons">
                    <button class="main">${t('Log in')}</button>
                    <button type="button" onClick=${() => setKind(isToken ? 'user' : 'token')}>
                        ${isToken ? t('Use a password') : t('Use the admin token')}
                    </button>
                </div>
            </form>
        <//>`;
}

/** Loads a view's module, or returns the error. A view that exports `begin` prefetches its data. */
async function load(name) {
    const isKnown = VIEWS.some(({views}) => name in views);
    try {
        const module = await import(`./${isKnown ? name : 'overview'}.js`);
        return {name, View: module.default, begun: module.begin?.()};
    } catch (error) {
        return {name, error};
    }
}

function useView(name) {
    const [view, set] = useState(first);
    useLayoutEffect(() => {
        if (view.name !== name) {
            load(name).then(set);
        }
    }, [name]);
    useEffect(() => {
        // On phones, the navigation bar is wider than the page.
        document.querySelector('.views [aria-current]')?.scrollIntoView({block: 'nearest', inline: 'center'});
        // Move the focus to the new view, for screen readers.
        if (document.activeElement?.closest('.views')) {
            document.querySelector('main h1')?.focus();
        }
    }, [view]);
    return view;
}

/**
 * Whether the first view has been painted with its data. Other requests wait for this, as does anything slow
 * to render: the icon, and the language names, which trigger a font lookup.
 */
function useSettled() {
    const {value: hasData} = useLive(() => Promise.resolve(first.begun).then(() => true), []);
    const isSettled = usePainted(Boolean(hasData)) || !first.begun;
    useLayoutEffect(() => {
        if (isSettled) {
            begin();
        }
    }, [isSettled]);
    return isSettled;
}

function Page() {
    const route = useRoute();
    const {address, notice, isDisconnected, user, needsLogin} = useConnection();
    const {name, View, error} = useView(route.view);
    const isSettled = useSettled();
    return html`
        <a class="skip" href="#main" onClick=${event => {
            event.preventDefault();
            document.querySelector('main h1')?.focus();
        }}>${t('Skip to content')}</a>
        <header class="top">
            <a class="name" href=${link('overview')}>
                <span class="icon">${isSettled && html`<img src=${icon} alt="" />`}</span>Balsa</a>
            <span class="address">${new URL(address).host}</span>
            <span class="space"></span>
            ${user && html`<span>${user}</span><button class="quiet" onClick=${logOut}>${t('Log out')}</button>`}
            ${isSettled && html`
                <${Choice} label=${t('Language')} value=${language} options=${LANGUAGES} onChange=${setLanguage} />
                <${Theme} />`}
        </header>
        <${Navigation} view=${route.view} />
        <main>
            ${isDisconnected && html`
                <p class="notice" role="alert">${t('No member is reachable. Retrying automatically.')}</p>`}
            ${!isDisconnected && notice && html`
                <p class="notice" role="status">
                    ${notice} <button class="quiet" onClick=${dismissNotice}>${t('Dismiss')}</button>
                </p>`}
            <${Failure} error=${error} />
            ${View && name === route.view && html`<${View} key=${`${name} ${user}`} route=${route.values} />`}
        </main>
        ${needsLogin && html`<${Login} />`}`;
}

const first = await load(currentRoute().view);
document.documentElement.dataset.theme = localStorage.getItem(THEME) ?? 'auto';
render(html`<${Page} />`, document.body);
