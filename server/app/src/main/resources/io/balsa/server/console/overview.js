/** How the cluster is, in one sentence, and its members. */
import {html} from './preact.js';
import {ask, connection, findMembers, forgetMembers} from './api.js';
import {Failure, Table, Title, useLive, usePainted} from './parts.js';
import {count, many, size, t} from './words.js';

/** A follower that lacks more entries than this is worth a word. */
const LAG_MAX = 10_000;

/** What members have said, by address and path, for as long as it is good enough. */
const known = new Map();

/** What a member says at `path`, or null. Asks again after `millis`. */
function lately(address, path, millis) {
    const place = address + path;
    if (!known.has(place)) {
        known.set(place, ask(address, path).catch(() => null));
        setTimeout(() => known.delete(place), millis);
    }
    return known.get(place);
}

/** What a member says about itself; `status` and `health` are null if it does not answer. */
async function examineOne(address) {
    const [status, health] = await Promise.all([
        ask(address, 'v3/maintenance/status', {}).catch(() => null),
        lately(address, 'health?serializable=true', 15_000),
    ]);
    return {status, health};
}

/** The members, each with what it says about itself. The nearest is asked before all are known. */
export async function examine() {
    const nearest = connection.address;
    const first = examineOne(nearest);
    const members = await findMembers();
    const examined = await Promise.all(members.map(async member => {
        const address = connection.members.get(member.ID);
        const said = address === nearest ? first : address && examineOne(address);
        return {...member, address, ...(await said ?? {status: null, health: null})};
    }));
    if (examined.some(({status}) => !status)) {
        forgetMembers();
    }
    return examined;
}

/** Nobody waits for the version. A member has none without a package, as in a build. */
function Version({of: {address, status}}) {
    const isDue = usePainted(Boolean(status));
    const {value} = useLive(async () => isDue && lately(address, 'console/settings.json', 60_000), [isDue, status]);
    return value?.version || '–';
}

function isLeader({status, ID}) {
    return status?.leader === ID;
}

/** The part that a member plays. */
function role(member) {
    if (!member.status) {
        return t('does not answer');
    }
    if (member.isLearner) {
        return t('learner');
    }
    return isLeader(member) ? t('leader') : t('follower');
}

/** The last index that any member knows to be committed. */
function committed(members) {
    return Math.max(...members.map(({status}) => Number(status?.raftIndex ?? 0)));
}

/** The entries that a member still has to apply. */
export function lag(member, members) {
    return member.status ? committed(members) - Number(member.status.raftAppliedIndex ?? 0) : null;
}

/** One sentence on the worst that is the case, and what to do about it. */
export function health(members) {
    const voters = members.filter(member => !member.isLearner);
    const needed = Math.floor(voters.length / 2) + 1;
    const down = members.filter(member => !member.status);
    const names = down.map(member => member.ID).join(', ');
    const left = voters.filter(member => member.status).length;
    const errors = members.flatMap(({status}) => status?.errors ?? []);
    const hasLeader = members.some(({status}) => status && status.leader && status.leader !== '0');
    if (!hasLeader) {
        return {
            level: 'bad',
            state: t('The group has no leader.'),
            remedy: left < needed
                ? t('{0} of {1} voters answer, and {2} are needed. Start member {3} again.',
                    left, voters.length, needed, names)
                : t('An election should end this within seconds. If it does not, look at the connections between the members.'),
        };
    }
    if (errors.some(error => error.includes('CORRUPT'))) {
        return {
            level: 'bad',
            state: t('Members have different data.'),
            remedy: t('Members that a majority contradicts have stopped. Replace each with a new one.'),
        };
    }
    if (errors.some(error => error.includes('NOSPACE'))) {
        return {
            level: 'bad',
            state: t('The store is full and refuses new values.'),
            remedy: t('Delete keys, or raise limits.store_bytes_max on all members.'),
        };
    }
    if (members.some(member => member.health?.disk)) {
        const full = members.filter(member => member.health?.disk).map(member => member.ID).join(', ');
        return {
            level: 'bad',
            state: t('The disk of member {0} accepts no writes.', full),
            remedy: t('Make room on it. Nothing is lost, and the member goes on by itself.'),
        };
    }
    if (down.length) {
        return {
            level: 'warning',
            state: t('Member {0} does not answer. The group works.', names),
            remedy: left > needed
                ? many(left - needed, 'It can lose {0} more. Start the member again, or remove it.',
                    'It can lose {0} more. Start the member again, or remove it.')
                : t('If one more voter stops, nothing can be written. Start the member again, or remove it.'),
        };
    }
    const behind = members.filter(member => lag(member, members) > LAG_MAX);
    if (behind.length) {
        return {
            level: 'warning',
            state: t('Member {0} is behind the others.', behind.map(member => member.ID).join(', ')),
            remedy: t('It is catching up. If this lasts, look at its disk and its network.'),
        };
    }
    if (voters.length === 1) {
        return {
            level: 'good',
            state: t('The cluster works, with one member.'),
            remedy: t('No other machine has the data. Two more members survive the loss of any one.'),
        };
    }
    return {
        level: 'good',
        state: t('The cluster works. All {0} members answer.', members.length),
        remedy: many(voters.length - needed, 'It goes on if any one of them stops.',
            'It goes on if any {0} of them stop.'),
    };
}

export function Health({members}) {
    if (connection.isOutside) {
        return html`
            <section class="health bad" role="status">
                <strong>${t('The member of this page belongs to no group.')}</strong> ${' '}
                ${[...connection.members.values()].map(address => html`
                    <a href="${address}console/">${t('Go on at {0}', new URL(address).host)}</a> `)}
            </section>`;
    }
    const {level, state, remedy} = health(members);
    return html`
        <section class="health ${level}" role="status" elementtiming="health">
            <strong>${state}</strong> <span>${remedy}</span>
        </section>`;
}

/** What the members are. Other views add columns of their own. */
export function MemberTable({members, more = []}) {
    const columns = [
        {name: t('Member'), kind: 'word', cell: ({ID, name, address}) => html`
            <strong>${ID}</strong> <small>${address ? new URL(address).host : name || t('not started yet')}</small>`},
        {name: t('Role'), kind: 'word', cell: member => html`
            <span class=${member.status ? isLeader(member) && 'leader' : 'bad'}>${role(member)}</span>`},
        {name: t('Behind'), kind: 'number', cell: member => {
            const entries = lag(member, members);
            return entries === null ? '–' : many(entries, '{0} entry', '{0} entries');
        }},
        {name: t('Store'), kind: 'number', cell: ({status}) => (status ? size(status.dbSize ?? 0) : '–')},
        {name: t('Disk'), kind: 'word', cell: ({status, health}) => diskOf(status, health)},
        {name: t('Term'), kind: 'number', cell: ({status}) => (status ? count(status.raftTerm) : '–')},
        {name: t('Version'), kind: 'word', cell: member => html`<${Version} of=${member} />`},
        ...more,
    ];
    return html`<${Table} caption=${t('Members')} columns=${columns} rows=${members} id=${member => member.ID} />`;
}

function diskOf(status, health) {
    if (!status || !health) {
        return '–';
    }
    const states = {full: t('full'), stalled: t('does not answer')};
    return health.disk || health.status !== 'healthy'
        ? html`<span class="bad">${states[health.disk] ?? health.error}</span>`
        : t('writable');
}

let coming = null;

/** Asks for the members before the view is drawn. Ends when they have answered. */
export function begin() {
    coming = examine();
    return coming.then(() => {}, () => {}); // The view shows the error.
}

function examineNext() {
    const examined = coming ?? examine();
    coming = null;
    return examined;
}

export default function Overview() {
    const {value: members, error} = useLive(examineNext, [], 5000);
    // Not needed for the first picture, so it does not take time from it.
    const isPainted = usePainted(Boolean(members));
    const {value: activity} = useLive(async () => isPainted && import('./activity.js'), [isPainted]);
    return html`
        <${Title} title=${t('Overview')} />
        <${Failure} error=${error} />
        ${members && html`
            <${Health} members=${members} />
            <h2>${t('Members')}</h2>
            <${MemberTable} members=${members} />
            ${activity && html`<${activity.default} />`}`}`;
}
