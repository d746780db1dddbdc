/** What can be restored, and a download of the store. */
import {html, useRef, useState} from './preact.js';
import {Commands, download} from './actions.js';
import {connection, stream} from './api.js';
import {toArray} from './bytes.js';
import {Card, Failure, Notice, Title} from './components.js';
import {BackupAge} from './overview.js';
import {isRoot} from './permissions.js';
import {size, t} from './i18n.js';

/** Downloads the store as one file, which `balsa snapshot restore` and etcd's tools read. */
function Snapshot() {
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

export default function Backups() {
    const {verdict} = connection;
    const overdue = verdict?.problems.find(({kind}) => kind === 'BACKUP_OVERDUE');
    return html`
        <${Title} title=${t('Backups')} />
        ${overdue && html`<${Notice}><span lang="en">${overdue.description} ${overdue.remedy}</span><//>`}
        ${verdict && !overdue && verdict.backup_age_seconds === undefined && html`
            <${Notice}>${t('The cluster has no backup. To make backups automatically, set backup.dir on the members.')}<//>`}
        ${verdict && html`<dl class="stats"><${BackupAge} verdict=${verdict} /></dl>`}
        ${isRoot() && html`<${Snapshot} />`}`;
}
