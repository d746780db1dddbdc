/** A live view of key changes. */
import {html, useEffect, useMemo, useRef, useState} from './preact.js';
import {Commands, quoted} from './actions.js';
import {Bytes, ofText, startingWith, toText} from './bytes.js';
import {currentRevision, watch} from './events.js';
import {Empty, Failure, Table, Title} from './components.js';
import {go, link, replaceRoute} from './router.js';
import {clockTime, many, t} from './i18n.js';

/** Older changes are dropped. */
const CHANGES_MAX = 1000;
const RETRY_MILLIS = 1000;

/**
 * Collects the changes below `prefix`. After a lost connection it resumes from the last revision seen, so
 * nothing is missed. Renders at most once per frame.
 */
function useChanges(prefix) {
    const [state, set] = useState({changes: []});
    const latest = useRef([]);
    useEffect(() => {
        const end = new AbortController();
        let isDrawing = false;
        const draw = () => {
            isDrawing = false;
            set({changes: latest.current, isOn: true});
        };
        const follow = async () => {
            let next = await currentRevision(end.signal) + 1;
            set(old => ({...old, isOn: true}));
            for (;;) {
                try {
                    for await (const changes of watch(startingWith(prefix), String(next), end.signal)) {
                        const time = new Date();
                        const rows = changes.map(each => ({...each, time, id: `${each.revision} ${each.key}`}));
                        latest.current = [...rows.reverse(), ...latest.current].slice(0, CHANGES_MAX);
                        next = Number(changes.at(-1).revision) + 1;
                        if (!isDrawing) {
                            isDrawing = true;
                            requestAnimationFrame(draw);
                        }
                    }
                } catch (error) {
                    if (end.signal.aborted || error.status) {
                        throw error;
                    }
                }
                await new Promise(resolve => setTimeout(resolve, RETRY_MILLIS));
            }
        };
        latest.current = [];
        set({changes: []});
        follow().catch(error => set(old => (end.signal.aborted ? old : {...old, error, isOn: false})));
        return () => end.abort();
    }, [prefix]);
    return {...state, clear: () => set({...state, changes: (latest.current = [])})};
}

export default function Watch({route}) {
    const {in: prefix = '', filter = ''} = route;
    const {changes, error, isOn, clear} = useChanges(prefix);
    const [paused, pause] = useState(null);
    const shown = useMemo(() => {
        const isWanted = ({key, value}) => key.includes(filter) || value?.includes(filter);
        return (paused ?? changes).filter(isWanted);
    }, [paused, changes, filter]);
    const missed = paused ? changes.findIndex(each => each === paused[0]) : 0;
    const onSubmit = event => {
        event.preventDefault();
        go('watch', {in: ofText(new FormData(event.target).get('in'))});
    };
    const columns = [
        {name: t('Time'), kind: 'narrow', cell: ({time}) => clockTime(time)},
        {name: t('Revision'), kind: 'number', cell: ({revision}) => revision},
        {name: t('Key'), cell: ({key}) => html`<a href=${link('keys', {key})}><${Bytes} of=${key} /></a>`},
        {name: t('Value'), cell: ({value}) => (value === null
            ? html`<span class="bad">${t('deleted')}</span>`
            : html`<${Bytes} of=${value} />`)},
    ];
    return html`
        <${Title} title=${t('Watch')}>${prefix ? html`<${Bytes} of=${prefix} />` : t('All keys')}<//>
        <form class="bar" onSubmit=${onSubmit}>
            <input type="search" name="in" key=${prefix} aria-label=${t('Key prefix')}
                placeholder=${t('Key prefix …')} defaultValue=${toText(prefix) ?? ''} />
            <button>${t('Watch')}</button>
            <input type="search" aria-label=${t('Filter')} placeholder=${t('Filter')} defaultValue=${toText(filter)}
                onInput=${event => replaceRoute('watch', {...route, filter: ofText(event.target.value)})} />
            <button type="button" aria-pressed=${Boolean(paused)} onClick=${() => pause(paused ? null : changes)}>
                ${paused ? t('Resume') : t('Pause')}</button>
            <button type="button" onClick=${clear}>${t('Clear')}</button>
        </form>
        <${Failure} error=${error} />
        ${missed !== 0 && html`
            <p class="weak">${many(missed < 0 ? CHANGES_MAX : missed,
                '{0} change while paused', '{0} changes while paused')}</p>`}
        ${shown.length
            ? html`<${Table} caption=${t('Changes')} columns=${columns} rows=${shown} id=${({id}) => id} />`
            : html`<${Empty}>${isOn ? t('Changes appear here in real time.')
                : t('Connecting …')}<//>`}
        <${Commands} balsa=${`watch --prefix ${quoted(prefix)}`} call="watch"
            body=${{create_request: startingWith(prefix)}} />`;
}
