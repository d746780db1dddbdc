/** A one-sentence health summary of the cluster, and its members. */
import {html} from './preact.js';
import {fetchJson, connection, findMembers, invalidateMembers} from './api.js';
import {Failure, Table, Title, useLive, usePainted} from './components.js';
import {count, many, size, t} from './i18n.js';

/** A follower that lags by more entries than this is reported. */
const LAG_MAX = 10_000;

/** Cached responses, by address and path. */
const known = new Map();

/** A member's response for `path`, or null. Cached for `millis`. */
function fetchCached(address, path, millis) {
    const url = address + path;
    if (!known.has(url)) {
        known.set(url, fetchJson(address, path).catch(() => null));
        setTimeout(() => known.delete(url), millis);
    }
    return known.get(url);
}

/** A member's `status` and `health`; both are null if it is unreachable. */
async function loadMember(address) {
    const [status, health] = await Promise.all([
        fetchJson(address, 'v3/maintenance/status', {}).catch(() => null),
        fetchCached(address, 'health?serializable=true', 15_000),
    ]);
    return {status, health};
}

/** All members with their status. The current member is queried before the list arrives. */
export async function loadMembers() {
    const nearest = connection.address;
    const first = loadMember(nearest);
    const members = await findMembers();
    const loaded = await Promise.all(members.map(async member => {
        const address = connection.members.get(member.ID);
        const data = address === nearest ? first : address && loadMember(address);
        return {...member, address, ...(await data ?? {status: null, health: null})};
    }));
    if (loaded.some(({status}) => !status)) {
        invalidateMembers();
    }
    return loaded;
}

/** The version, loaded after the first paint. An unpackaged build has none. */
function Version({of: {address, status}}) {
    const isDue = usePainted(Boolean(status));
    const {value} = useLive(async () => isDue && fetchCached(address, 'console/settings.json', 60_000), [isDue, status]);
    return value?.version || '–';
}

function isLeader({status, ID}) {
    return status?.leader === ID;
}

/** The member's Raft role. */
function role(member) {
    if (!member.status) {
        return t('unreachable');
    }
    if (member.isLearner) {
        return t('learner');
    }
    return isLeader(member) ? t('leader') : t('follower');
}

/** The highest commit index that any member reports. */
function committed(members) {
    return Math.max(...members.map(({status}) => Number(status?.raftIndex ?? 0)));
}

/** The entries that a member still has to apply. */
export function lag(member, members) {
    return member.status ? committed(members) - Number(member.status.raftAppliedIndex ?? 0) : null;
}

/** Summarizes the most severe condition, with advice. */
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
            state: t('The cluster has no leader.'),
            advice: left < needed
                ? t('{0} of {1} voters are reachable, and a quorum needs {2}. Restart member {3}.',
                    left, voters.length, needed, names)
                : t('An election should resolve this within seconds. If not, check connectivity between the members.'),
        };
    }
    if (errors.some(error => error.includes('CORRUPT'))) {
        return {
            level: 'bad',
            state: t('Data corruption: members are inconsistent.'),
            advice: t('Members that diverged from the majority have stopped. Replace each with a new member.'),
        };
    }
    if (errors.some(error => error.includes('NOSPACE'))) {
        return {
            level: 'bad',
            state: t('The storage quota is exhausted, and puts are rejected.'),
            advice: t('Delete keys and compact the history, or raise the quota on all members.'),
        };
    }
    if (members.some(member => member.health?.disk)) {
        const full = members.filter(member => member.health?.disk).map(member => member.ID).join(', ');
        return {
            level: 'bad',
            state: t('The disk of member {0} is not writable.', full),
            advice: t('Free up disk space. No data is lost, and the member recovers automatically.'),
        };
    }
    if (down.length) {
        return {
            level: 'warning',
            state: t('Member {0} is unreachable. The cluster is available.', names),
            advice: left > needed
                ? many(left - needed, 'It can tolerate one more failure. Restart the member, or remove it.',
                    'It can tolerate {0} more failures. Restart the member, or remove it.')
                : t('One more voter failure would lose quorum. Restart the member, or remove it.'),
        };
    }
    const behind = members.filter(member => lag(member, members) > LAG_MAX);
    if (behind.length) {
        return {
            level: 'warning',
            state: t('Member {0} is lagging.', behind.map(member => member.ID).join(', ')),
            advice: t('It is catching up. If this persists, check its disk and network.'),
        };
    }
    if (voters.length === 1) {
        return {
            level: 'good',
            state: t('The cluster is healthy, with one member.'),
            advice: t('The data is not replicated. Add two more members to tolerate the failure of any one.'),
        };
    }
    return {
        level: 'good',
        state: t('The cluster is healthy. All {0} members are reachable.', members.length),
        advice: many(voters.length - needed, 'It tolerates the failure of any one member.',
            'It tolerates the failure of any {0} members.'),
    };
}

export function Health({members}) {
    if (connection.isRemoved) {
        return html`
            <section class="health bad" role="status">
                <strong>${t('The member serving this page is not part of a cluster.')}</strong> ${' '}
                ${[...connection.members.values()].map(address => html`
                    <a href="${address}console/">${t('Continue at {0}', new URL(address).host)}</a> `)}
            </section>`;
    }
    const {level, state, advice} = health(members);
    return html`
        <section class="health ${level}" role="status" elementtiming="health">
            <strong>${state}</strong> <span>${advice}</span>
        </section>`;
}

/** The member table. Other views add their own columns. */
export function MemberTable({members, more = []}) {
    const columns = [
        {name: t('Member'), kind: 'word', cell: ({ID, name, address}) => html`
            <strong>${ID}</strong> <small>${name || t('not started yet')} ${address && new URL(address).host}</small>`},
        {name: t('Role'), kind: 'word', cell: member => html`
            <span class=${member.status ? isLeader(member) && 'leader' : 'bad'}>${role(member)}</span>`},
        {name: t('Lag'), kind: 'number', cell: member => {
            const entries = lag(member, members);
            return entries === null ? '–' : many(entries, '{0} entry', '{0} entries');
        }},
        {name: t('DB size'), kind: 'number', cell: ({status}) => (status ? size(status.dbSize ?? 0) : '–')},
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
    const states = {full: t('full'), stalled: t('stalled')};
    return health.disk || health.status !== 'healthy'
        ? html`<span class="bad">${states[health.disk] ?? health.error}</span>`
        : t('writable');
}

let prefetched = null;

/** Prefetches the members before the view renders. Resolves when they have responded. */
export function begin() {
    prefetched = loadMembers();
    return prefetched.then(() => {}, () => {}); // The view shows the error.
}

function loadNext() {
    const loaded = prefetched ?? loadMembers();
    prefetched = null;
    return loaded;
}

export default function Overview() {
    const {value: members, error} = useLive(loadNext, [], 5000);
    // Loaded lazily, so that it does not delay the first paint.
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
