/** The members of the group: adding, promoting and removing them, handing over, and backups. */
import {html, useRef, useState} from './preact.js';
import {Change, Commands, Copy, download, quoted} from './actions.js';
import {change, connection, get, stream} from './api.js';
import {ofText, toArray} from './bytes.js';
import {Health, MemberTable, examine} from './overview.js';
import {Dialog, Failure, Field, Title, useLive} from './parts.js';
import {size, t} from './words.js';

function AddMember({onClose, onDone}) {
    const [address, setAddress] = useState('');
    const [isLearner, setLearner] = useState(false);
    const promotion = isLearner ? '' : ' --promote';
    const request = {
        call: 'cluster/member/add',
        body: {peerURLs: [`http://${address}`], isLearner},
        // The page cannot choose an id: it does not know those of removed members.
        balsa: `cluster add-learner --no-wait${promotion} $NEW_ID=${quoted(ofText(address))}`,
    };
    return html`
        <${Change} title=${t('Add a member')} verb=${t('Add')} isReady=${/:\d+$/.test(address)} request=${request}
            onClose=${onClose} onDone=${onDone}>
            <${Field} label=${t('Its address for other members')} hint=${t('Host and port, as in 10.0.0.4:2380.')}>
                <input autofocus value=${address} onInput=${event => setAddress(event.target.value)} />
            <//>
            <label><input type="checkbox" checked=${isLearner} onChange=${() => setLearner(!isLearner)} />
                ${' '}${t('It stays a learner: it gets the data, and has no vote.')}</label>
        <//>`;
}

/** Not with `URL`, which leaves out the usual ports. */
function peerAddress({peerURLs}) {
    return peerURLs[0].replace(/^\w+:\/\//, '');
}

/** The others refuse a member without the name and the id of their cluster. */
function startCommand({header, member, members}, name) {
    const address = quoted(peerAddress(member));
    const id = BigInt(header.cluster_id).toString(16);
    const peers = members
        .filter(({ID, peerURLs}) => ID !== member.ID && peerURLs)
        .map(each => `${each.ID}=${peerAddress(each)}`);
    return `balsa serve --node-id ${member.ID} --listen-addr ${address} --set cluster.join=true`
        + ` --set cluster.name=${quoted(ofText(name))} --set cluster.id=${id}`
        + ` --set cluster.peers=${quoted(peers.join(','))}`;
}

/** How to start the member that was added. */
function Added({answer, onClose}) {
    const {value: settings, error} = useLive(signal => get('console/settings.json', signal), []);
    const command = settings && startCommand(answer, settings.cluster);
    return html`
        <${Dialog} title=${t('Member {0} was added', answer.member.ID)} onClose=${onClose}>
            <p>${t('Now start it on its machine:')}</p>
            <${Failure} error=${error} />
            ${command && html`<pre>${command}</pre>`}
            <p>${t('Add its address for clients, and what the others have set for transport, secret and TLS.')}</p>
            <div class="buttons">
                ${command && html`<${Copy} text=${command} />`}
                <button class="main" onClick=${onClose}>${t('Done')}</button>
            </div>
        <//>`;
}

/** What can be done with a member: the text of the dialog and the request. */
function actions(member, members) {
    const {ID, isLearner, status} = member;
    const leader = members.find(each => each.status?.leader === each.ID);
    const found = [];
    if (isLearner) {
        found.push({
            verb: t('Promote'),
            title: t('Give member {0} a vote?', ID),
            text: t('It then counts for majorities. It must be up to date.'),
            request: {call: 'cluster/member/promote', body: {ID}, balsa: `cluster promote ${ID}`},
        });
    } else if (leader && leader !== member && status) {
        found.push({
            verb: t('Make leader'),
            title: t('Make member {0} the leader?', ID),
            text: t('Writes wait for a moment. Nothing is lost.'),
            request: {call: 'maintenance/transfer-leadership', body: {targetID: ID}, balsa: `cluster transfer ${ID}`},
            address: leader.address,
        });
    }
    found.push({
        verb: t('Remove'),
        isDangerous: true,
        title: t('Remove member {0} for good?', ID),
        text: t('Its id is never used again. Stop its process afterwards. To have as many members as before, add a new one.'),
        request: {call: 'cluster/member/remove', body: {ID}, balsa: `cluster remove ${ID}`},
    });
    return found;
}

/** Downloads the store as one file, which `balsa snapshot restore` and etcd's tools read. */
function Backup() {
    const [state, set] = useState({});
    const running = useRef(null);
    const save = async () => {
        running.current = new AbortController();
        const parts = [];
        let bytes = 0;
        try {
            for await (const {blob} of stream('maintenance/snapshot', {}, running.current.signal)) {
                const part = toArray(atob(blob ?? ''));
                parts.push(new Blob([part]));
                bytes += part.length;
                set({bytes});
            }
            download(`balsa-${new Date().toISOString().slice(0, 10)}.db`, parts);
            set({done: bytes});
        } catch (error) {
            set({error});
        }
    };
    return html`
        <h2>${t('Backup')}</h2>
        <p>${t('All keys with their leases, users and roles, as a file that balsa and etcd can restore.')}</p>
        <div class="buttons">
            ${state.bytes === undefined
                ? html`<button onClick=${save}>${t('Download a backup')}</button>`
                : html`<button onClick=${() => running.current.abort()}>${t('Stop')}</button>`}
            <span role="status">${state.bytes !== undefined && size(state.bytes)}
                ${state.done && t('Downloaded {0}.', size(state.done))}</span>
        </div>
        <${Failure} error=${state.error} />
        <${Commands} balsa=${'snapshot save balsa.db'}
            call="maintenance/snapshot" body=${{}} pipe="jq -r '.result.blob // empty' | base64 -d > balsa.db" />`;
}

export default function Members() {
    const [dialog, open] = useState(null);
    const {value: members, error, again} = useLive(examine, [], 3000);
    const close = () => open(null);
    const more = connection.changes ? [{
        name: '',
        kind: 'end',
        cell: member => actions(member, members).map(action => html`
            <button class="quiet" aria-label=${`${action.verb} ${member.ID}`} onClick=${() => open(action)}>
                ${action.verb}</button>`),
    }] : [];
    return html`
        <${Title} title=${t('Members')} actions=${html`
            <button onClick=${() => open('add')}>${t('Add a member')}</button>`} />
        <${Failure} error=${error} />
        ${members && html`
            <${Health} members=${members} />
            <${MemberTable} members=${members} more=${more} />`}
        <${Backup} />
        ${dialog === 'add' && html`
            <${AddMember} onClose=${close} onDone=${answer => {
                again();
                open({answer});
            }} />`}
        ${dialog?.answer && html`<${Added} answer=${dialog.answer} onClose=${close} />`}
        ${dialog?.request && html`
            <${Change} ...${dialog} onClose=${close} onDone=${again}
                carryOut=${() => change(dialog.request.call, dialog.request.body, dialog.address)}>
                <p>${dialog.text}</p>
            <//>`}`;
}
