/** The cluster's verdict on its health, and a picture of its members. */
import {html} from './preact.js';
import {connection, memberName} from './api.js';
import {Badge, Card, Meter, Stat, Title, useLive, usePainted} from './components.js';
import {Icon} from './icons.js';
import {link} from './router.js';
import {count, duration, many, roughDuration, size, t} from './i18n.js';

/** The verdict as a level, a word and a sentence. `verdict` is null if it is unknown. */
export function summary(verdict) {
    if (!verdict) {
        return {level: 'unknown', word: t('Unknown'), sentence: t('The health of the cluster is unknown.')};
    }
    if (verdict.leader === '0') {
        const sentence = t('The cluster is unavailable, as far as {0} knows.', memberName(verdict.computed_by));
        return {level: 'bad', word: t('Unavailable'), sentence};
    }
    return {
        HEALTHY: {level: 'good', word: t('Healthy'), sentence: t('The cluster is healthy.')},
        DEGRADED: {level: 'warning', word: t('Degraded'), sentence: t('The cluster is degraded.')},
    }[verdict.status] ?? {level: 'bad', word: t('Unavailable'), sentence: t('The cluster does not accept writes.')};
}

function tolerance({failures_tolerated: failures}) {
    return failures
        ? many(failures, 'It tolerates the failure of one member.', 'It tolerates the failure of {0} members.')
        : t('It tolerates no member failure.');
}

/** The verdict with its problems and remedies, which are in English. */
export function Health({verdict}) {
    const {level, sentence} = summary(verdict);
    return html`
        <section class="health ${level}" role="status">
            <${Icon} name=${level} />
            <div>
                <p elementtiming="health"><strong>${sentence}</strong> ${verdict && verdict.leader !== '0' && tolerance(verdict)}</p>
                <ul lang="en">
                    ${verdict?.problems.map(({description, remedy}) => html`<li>${description} <small>${remedy}</small></li>`)}
                </ul>
            </div>
        </section>`;
}

export function role({id, voter}, verdict) {
    if (id === verdict.leader) {
        return t('leader');
    }
    if (!voter) {
        return t('learner');
    }
    return verdict.leader === '0' ? t('voter') : t('follower');
}

/** A member's state, as a level and a text. */
export function condition({state, lag_entries: lag, last_contact_ms_ago: silence}) {
    const behind = Number(lag) > 0 && many(lag, '{0} entry behind', '{0} entries behind');
    switch (state) {
        case 'UP':
            return {level: 'good', text: behind || (lag === undefined ? t('up') : t('in sync'))};
        case 'LAGGING':
            return {level: 'warning', text: behind || t('catching up')};
        case 'UNREACHABLE':
            return {level: 'bad', text: silence ? t('unreachable for {0}', duration(silence / 1000)) : t('unreachable')};
        case 'DISK_FULL':
            return {level: 'bad', text: t('disk full')};
        case 'DISK_STALLED':
            return {level: 'bad', text: t('disk stalled')};
        default:
            return {level: 'bad', text: t('isolated')};
    }
}

function Node({member, verdict}) {
    const isLeader = member.id === verdict.leader;
    const {level, text} = condition(member);
    return html`
        <div class="node ${level} ${isLeader ? 'leader' : ''}">
            <${Icon} name=${isLeader ? 'leader' : 'members'} />
            <div>
                <strong>${memberName(member.id)}</strong>
                <small>${role(member, verdict)}${isLeader && ` · ${t('term {0}', count(verdict.term))}`}</small>
            </div>
            ${(!isLeader || level !== 'good') && html`<${Badge} level=${level}>${text}<//>`}
        </div>`;
}

/** The leader, with a line to each member that it replicates to. */
function Topology({verdict}) {
    const leader = verdict.members.find(({id}) => id === verdict.leader);
    const others = verdict.members.filter(member => member !== leader);
    return html`
        <div class="topology ${leader ? '' : 'leaderless'}">
            ${leader
                ? html`<${Node} member=${leader} verdict=${verdict} />`
                : html`<div class="node vacant"><${Icon} name="leader" /><strong>${t('No leader')}</strong></div>`}
            ${others.length > 0 && html`
                <ul>
                    ${others.map(member => html`
                        <li key=${member.id} class=${condition(member).level}>
                            <${Node} member=${member} verdict=${verdict} /></li>`)}
                </ul>`}
        </div>`;
}

function hasProblem({problems}, ...kinds) {
    return problems.some(({kind}) => kinds.includes(kind));
}

export function Quota({verdict}) {
    const [used, quota] = [Number(verdict.quota_used_bytes), Number(verdict.quota_bytes)];
    const level = hasProblem(verdict, 'NO_SPACE') ? 'bad' : hasProblem(verdict, 'QUOTA_NEARLY_REACHED') ? 'warning' : '';
    const percent = Math.floor(100 * used / quota);
    return quota > 0
        ? html`
            <${Stat} name=${t('Quota used')} value=${used && !percent ? '< 1%' : `${percent}%`} level=${level}>
                <${Meter} share=${used / quota} level=${level} />${t('{0} of {1}', size(used), size(quota))}<//>`
        : html`<${Stat} name=${t('Quota used')} value=${size(used)}>${t('no limit')}<//>`;
}

export function BackupAge({verdict, children}) {
    const {backup_age_seconds: age} = verdict;
    const absent = verdict.leader === '0' ? t('Unknown') : t('None'); // Only the leader knows.
    const value = age === undefined ? absent : t('{0} ago', roughDuration(age));
    const level = hasProblem(verdict, 'BACKUP_OVERDUE') ? 'warning' : '';
    return html`<${Stat} name=${t('Latest backup')} value=${value} level=${level}>${children}<//>`;
}

function Figures({verdict}) {
    const voters = verdict.members.filter(({voter}) => voter);
    const up = verdict.members.filter(({state}) => state === 'UP');
    return html`
        <dl class="stats">
            <${Stat} name=${t('Failures tolerated')} value=${verdict.failures_tolerated}>
                ${t('A quorum is {0} of {1} voters', Math.floor(voters.length / 2) + 1, voters.length)}<//>
            <${Stat} name=${t('Members up')} value=${`${up.length} / ${verdict.members.length}`}>
                <span class="pips">${verdict.members.map(member => html`<i class=${condition(member).level}></i>`)}</span>
            <//>
            <${Quota} verdict=${verdict} />
            <${BackupAge} verdict=${verdict}><a href=${link('backups')}>${t('Backups')}</a><//>
        </dl>`;
}

export default function Overview() {
    const {cluster, verdict} = connection;
    // Loaded lazily, so that it does not delay the first paint.
    const isPainted = usePainted();
    const {value: activity} = useLive(async () => isPainted && import('./activity.js'), [isPainted]);
    return html`
        <${Title} title=${t('Overview')}>${t('Cluster {0}', cluster)}<//>
        <${Health} verdict=${verdict} />
        ${verdict?.members.length > 0 && html`
            <${Figures} verdict=${verdict} />
            <div class="columns">
                <${Card} title=${t('Members')} aside=${html`<a href=${link('members')}>${t('Details')}</a>`}>
                    <${Topology} verdict=${verdict} />
                <//>
                <${Card} title=${t('Recent events')} aside=${t('as seen by {0}', memberName(connection.member))}>
                    ${activity && html`<${activity.Events} />`}
                <//>
            </div>
            ${activity && html`<${activity.Trends} />`}`}`;
}
