/** A live view of key changes. */
import {html, useEffect, useRef, useState} from './preact.js';
import {Commands, quoted} from './actions.js';
import {Bytes} from './bytes.js';
import {PrefixForm, changeOf, currentRevision, selection, watch} from './events.js';
import {Badge, Card, Empty, Failure, Filter, Notice, Table, Title} from './components.js';
import {Preview} from './formats.js';
import {link} from './router.js';
import {clockTime, count, many, t} from './i18n.js';

/** Older changes are dropped. */
const CHANGES_MAX = 1000;
const RETRY_MILLIS = 1000;

/**
 * Watches `range` until `signal` aborts. After a temporary failure it resumes from the last revision seen, so
 * nothing is missed, unless the history was compacted meanwhile.
 */
async function follow(range, {onChanges, onState}, signal) {
    let next = null;
    while (!signal.aborted) {
        try {
            next ??= await currentRevision(signal) + 1;
            for await (const events of watch({...range, start_revision: String(next)}, false, signal)) {
                next = events.length ? Number(events.at(-1).kv.mod_revision) + 1 : next;
                onChanges(events.map(changeOf));
            }
        } catch (error) {
            if (error.compacted) {
                next = Number(error.compacted);
                onState({gapBefore: next});
            } else if (error.isTemporary) {
                onState({status: 'reconnecting'});
            } else {
                onState({status: 'stopped', error});
                return;
            }
        }
        await new Promise(resolve => setTimeout(resolve, RETRY_MILLIS));
    }
}

/** The latest `changes`, the `total` number of all, and the `status`. Renders at most once per frame. */
function useChanges(range) {
    const latest = useRef({changes: [], total: 0, status: 'connecting'});
    const [state, set] = useState(latest.current);
    const frame = useRef(0);
    const onState = fields => {
        latest.current = {...latest.current, ...fields};
        cancelAnimationFrame(frame.current);
        frame.current = requestAnimationFrame(() => set(latest.current));
    };
    useEffect(() => {
        const end = new AbortController();
        const onChanges = found => {
            const {changes, total} = latest.current;
            const time = new Date();
            const rows = found.map((each, at) => ({...each, time, id: total + at})).reverse();
            onState({changes: [...rows, ...changes].slice(0, CHANGES_MAX), total: total + rows.length, status: 'live'});
        };
        follow(range, {onChanges, onState}, end.signal);
        return () => end.abort();
    }, []);
    return {...state, clear: () => onState({changes: [], gapBefore: null})};
}

function Status({status}) {
    const [level, text] = {
        connecting: ['', t('Connecting …')],
        live: ['good', t('Live')],
        paused: ['', t('Paused')],
        reconnecting: ['warning', t('Reconnecting …')],
        stopped: ['bad', t('Stopped')],
    }[status];
    return html`<span role="status"><${Badge} level=${level}>${text}<//></span>`;
}

function Changes({name, range, filter}) {
    const live = useChanges(range);
    const [paused, pause] = useState(null);
    const {changes} = paused ?? live;
    const shown = changes.filter(({key, value}) => key.includes(filter) || value?.includes(filter));
    const missed = paused ? live.total - paused.total : 0;
    const clear = () => {
        live.clear();
        pause(paused && {changes: [], total: live.total});
    };
    const columns = [
        {name: t('Key'), kind: 'key', cell: ({key}) => html`<a href=${link('keys', {key})}><${Bytes} of=${key} /></a>`},
        {name: t('Value'), kind: 'preview', cell: ({value}) => html`<${Preview} of=${value} />`},
        {name: t('Revision'), kind: 'number', cell: ({revision}) => revision},
        {name: t('Time'), kind: 'narrow', cell: ({time}) => clockTime(time)},
    ];
    return html`
        <${PrefixForm} view="watch" name=${name} verb=${t('Watch')}>
            <${Filter} placeholder=${t('Filter by key or value')} />
            <span class="space"></span>
            ${missed > 0 && html`<small>${many(missed, '{0} change while paused', '{0} changes while paused')}</small>`}
            <${Status} status=${paused && live.status === 'live' ? 'paused' : live.status} />
            <button onClick=${() => pause(paused ? null : live)}>${paused ? t('Resume') : t('Pause')}</button>
            <button onClick=${clear}>${t('Clear')}</button>
        <//>
        <${Failure} error=${live.error} />
        ${live.gapBefore && html`
            <${Notice}>${t('Changes before revision {0} may be missing, because they were compacted.', count(live.gapBefore))}<//>`}
        <${Card}>
            ${shown.length
                ? html`<${Table} caption=${t('Changes')} columns=${columns} rows=${shown} id=${({id}) => id} />`
                : html`<${Empty} icon="watch">${changes.length ? t('Nothing matches the filter.')
                    : live.status === 'live' && t('Changes appear here in real time.')}<//>`}
            ${changes.length === CHANGES_MAX && html`
                <p class="more">${t('Only the last {0} changes are kept.', count(CHANGES_MAX))}</p>`}
        <//>`;
}

export default function Watch({route}) {
    const {name, range} = selection(route);
    const option = range.range_end ? ' --prefix' : '';
    return html`
        <${Title} title=${t('Watch')}>${name ? html`<${Bytes} of=${name} />` : t('All keys')}<//>
        <${Changes} key=${JSON.stringify(range)} name=${name} range=${range} filter=${route.filter ?? ''} />
        <${Commands} balsa=${`watch${option} ${quoted(name)}`} call="watch" body=${{create_request: range}} />`;
}
