/** The cluster's verdict on its health, and its members. */
import {html} from './preact.js';
import {fetchJson, connection, findMembers, get, invalidateMembers} from './api.js';
import {Failure, Table, Title, useLive, usePainted} from './components.js';
import {count, many, size, t} from './i18n.js';

/** A member's status; null if this page cannot reach it. */
function loadStatus(address) {
    return fetchJson(address, 'v3/maintenance/status', {}).catch(() => null);
}

/** The cluster's verdict on its health, and its members. */
export async function loadCluster() {
    const [verdict, members] = await Promise.all([get('cluster/health'), loadMembers()]);
    const seen = ({ID}) => verdict.members.find(({id}) => id === ID);
    return {
        verdict,
        members: members.map(member => ({...member, seen: seen(member), isLeader: member.ID === verdict.leader})),
    };
}

/** All members with their status. The current member is queried before the list arrives. */
async function loadMembers() {
    const nearest = connection.address;
    const first = loadStatus(nearest);
    const members = await findMembers();
    const loaded = await Promise.all(members.map(async member => {
        const address = connection.members.get(member.ID);
        const status = address === nearest ? first : address && loadStatus(address);
        return {...member, address, status: await status ?? null};
    }));
    if (loaded.some(({status}) => !status)) {
        invalidateMembers();
    }
    return loaded;
}

/** Whether the cluster has lost the member. That this page cannot reach it means nothing. */
function isLost({seen}) {
    return ['UNREACHABLE', 'ISOLATED'].includes(seen?.state);
}

/** The member's Raft role. */
function role(member) {
    if (isLost(member)) {
        return member.seen.state === 'ISOLATED' ? t('isolated') : t('unreachable');
    }
    if (member.isLearner) {
        return t('learner');
    }
    return member.isLeader ? t('leader') : t('follower');
}

/** The cluster's verdict in one line. Its problems and remedies are in English. */
function headline({status, leader, computed_by: source, failures_tolerated: failures}) {
    if (leader === '0') {
        return {level: 'bad', state: t('The cluster is unavailable, as far as member {0} knows.', source)};
    }
    const [level, state] = {
        HEALTHY: ['good', t('The cluster is healthy.')],
        DEGRADED: ['warning', t('The cluster is degraded.')],
    }[status] ?? ['bad', t('The cluster does not accept writes.')];
    const advice = failures
        ? many(failures, 'It tolerates the failure of one member.', 'It tolerates the failure of {0} members.')
        : t('It tolerates no member failure.');
    return {level, state, advice};
}

export function Health({verdict}) {
    if (connection.isRemoved) {
        return html`
            <section class="health bad" role="status">
                <strong>${t('The member serving this page is not part of a cluster.')}</strong> ${' '}
                ${[...connection.members.values()].map(address => html`
                    <a href="${address}console/">${t('Continue at {0}', new URL(address).host)}</a> `)}
            </section>`;
    }
    const {level, state, advice} = headline(verdict);
    return html`
        <section class="health ${level}" role="status" elementtiming="health">
            <strong>${state}</strong> <span>${advice}</span>
            ${verdict.problems.map(({description, remedy}) => html`<p lang="en">${description} <small>${remedy}</small></p>`)}
        </section>`;
}

/** The member table. Other views add their own columns. */
export function MemberTable({members, more = []}) {
    const columns = [
        {name: t('Member'), kind: 'word', cell: ({ID, name, address}) => html`
            <strong>${ID}</strong> <small>${name || t('not started yet')} ${address && new URL(address).host}</small>`},
        {name: t('Role'), kind: 'word', cell: member => html`
            <span class=${isLost(member) ? 'bad' : member.isLeader && 'leader'}>${role(member)}</span>`},
        {name: t('Lag'), kind: 'number', cell: member => {
            const entries = member.seen?.lag_entries;
            return entries === undefined ? '–' : many(Number(entries), '{0} entry', '{0} entries');
        }},
        {name: t('DB size'), kind: 'number', cell: ({status}) => (status ? size(status.dbSize ?? 0) : '–')},
        {name: t('Disk'), kind: 'word', cell: diskOf},
        {name: t('Term'), kind: 'number', cell: ({status}) => (status ? count(status.raftTerm) : '–')},
        {name: t('Version'), kind: 'word', cell: ({seen}) => seen?.version || '–'},
        ...more,
    ];
    return html`<${Table} caption=${t('Members')} columns=${columns} rows=${members} id=${member => member.ID} />`;
}

function diskOf(member) {
    const problem = {DISK_FULL: t('full'), DISK_STALLED: t('stalled')}[member.seen?.state];
    if (problem) {
        return html`<span class="bad">${problem}</span>`;
    }
    return member.seen && !isLost(member) ? t('writable') : '–';
}

let prefetched = null;

/** Prefetches the members before the view renders. Resolves when they have responded. */
export function begin() {
    prefetched = loadCluster();
    return prefetched.then(() => {}, () => {}); // The view shows the error.
}

function loadNext() {
    const loaded = prefetched ?? loadCluster();
    prefetched = null;
    return loaded;
}

export default function Overview() {
    const {value: cluster, error} = useLive(loadNext, [], 5000);
    // Loaded lazily, so that it does not delay the first paint.
    const isPainted = usePainted(Boolean(cluster));
    const {value: activity} = useLive(async () => isPainted && import('./activity.js'), [isPainted]);
    return html`
        <${Title} title=${t('Overview')} />
        <${Failure} error=${error} />
        ${cluster && html`
            <${Health} verdict=${cluster.verdict} />
            <h2>${t('Members')}</h2>
            <${MemberTable} members=${cluster.members} />
            ${activity && html`<${activity.default} />`}`}`;
}
