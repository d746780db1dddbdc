/** Changes of keys while they happen. */
import {html, useEffect, useMemo, useRef, useState} from './preact.js';
import {Commands, quoted} from './actions.js';
import {Bytes, ofText, startingWith, toText} from './bytes.js';
import {currentRevision, watch} from './events.js';
import {Empty, Failure, Table, Title} from './parts.js';
import {go, link, refine} from './place.js';
import {clockTime, many, t} from './words.js';

/** Older changes leave the page. */
const CHANGES_MAX = 1000;
const RETRY_MILLIS = 1000;

/**
 * Collects the changes below `folder`. When a connection is lost, it goes on behind the last revision
 * that it has seen, so nothing is missed. Draws at most once a frame, however fast changes come.
 */
function useChanges(folder) {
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
                    for await (const changes of watch(startingWith(folder), String(next), end.signal)) {
                        const time = new Date();
                        const rows = changes.map(each => ({...each, time, id: `${each.revision} ${each.key}`}));
                        latest.current = [...rows.reverse(), ...latest.current].slice(0, CHANGES_MAX);
                        next = Number(changes.at(-1).revision) + 1;
                        if (!isDrawing) {
                            isDrawing = true;
                            requestAnimationFrame(draw);
                        }
                    }
                } catch (problem) {
                    if (end.signal.aborted || problem.status) {
                        throw problem;
                    }
                }
                await new Promise(resolve => setTimeout(resolve, RETRY_MILLIS));
            }
        };
        latest.current = [];
        set({changes: []});
        follow().catch(error => set(old => (end.signal.aborted ? old : {...old, error, isOn: false})));
        return () => end.abort();
    }, [folder]);
    return {...state, clear: () => set({...state, changes: (latest.current = [])})};
}

export default function Watch({place}) {
    const {in: folder = '', filter = ''} = place;
    const {changes, error, isOn, clear} = useChanges(folder);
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
        <${Title} title=${t('Watch')}>${folder ? html`<${Bytes} of=${folder} />` : t('All keys')}<//>
        <form class="bar" onSubmit=${onSubmit}>
            <input type="search" name="in" key=${folder} aria-label=${t('Keys that begin with')}
                placeholder=${t('Keys that begin with …')} defaultValue=${toText(folder) ?? ''} />
            <button>${t('Watch')}</button>
            <input type="search" aria-label=${t('Filter')} placeholder=${t('Filter')} defaultValue=${toText(filter)}
                onInput=${event => refine('watch', {...place, filter: ofText(event.target.value)})} />
            <button type="button" aria-pressed=${Boolean(paused)} onClick=${() => pause(paused ? null : changes)}>
                ${paused ? t('Go on') : t('Pause')}</button>
            <button type="button" onClick=${clear}>${t('Clear')}</button>
        </form>
        <${Failure} error=${error} />
        ${missed !== 0 && html`
            <p class="weak">${many(missed < 0 ? CHANGES_MAX : missed,
                '{0} change since the pause', '{0} changes since the pause')}</p>`}
        ${shown.length
            ? html`<${Table} caption=${t('Changes')} columns=${columns} rows=${shown} id=${({id}) => id} />`
            : html`<${Empty}>${isOn ? t('Changes appear here as soon as somebody makes them.')
                : t('Connecting …')}<//>`}
        <${Commands} balsa=${`watch --prefix ${quoted(folder)}`} call="watch"
            body=${{create_request: startingWith(folder)}} />`;
}
