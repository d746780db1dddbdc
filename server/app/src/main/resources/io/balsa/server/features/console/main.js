/** The application shell: navigation, login and connection status. */
import {html, render, useEffect, useLayoutEffect, useState} from './preact.js';
import {
    connection, isLeaderless, logIn, logOut, memberName, pollHealth, read, useAdminToken, useConnection,
} from './api.js';
import {Badge, Dialog, Empty, Failure, Field, Notice, Title, useLive, usePainted} from './components.js';
import {Icon} from './icons.js';
import {summary} from './overview.js';
import {isRoot, mayReadPrefix, readablePrefixes, readableRanges, refreshGrants} from './permissions.js';
import {currentRoute, go, link, useRoute} from './router.js';
import {LANGUAGES, language, setLanguage, t} from './i18n.js';

/** Each view is a lazily loaded module of the same name. */
const VIEWS = [
    {heading: 'Cluster', views: {
        overview: 'Overview', charts: 'Charts', members: 'Members', storage: 'Storage', backups: 'Backups',
    }},
    {heading: 'Data', views: {keys: 'Keys', history: 'History', watch: 'Watch'}},
    {heading: 'Coordination', views: {locks: 'Locks and elections', services: 'Services', leases: 'Leases'}},
    {heading: 'Security', views: {access: 'Access', audit: 'Audit'}},
];

const TITLES = Object.assign({}, ...VIEWS.map(({views}) => views));

/** These views need no login. */
const PUBLIC_VIEWS = ['overview', 'charts'];

const icon = new URL('icon.svg', import.meta.url).href;

const THEME = 'balsa.theme';
const THEMES = {auto: 'System', light: 'Light', dark: 'Dark'};

/** Whether the user's roles permit a view. `values` are its parameters. */
function isPermitted(view, values = {}) {
    switch (view) {
        case 'keys':
            return readableRanges().length > 0;
        case 'history': case 'watch': case 'locks': case 'services':
            return 'key' in values || readablePrefixes().length > 0;
        case 'storage': case 'leases':
            return 'id' in values || mayReadPrefix('');
        case 'audit':
            return isRoot();
        default:
            return true;
    }
}

function Navigation({view, onLeave}) {
    const isPainted = usePainted(); // The language names trigger a slow font lookup.
    const groups = VIEWS.map(({heading, views}) => ({
        heading,
        names: Object.keys(views).filter(name => !connection.grants || isPermitted(name)),
    }));
    return html`
        <nav class="views" aria-label=${t('Views')}>
            ${groups.filter(({names}) => names.length).map(({heading, names}) => html`
                <h2>${t(heading)}</h2>
                <ul>
                    ${names.map(name => html`
                        <li key=${name}>
                            <a href=${link(name)} aria-current=${name === view ? 'page' : null} onClick=${onLeave}>
                                <${Icon} name=${name} />${t(TITLES[name])}</a></li>`)}
                </ul>`)}
            ${isPainted && html`
                <div class="preferences">
                    <${Choice} label=${t('Language')} value=${language} options=${LANGUAGES} onChange=${setLanguage} />
                    <${Theme} />
                </div>`}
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
        <${Dialog} title=${t('Log in')} onClose=${() => (isLeaderless() ? go('overview') : location.reload())}>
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

/** Loads a view's module, or returns the error. */
function load(name) {
    return import(`./${Object.hasOwn(TITLES, name) ? name : 'overview'}.js`)
        .then(module => ({name, View: module.default}), error => ({name, error}));
}

function useView(name) {
    const [view, set] = useState(first);
    useLayoutEffect(() => {
        let isCurrent = true;
        load(name).then(loaded => isCurrent && set(loaded));
        return () => (isCurrent = false);
    }, [name]);
    useEffect(() => {
        // Move the focus to the new view, for screen readers.
        if (document.activeElement?.closest('.views')) {
            document.querySelector('main h1')?.focus();
        }
    }, [view]);
    return view;
}

/** The client URLs of the other members. */
async function loadOthers(signal) {
    const {members = []} = await read('cluster/member/list', {}, signal);
    return members.filter(({ID}) => ID !== connection.member)
        .map(({clientURLs = []}) => clientURLs[0])
        .filter(url => /^https?:/.test(url) && URL.canParse(url));
}

/** Warns if the member cannot tell the cluster's current state, and links to the consoles of the others. */
function ConnectionNotice() {
    const {isDisconnected, verdict, grants, member} = connection;
    const isAlone = isDisconnected || isLeaderless();
    const [others, setOthers] = useState([]);
    useLive(async signal => grants && !isAlone && setOthers(await loadOthers(signal)),
        [Boolean(grants), isAlone, verdict?.members.map(({name}) => name).join()]);
    return isAlone && html`
        <${Notice} level=${isDisconnected ? 'bad' : 'warning'}>
            ${isDisconnected
                ? t('The member that serves this page does not respond. What you see may be outdated. Retrying automatically.')
                : t('{0} has no leader. What you see is its local state, which may be outdated.', memberName(member))}
            ${others.map(url => html`
                ${' '}<a href=${new URL('console/', url)}>${t('Continue at {0}', new URL(url).host)}</a>`)}
        <//>`;
}

function Header({isMenuOpen, onMenu}) {
    const {cluster, member, verdict, user} = connection;
    const {level, word} = summary(verdict);
    return html`
        <header class="top">
            <button class="menu" aria-label=${t('Menu')} aria-expanded=${isMenuOpen} onClick=${onMenu}>
                <${Icon} name="menu" /></button>
            <a class="name" href=${link('overview')} aria-label="Balsa"><img src=${icon} alt="" /><span>Balsa</span></a>
            <strong class="cluster">${cluster}</strong>
            <a href=${link('overview')}><${Badge} level=${level}><${Icon} name=${level} />${word}<//></a>
            <span class="space"></span>
            ${member && html`<small class="via">${t('Connected to {0}', memberName(member))}</small>`}
            ${user && html`<span class="user">${user}</span><button class="quiet" onClick=${logOut}>${t('Log out')}</button>`}
        </header>`;
}

function Content({route}) {
    const {name, View, error} = useView(route.view);
    const {user, grants} = connection;
    if (!View || name !== route.view || !(grants || PUBLIC_VIEWS.includes(name))) {
        return html`<${Failure} error=${error} />`;
    }
    if (!isPermitted(name, route.values)) {
        return html`
            <${Title} title=${t(TITLES[name])} />
            <${Empty} icon="locks">${t('Your roles do not include this view.')} <a href=${link('access')}>${t('Your permissions')}</a><//>`;
    }
    return html`<${View} key=${`${name} ${user}`} route=${route.values} />`;
}

function Page() {
    const route = useRoute();
    const {user, needsLogin} = useConnection();
    const [isMenuOpen, openMenu] = useState(false);
    useLive(refreshGrants, [user, needsLogin, isLeaderless()], 30_000);
    // A login needs a quorum, and must not hide why there is none.
    const showsLogin = needsLogin && !(isLeaderless() && PUBLIC_VIEWS.includes(route.view));
    return html`
        <a class="skip" href="#main" onClick=${event => {
            event.preventDefault();
            document.querySelector('main h1')?.focus();
        }}>${t('Skip to content')}</a>
        <${Header} isMenuOpen=${isMenuOpen} onMenu=${() => openMenu(!isMenuOpen)} />
        <${Navigation} view=${route.view} onLeave=${() => openMenu(false)} />
        <main><${ConnectionNotice} /><${Content} route=${route} /></main>
        ${showsLogin && html`<${Login} />`}`;
}

const [first] = await Promise.all([load(currentRoute().view), pollHealth()]);
document.documentElement.dataset.theme = localStorage.getItem(THEME) ?? 'auto';
document.body.replaceChildren();
render(html`<${Page} />`, document.body);
