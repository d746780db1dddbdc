/** What can be restored, and a download of the store. */
import {html, useRef, useState} from './preact.js';
import {Commands, download} from './actions.js';
import {connection, isLeaderless, read, stream} from './api.js';
import {toArray} from './bytes.js';
import {Card, Failure, Notice, Stat, Title} from './components.js';
import {BackupAge} from './overview.js';
import {isRoot} from './permissions.js';
import {count, dateTime, duration, size, t} from './i18n.js';

/** Downloads the store as one file, which `balsa restore` and etcd's tools read. */
function Snapshot() {
    const [state, set] = useState({});
    const running = useRef(null);
    const save = async () => {
        running.current = new AbortController();
        const parts = [];
        let bytes = 0;
        try {
            // A member that is cut off would send old data.
            await read('kv/range', {key: btoa('\0'), count_only: true}, running.current.signal);
            for await (const {blob} of stream('maintenance/snapshot', {}, running.current.signal)) {
                const part = toArray(atob(blob ?? ''));
                parts.push(new Blob([part]));
                bytes += part.length;
                set({bytes});
            }
            download(`balsa-${new Date().toISOString().slice(0, 10)}.db`, parts);
            set({done: bytes});
        } catch (error) {
            set(running.current.signal.aborted ? {} : {error});
        }
    };
    return html`
        <${Card} title=${t('Snapshot')} kind="padded">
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
                call="maintenance/snapshot" body=${{}} pipe="jq -r '.result.blob // empty' | base64 -d > balsa.db" />
        <//>`;
}

/** The times to which the continuous backup can restore the store. */
function Span({verdict}) {
    const {backup_age_seconds: age, backup_oldest_unix_seconds: oldest, backup_revision: revision} = verdict;
    const [first, last] = [1000 * oldest, Math.max(1000 * oldest, Date.now() - 1000 * age)];
    const time = new Date(last).toISOString().replace(/\.\d+/, '');
    return html`
        <dl class="stats">
            <${BackupAge} verdict=${verdict}>${t('Every earlier write is in the backup')}<//>
            <${Stat} name=${t('Restorable span')} value=${duration((last - first) / 1000)}>${t('since {0}', dateTime(first))}<//>
            <${Stat} name=${t('Latest revision')} value=${count(revision)}>
                ${t('verified since {0}', dateTime(1000 * verdict.backup_checked_unix_seconds))}<//>
        </dl>
        <${Card} title=${t('Point-in-time restore')} kind="padded">
            <p>${t('The store can be restored as it was at any time in this span.')}</p>
            <div class="timeline"><time>${dateTime(first)}</time><span></span><time>${dateTime(last)}</time></div>
            <${Commands} balsa=${`restore $BALSA_BACKUP_URL --time ${time} --data-dir restored`} />
        <//>`;
}

export default function Backups() {
    const {verdict} = connection;
    const problems = verdict?.problems.filter(({kind}) => kind.startsWith('BACKUP_')) ?? [];
    const exists = verdict?.backup_age_seconds !== undefined;
    return html`
        <${Title} title=${t('Backups')} />
        ${problems.map(each => html`<${Notice}><span lang="en">${each.description} ${each.remedy}</span><//>`)}
        ${exists && html`<${Span} verdict=${verdict} />`}
        ${!exists && problems.length === 0 && html`
            <${Notice}>${!verdict || isLeaderless()
                ? t('The state of the backup is unknown, because only the leader reports it.')
                : t('The cluster has no backup yet. For a continuous backup, set backup.url on all members.')}<//>`}
        ${isRoot() && html`<${Snapshot} />`}`;
}
