/** Users, roles and permissions. */
import {html, useState} from './preact.js';
import {Change, quoted} from './actions.js';
import {connection, read} from './api.js';
import {Bytes, after, ofText, shown, toText} from './bytes.js';
import {Card, Empty, Failure, Field, Filter, Notice, Table, Title, useLive} from './components.js';
import {ROOT, isRoot, permission, reason} from './permissions.js';
import {currentRoute, replaceRoute} from './router.js';
import {t} from './i18n.js';

async function load(signal) {
    const [{enabled}, {users = []}, {roles = []}] = await Promise.all([
        read('auth/status', {}, signal),
        read('auth/user/list', {}, signal),
        read('auth/role/list', {}, signal),
    ]);
    return {
        isOn: Boolean(enabled),
        users: await Promise.all(users.map(async name => {
            const found = await read('auth/user/get', {name}, signal);
            return {name, roles: found.roles ?? []};
        })),
        roles: await Promise.all(roles.map(async role => {
            const {perm = []} = await read('auth/role/get', {role}, signal);
            return {name: role, permissions: perm.map(permission)};
        })),
    };
}

function Keys({of: {key, end}}) {
    if (!end) {
        return html`<${Bytes} of=${key} />`;
    }
    if (end === '\0') {
        return key === '\0' || !key ? t('all keys') : html`${t('from')} <${Bytes} of=${key} />`;
    }
    return end === after(key)
        ? html`<${Bytes} of=${key} />…`
        : html`${t('from')} <${Bytes} of=${key} /> ${t('up to (excluding)')} <${Bytes} of=${end} />`;
}

const KINDS = {READ: 'read', WRITE: 'write', READWRITE: 'read and write'};

function PermissionCheck({access, route}) {
    const requested = toText(route.user ?? '');
    const user = (access.users.find(({name}) => name === requested) ?? access.users[0]).name;
    const kind = route.kind === 'READ' ? 'READ' : 'WRITE';
    const key = toText(route.key ?? '') ?? '';
    const why = reason(access, user, kind, ofText(key));
    const put = name => event =>
        replaceRoute('access', {user: ofText(user), ...currentRoute().values, [name]: ofText(event.target.value)});
    return html`
        <div class="bar">
            ${t('Can')}
            <select aria-label=${t('User')} value=${user} onChange=${put('user')}>
                ${access.users.map(({name}) => html`<option value=${name}>${name}</option>`)}</select>
            <select aria-label=${t('Access type')} value=${kind} onChange=${put('kind')}>
                <option value="READ">${t('read')}</option><option value="WRITE">${t('write')}</option></select>
            <input class="wide" aria-label=${t('Key')} placeholder=${t('key')} value=${key} onInput=${put('key')} />
        </div>
        <p role="status">${key && (why
            ? html`<strong>${t('Yes,')}</strong> ${t('via the role {0}', why.role)}
                ${why.permission && html` (<${Keys} of=${why.permission} />)`}`
            : html`<strong class="bad">${t('No.')}</strong> ${t('None of the user’s roles permits it.')}`)}
            ${key && !access.isOn
                && html`<small> ${t('Permissions are not enforced while authentication is disabled.')}</small>`}</p>`;
}

/** The command that revokes a permission. */
function revokeCommand(role, key, end) {
    if (!end) {
        return {balsa: `role revoke-permission ${role} ${quoted(key)}`};
    }
    if (end === '\0') {
        return key === '\0'
            ? {balsa: `role revoke-permission --prefix ${role} ""`}
            : {balsa: `role revoke-permission --from-key ${role} ${quoted(key)}`};
    }
    return end === after(key)
        ? {balsa: `role revoke-permission --prefix ${role} ${quoted(key)}`}
        : {balsa: `role revoke-permission ${role} ${quoted(key)} ${quoted(end)}`};
}

/** The dialogs. Each has fields, and builds a request from their values. */
function dialogs(access) {
    const roles = access.roles.map(({name}) => name);
    return {
        addUser: () => ({
            title: t('Add a user'), verb: t('Add'),
            fields: [{name: 'name', label: t('Name')}, {name: 'password', label: t('Password'), type: 'password'}],
            request: typed => ({call: 'auth/user/add', body: typed,
                balsa: `user add ${quoted(ofText(typed.name))}`}),
        }),
        changePassword: name => ({
            title: t('Change the password of {0}', name), verb: t('Change'),
            fields: [{name: 'password', label: t('New password'), type: 'password'}],
            request: typed => ({call: 'auth/user/changepw', body: {name, ...typed},
                balsa: `user passwd ${quoted(ofText(name))}`}),
        }),
        grantRole: user => ({
            title: t('Grant a role to {0}', user), verb: t('Grant'),
            fields: [{name: 'role', label: t('Role'), options: roles.includes(ROOT) ? roles : [...roles, ROOT]}],
            request: typed => ({call: 'auth/user/grant', body: {user, ...typed},
                balsa: `user grant-role ${quoted(ofText(user))} ${quoted(ofText(typed.role))}`}),
        }),
        revokeRole: (name, role) => ({
            title: t('Revoke the role {1} from {0}?', name, role), verb: t('Revoke'), isDangerous: true, fields: [],
            request: () => ({call: 'auth/user/revoke', body: {name, role},
                balsa: `user revoke-role ${quoted(ofText(name))} ${quoted(ofText(role))}`}),
        }),
        deleteUser: name => ({
            title: t('Delete the user {0}?', name), verb: t('Delete'), isDangerous: true, fields: [],
            request: () => ({call: 'auth/user/delete', body: {name},
                balsa: `user delete ${quoted(ofText(name))}`}),
        }),
        addRole: () => ({
            title: t('Add a role'), verb: t('Add'), fields: [{name: 'name', label: t('Name')}],
            request: typed => ({call: 'auth/role/add', body: typed,
                balsa: `role add ${quoted(ofText(typed.name))}`}),
        }),
        deleteRole: role => ({
            title: t('Delete the role {0}?', role), verb: t('Delete'), isDangerous: true, fields: [],
            request: () => ({call: 'auth/role/delete', body: {role},
                balsa: `role delete ${quoted(ofText(role))}`}),
        }),
        permit: name => ({
            title: t('Grant a permission to {0}', name), verb: t('Grant'),
            fields: [
                {name: 'permType', label: t('Access type'), options: Object.keys(KINDS)},
                {name: 'prefix', label: t('Key prefix'), isOptional: true},
            ],
            request: ({permType, prefix}) => {
                const key = ofText(prefix);
                const range = {key: btoa(key || '\0'), range_end: btoa(after(key))};
                const access = {READ: 'read', WRITE: 'write', READWRITE: 'readwrite'}[permType];
                const role = quoted(ofText(name));
                return {
                    call: 'auth/role/grant',
                    body: {name, perm: {permType, ...range}},
                    balsa: `role grant-permission --access ${access} --prefix ${role} ${quoted(key)}`,
                };
            },
        }),
        forbid: (role, {key, end}) => ({
            title: t('Revoke the permission for {1} from {0}?', role, key === '\0' ? t('all keys') : shown(key)),
            verb: t('Revoke'), isDangerous: true, fields: [],
            request: () => ({call: 'auth/role/revoke', body: {role, key: btoa(key), range_end: btoa(end)},
                ...revokeCommand(quoted(ofText(role)), key, end)}),
        }),
        enable: () => ({
            title: t('Enable authentication?'), verb: t('Enable'), fields: [],
            text: t('Requests will then require a user whose roles permit them. The user root must exist and have the role root.'),
            request: () => ({call: 'auth/enable', body: {}, balsa: 'auth enable'}),
        }),
        disable: () => ({
            title: t('Disable authentication in the cluster {0}?', connection.cluster),
            verb: t('Disable'), isDangerous: true, fields: [],
            text: t('Anyone who can reach a member will be able to read and write all keys.'),
            request: () => ({call: 'auth/disable', body: {}, balsa: 'auth disable'}),
        }),
    };
}

function AccessDialog({title, verb, isDangerous, text, fields, request, onClose, onDone}) {
    const first = fields.map(({name, options}) => [name, options?.[0] ?? '']);
    const [typed, set] = useState(Object.fromEntries(first));
    const isReady = fields.every(({name, isOptional}) => isOptional || typed[name]);
    return html`
        <${Change} title=${title} verb=${verb} isDangerous=${isDangerous} isReady=${isReady}
            request=${request(typed)} onClose=${onClose} onDone=${onDone}>
            ${text && html`<p>${text}</p>`}
            ${fields.map(({name, label, type, options}) => {
                const onInput = event => set(old => ({...old, [name]: event.target.value}));
                return html`
                    <${Field} label=${label}>${options
                        ? html`<select value=${typed[name]} onChange=${onInput}>
                            ${options.map(option => html`
                                <option value=${option}>${KINDS[option] ? t(KINDS[option]) : option}</option>`)}
                            </select>`
                        : html`<input type=${type ?? 'text'} autocomplete="off" value=${typed[name]}
                            onInput=${onInput} />`}<//>`;
            })}
        <//>`;
}

/** For a user without the role `root`, who cannot list the others. */
function OwnAccess() {
    const {user, grants: {roles, permissions}} = connection;
    const columns = [
        {name: t('Keys'), cell: each => html`<${Keys} of=${each} />`},
        {name: t('Access type'), cell: ({kind}) => t(KINDS[kind])},
    ];
    return html`
        <${Title} title=${t('Access')}>${t('You are logged in as {0}.', user)}<//>
        <${Card} title=${t('Your permissions')} aside=${roles.map(role => html`<span class="tag">${role}</span>`)}>
            ${permissions.length
                ? html`<${Table} caption=${t('Your permissions')} columns=${columns} rows=${permissions} id=${JSON.stringify} />`
                : html`<${Empty} icon="access">${t('Your roles grant access to no keys.')}<//>`}
        <//>`;
}

export default function Access({route}) {
    return isRoot() ? html`<${UsersAndRoles} route=${route} />` : html`<${OwnAccess} />`;
}

function UsersAndRoles({route}) {
    const [dialog, open] = useState(null);
    const {value: access, error, reload} = useLive(load, [], 10_000);
    if (!access) {
        return html`<${Title} title=${t('Access')} /><${Failure} error=${error} />`;
    }
    const kinds = dialogs(access);
    const button = (text, dialog, label) => connection.changes && html`
        <button class="quiet ${dialog.isDangerous ? 'danger' : ''}" aria-label=${label ?? text}
            onClick=${() => open(dialog)}>${text}</button>`;
    const users = [
        {name: t('User'), kind: 'narrow', cell: ({name}) => html`<strong>${name}</strong>`},
        {name: t('Roles'), cell: ({name, roles}) => html`
            ${roles.map(role => html`
                <span class="tag">${role}${button('×', kinds.revokeRole(name, role), t('Revoke {0}', role))}</span>`)}
            ${button(t('Add a role …'), kinds.grantRole(name))}`},
        {name: '', kind: 'end', cell: ({name}) => html`
            ${button(t('Password'), kinds.changePassword(name))} ${button(t('Delete'), kinds.deleteUser(name))}`},
    ];
    const roles = [
        {name: t('Role'), kind: 'narrow', cell: ({name}) => html`<strong>${name}</strong>`},
        {name: t('Permissions'), cell: ({name, permissions}) => html`
            ${permissions.map(each => html`
                <span class="tag">
                    ${t(KINDS[each.kind])} <${Keys} of=${each} />
                    ${button('×', kinds.forbid(name, each), t('Revoke'))}
                </span>`)}
            ${name === ROOT ? t('everything') : button(t('Grant permission …'), kinds.permit(name))}`},
        {name: '', kind: 'end', cell: ({name}) => button(t('Delete'), kinds.deleteRole(name))},
    ];
    const filter = toText(route.filter ?? '') ?? '';
    const list = (title, columns, all, action) => {
        const rows = all.filter(({name, roles: own = []}) => [name, ...own].some(each => each.includes(filter)));
        return html`
            <${Card} title=${title} aside=${connection.changes && html`
                <button onClick=${() => open(action)}>${action.title}</button>`}>
                ${rows.length
                    ? html`<${Table} caption=${title} columns=${columns} rows=${rows} id=${({name}) => name} />`
                    : html`<${Empty}>${all.length ? t('Nothing matches the filter.') : t('None yet.')}<//>`}
            <//>`;
    };
    return html`
        <${Title} title=${t('Access')} actions=${html`
            <${Filter} placeholder=${t('Filter by user or role')} />
            ${connection.changes && html`
                <button class=${access.isOn ? 'danger' : 'main'}
                    onClick=${() => open(access.isOn ? kinds.disable() : kinds.enable())}>
                    ${access.isOn ? t('Disable authentication') : t('Enable authentication')}</button>`}`} />
        <${Notice} level=${access.isOn ? 'good' : 'warning'}>${access.isOn
            ? t('Authentication is enabled: requests require a user whose roles permit them.')
            : t('Authentication is disabled: anyone who can reach a member can read and write everything. To enable it, first add the user root with the role root.')}<//>
        <${Failure} error=${error} />
        ${list(t('Users'), users, access.users, kinds.addUser())}
        ${list(t('Roles'), roles, access.roles, kinds.addRole())}
        ${access.users.length > 0 && html`
            <${Card} title=${t('Check permissions')} kind="padded"><${PermissionCheck} access=${access} route=${route} /><//>`}
        ${dialog && html`
            <${AccessDialog} key=${dialog.title} ...${dialog} onClose=${() => open(null)} onDone=${reload} />`}`;
}
