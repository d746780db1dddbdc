/** The audit log of the member that serves this page. */
import {html} from './preact.js';
import {connection, get, memberName} from './api.js';
import {Bytes, ofText, toText} from './bytes.js';
import {Badge, Card, Empty, Failure, Filter, Table, Title, useLive} from './components.js';
import {dateTime, t} from './i18n.js';

/** Parses `USER at ADDRESS: ACTION: OUTCOME`. The action may contain anything. */
function parse(text) {
    const [, who, address, what, outcome] = text.match(/^(.*?) at (.*?): (.*): ((?:allowed|rejected|failed).*)$/s) ?? [];
    return who === undefined ? {what: text} : {who, address, what, outcome};
}

export default function Audit({route}) {
    const filter = toText(route.filter ?? '') ?? '';
    const {value, error} = useLive(signal => get('audit', signal), [], 5000);
    const lines = (value?.lines ?? [])
        .map((line, at, all) => ({...line, ...parse(line.text), id: all.length - at}))
        .filter(({text}) => text.includes(filter));
    const columns = [
        {name: t('Time'), kind: 'narrow', cell: ({unix_ms: millis}) => dateTime(millis)},
        {name: t('User'), kind: 'narrow', cell: ({who}) => who},
        {name: t('Source'), kind: 'narrow minor', cell: ({address}) => address},
        {name: t('Action'), cell: ({what}) => html`<${Bytes} of=${ofText(what)} max=${400} />`},
        {name: t('Result'), cell: ({outcome}) => (outcome === 'allowed'
            ? html`<${Badge} level="good">${t('allowed')}<//>`
            : html`<span class="bad">${outcome}</span>`)},
    ];
    return html`
        <${Title} title=${t('Audit')} actions=${value?.enabled && html`<${Filter} placeholder=${t('Filter lines')} />`}>
            ${t('The latest requests to {0}. Each member logs only its own.', memberName(connection.member))}<//>
        <${Failure} error=${error} />
        ${value && html`
            <${Card}>
                ${lines.length
                    ? html`<${Table} caption=${t('Audit')} columns=${columns} rows=${lines} id=${({id}) => id} />`
                    : html`<${Empty} icon="audit">${value.enabled ? t('No matching lines.')
                        : t('Audit logging is disabled. To enable it, set logging.audit = "changes" on the members.')}<//>`}
            <//>`}`;
}
