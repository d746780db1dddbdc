/** Membership: adding, promoting and removing members, and leadership transfer. */
import {html, useState} from './preact.js';
import {Change, Copy, quoted} from './actions.js';
import {connection, memberName, read, refreshHealth} from './api.js';
import {ofText} from './bytes.js';
import {Health, condition, role} from './overview.js';
import {Badge, Card, Dialog, Failure, Field, Notice, Table, Title, useLive} from './components.js';
import {Icon} from './icons.js';
import {mayAdminister} from './permissions.js';
import {t} from './i18n.js';

function AddMember({onClose, onDone}) {
    const [address, setAddress] = useState('');
    const [isLearner, setLearner] = useState(false);
    const promotion = isLearner ? '' : ' --promote';
    const request = {
        call: 'cluster/member/add',
        body: {peerURLs: [`http://${address}`], isLearner},
        // The page cannot choose an id: it does not know those of removed members.
        balsa: `member add --no-wait${promotion} $NEW_ID=${quoted(ofText(address))}`,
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
function actions({id, voter, state}, verdict) {
    const name = memberName(id);
    const found = [];
    if (!voter) {
        found.push({
            verb: t('Promote'),
            title: t('Promote {0} to voter?', name),
            text: t('It will count towards the quorum. It must have caught up with the leader.'),
            request: {call: 'cluster/member/promote', body: {ID: id}, balsa: `member promote ${id}`},
        });
    } else if (id !== verdict.leader && state === 'UP') {
        found.push({
            verb: t('Make leader'),
            title: t('Transfer leadership to {0}?', name),
            text: t('Writes pause briefly. No data is lost.'),
            request: {call: 'balsa.v1.AdminService/Transfer', body: {to: id}, balsa: `cluster transfer ${id}`},
        });
    }
    if (verdict.members.length > 1) {
        found.push({
            verb: t('Remove'),
            isDangerous: true,
            title: t('Remove {0} from the cluster {1}?', name, connection.cluster),
            text: t('Its id can never be reused. Stop its process afterwards. To restore the cluster size, add a new member.'),
            warning: state === 'UP' && t('This member is healthy.'),
            request: {call: 'cluster/member/remove', body: {ID: id}, balsa: `member remove ${id}`},
        });
    }
    return found;
}

/** `listed` is etcd's member list, which has the addresses. */
function MemberTable({verdict, listed, onAction}) {
    const url = kind => ({id}) => html`<code>${listed.find(({ID}) => ID === id)?.[kind]?.[0] ?? '–'}</code>`;
    const columns = [
        {name: t('Member'), kind: 'word', cell: ({id, name}) => html`
            <strong>${name || t('not started yet')}</strong> <small>${t('id {0}', id)}</small>`},
        {name: t('Role'), kind: 'word', cell: member => (member.id === verdict.leader
            ? html`<span class="leads"><${Icon} name="leader" /> ${role(member, verdict)}</span>`
            : role(member, verdict))},
        {name: t('State'), kind: 'word', cell: member => {
            const {level, text} = condition(member);
            return html`<${Badge} level=${level}>${text}<//>`;
        }},
        {name: t('Client URL'), cell: url('clientURLs')},
        {name: t('Peer URL'), kind: 'minor', cell: url('peerURLs')},
        {name: t('Version'), kind: 'word minor', cell: ({version}) => version || '–'},
        {name: '', kind: 'end', cell: member => mayAdminister() && verdict.leader !== '0'
            && actions(member, verdict).map(action => html`
                <button class="quiet ${action.isDangerous ? 'danger' : ''}" aria-label=${`${action.verb} ${member.id}`}
                    onClick=${() => onAction(action)}>${action.verb}</button>`)},
    ];
    return html`
        <${Card}><${Table} caption=${t('Members')} columns=${columns} rows=${verdict.members} id=${({id}) => id} /><//>`;
}

export default function Members() {
    const [dialog, open] = useState(null);
    const {verdict} = connection;
    const {value, error} = useLive(
        signal => read('cluster/member/list', {}, signal), [verdict?.members.length], 5000);
    const close = () => open(null);
    return html`
        <${Title} title=${t('Members')} actions=${mayAdminister() && html`
            <button class="main" onClick=${() => open('add')}><${Icon} name="plus" />${t('Add a member')}</button>`} />
        <${Health} verdict=${verdict} />
        ${verdict?.members.length > 0 && html`
            <${Failure} error=${error} />
            <${MemberTable} verdict=${verdict} listed=${value?.members ?? []} onAction=${open} />`}
        ${dialog === 'add' && html`
            <${AddMember} onClose=${close} onDone=${response => {
                refreshHealth();
                open({response});
            }} />`}
        ${dialog?.response && html`<${Added} response=${dialog.response} onClose=${close} />`}
        ${dialog?.request && html`
            <${Change} ...${dialog} onClose=${close} onDone=${refreshHealth}>
                ${dialog.warning && html`<${Notice}>${dialog.warning}<//>`}
                <p>${dialog.text}</p>
            <//>`}`;
}
