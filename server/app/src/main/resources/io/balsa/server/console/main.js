/** The frame around the views: navigation, login, and what the page knows about its connection. */
import {html, render, useEffect, useLayoutEffect, useState} from './preact.js';
import {begin, dismissNotice, logIn, logOut, useAdminToken, useConnection} from './api.js';
import {Dialog, Failure, Field, useLive, usePainted} from './parts.js';
import {here, link, usePlace} from './place.js';
import {LANGUAGES, language, speak, t} from './words.js';

/** Each view is a module of the same name, loaded when somebody first goes there. */
const VIEWS = [
    {heading: 'Cluster', views: {overview: 'Overview', charts: 'Charts', members: 'Members', storage: 'Storage'}},
    {heading: 'Data', views: {keys: 'Keys', history: 'History', watch: 'Watch'}},
    {heading: 'Coordination', views: {locks: 'Locks and elections', services: 'Services', leases: 'Leases'}},
    {heading: 'Security', views: {access: 'Access', audit: 'Audit'}},
];

const icon = new URL('icon.svg', import.meta.url).href;

const THEME = 'balsa.theme';
const THEMES = {auto: 'As the system', light: 'Light', dark: 'Dark'};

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
    return html`<${Choice} label=${t('Colours')} value=${theme} options=${options} onChange=${set} />`;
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
                <p>${t('This cluster asks who you are. You see and change what your roles permit.')}</p>
                ${!isToken && html`
                    <${Field} label=${t('User')}><input name="name" autocomplete="username" required autofocus /><//>`}
                <${Field} label=${isToken ? t('Token') : t('Password')}
                    hint=${isToken && t('The content of the file admin.token_file.')}>
                    <input name="secret" type="password" autocomplete="current-password" required />
                <//>
                <${Failure} error=${error} />
                <div class="buttons">
                    <button class="main">${t('Log in')}</button>
                    <button type="button" onClick=${() => setKind(isToken ? 'user' : 'token')}>
                        ${isToken ? t('With a password') : t('With the admin token')}
                    </button>
                </div>
            </form>
        <//>`;
}

/** The module of a view, or the error. A view with a function `begin` asks for its data at once. */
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
        // On phones, the names of the views are wider than the page.
        document.querySelector('.views [aria-current]')?.scrollIntoView({block: 'nearest', inline: 'center'});
        // Readers of screens go on where the new view begins.
        if (document.activeElement?.closest('.views')) {
            document.querySelector('main h1')?.focus();
        }
    }, [view]);
    return view;
}

/**
 * Has the first view been painted with its data? Other requests wait for that, and so does what is
 * slow to draw: the icon, and the names of languages, for which the browser looks for fonts.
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
    const place = usePlace();
    const {address, notice, isLost, user, needsLogin} = useConnection();
    const {name, View, error} = useView(place.view);
    const isSettled = useSettled();
    return html`
        <a class="skip" href="#main" onClick=${event => {
            event.preventDefault();
            document.querySelector('main h1')?.focus();
        }}>${t('To the content')}</a>
        <header class="top">
            <a class="name" href=${link('overview')}>
                <span class="icon">${isSettled && html`<img src=${icon} alt="" />`}</span>Balsa</a>
            <span class="address">${new URL(address).host}</span>
            <span class="space"></span>
            ${user && html`<span>${user}</span><button class="quiet" onClick=${logOut}>${t('Log out')}</button>`}
            ${isSettled && html`
                <${Choice} label=${t('Language')} value=${language} options=${LANGUAGES} onChange=${speak} />
                <${Theme} />`}
        </header>
        <${Navigation} view=${place.view} />
        <main>
            ${isLost && html`
                <p class="notice" role="alert">${t('No member answers. This page tries again by itself.')}</p>`}
            ${!isLost && notice && html`
                <p class="notice" role="status">
                    ${notice} <button class="quiet" onClick=${dismissNotice}>${t('Understood')}</button>
                </p>`}
            <${Failure} error=${error} />
            ${View && name === place.view && html`<${View} key=${`${name} ${user}`} place=${place.values} />`}
        </main>
        ${needsLogin && html`<${Login} />`}`;
}

const first = await load(here().view);
document.documentElement.dataset.theme = localStorage.getItem(THEME) ?? 'auto';
render(html`<${Page} />`, document.body);
