/** Membership: adding, promoting and removing members, leadership transfer, and backups. */
import {html, useRef, useState} from './preact.js';
import {Change, Commands, Copy, download, quoted} from './actions.js';
import {change, connection, stream} from './api.js';
import {ofText, toArray} from './bytes.js';
import {Health, MemberTable, loadCluster} from './overview.js';
import {Dialog, Failure, Field, Title, useLive} from './components.js';
import {size, t} from './i18n.js';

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
            <${Field} label=${t('Peer address')} hint=${t('Host and port, such as 10.0.0.4:2380.')}>
                <input autofocus value=${address} onInput=${event => setAddress(event.target.value)} />
            <//>
            <label><input type="checkbox" checked=${isLearner} onChange=${() => setLearner(!isLearner)} />
                ${' '}${t('Keep it as a learner: it replicates data but does not vote.')}</label>
        <//>`;
}

/** Avoids `URL`, which drops default ports. */
function peerAddress({peerURLs}) {
    return peerURLs[0].replace(/^\w+:\/\//, '');
}

/** It gets its id from the others, which recognize it by its address. */
function startCommand({member, members}) {
    const peers = members.filter(({ID}) => ID !== member.ID).map(peerAddress);
    return `balsa serve --name member-${member.ID} --listen-addr ${quoted(peerAddress(member))}`
        + ` --join ${quoted(peers.join(','))}`;
}

/** How to start the member that was added. */
function Added({response, onClose}) {
    const command = startCommand(response);
    return html`
        <${Dialog} title=${t('Member {0} was added', response.member.ID)} onClose=${onClose}>
            <p>${t('Start it on its host:')}</p>
            <pre>${command}</pre>
            <p>${t('Also set its client address, and the same transport, secret and TLS settings as on the other members.')}</p>
            <div class="buttons">
                <${Copy} text=${command} />
                <button class="main" onClick=${onClose}>${t('Done')}</button>
            </div>
        <//>`;
}

/** The actions available for a member, each with its dialog text and request. */
function actions(member, members) {
    const {ID, isLearner, status} = member;
    const leader = members.find(each => each.status?.leader === each.ID);
    const found = [];
    if (isLearner) {
        found.push({
            verb: t('Promote'),
            title: t('Promote member {0} to voter?', ID),
            text: t('It will count towards the quorum. It must have caught up with the leader.'),
            request: {call: 'cluster/member/promote', body: {ID}, balsa: `cluster promote ${ID}`},
        });
    } else if (leader && leader !== member && status) {
        found.push({
            verb: t('Make leader'),
            title: t('Transfer leadership to member {0}?', ID),
            text: t('Writes pause briefly. No data is lost.'),
            request: {call: 'maintenance/transfer-leadership', body: {targetID: ID}, balsa: `cluster transfer ${ID}`},
            address: leader.address,
        });
    }
    found.push({
        verb: t('Remove'),
        isDangerous: true,
        title: t('Remove member {0} permanently?', ID),
        text: t('Its id can never be reused. Stop its process afterwards. To restore the cluster size, add a new member.'),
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
        <p>${t('A snapshot of all keys, leases, users and roles. Both balsa and etcd can restore it.')}</p>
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
    const {value: cluster, error, reload} = useLive(loadCluster, [], 3000);
    const members = cluster?.members;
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
            <${Health} verdict=${cluster.verdict} />
            <${MemberTable} members=${members} more=${more} />`}
        <${Backup} />
        ${dialog === 'add' && html`
            <${AddMember} onClose=${close} onDone=${response => {
                reload();
                open({response});
            }} />`}
        ${dialog?.response && html`<${Added} response=${dialog.response} onClose=${close} />`}
        ${dialog?.request && html`
            <${Change} ...${dialog} onClose=${close} onDone=${reload}
                execute=${() => change(dialog.request.call, dialog.request.body, dialog.address)}>
                <p>${dialog.text}</p>
            <//>`}`;
}
