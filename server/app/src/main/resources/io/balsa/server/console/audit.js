/** The members' audit logs. */
import {html} from './preact.js';
import {fetchJson, connection, findMembers} from './api.js';
import {Bytes, ofText, toText} from './bytes.js';
import {Empty, Failure, Table, Title, useLive} from './components.js';
import {replaceRoute} from './router.js';
import {clockTime, many, t} from './i18n.js';

const LINES_SHOWN = 500;

/** Merges the lines of all members. A user without the role `root` gets the first member's error. */
async function load() {
    await findMembers();
    const errors = [];
    const responses = await Promise.all([...connection.members].map(async ([id, address]) => {
        const response = await fetchJson(address, 'audit').catch(error => errors.push(error) && null);
        return response && {
            ...response,
            lines: response.lines.map((line, at) => ({...line, member: id, id: `${id} ${response.lines.length - at}`})),
        };
    }));
    const found = responses.filter(Boolean);
    if (!found.length) {
        throw errors[0];
    }
    return {
        isOn: found.some(({enabled}) => enabled),
        lines: found.flatMap(({lines}) => lines).sort((a, b) => b.unix_ms - a.unix_ms),
    };
}

/** Parses `USER at ADDRESS: ACTION: OUTCOME`. The action may contain anything. */
function parse(text) {
    const [, who, address, what, outcome] = text.match(/^(.*?) at (.*?): (.*): ((?:allowed|rejected|failed).*)$/s) ?? [];
    return who === undefined ? {what: text} : {who, address, what, outcome};
}

export default function Audit({route}) {
    const filter = toText(route.filter ?? '') ?? '';
    const {value, error} = useLive(load, [], 5000);
    const lines = (value?.lines ?? []).filter(({text}) => text.includes(filter));
    const columns = [
        {name: t('Time'), kind: 'narrow', cell: ({unix_ms: millis}) => clockTime(new Date(millis))},
        {name: t('Member'), kind: 'number minor', cell: ({member}) => member},
        {name: t('User'), kind: 'narrow', cell: ({text}) => parse(text).who},
        {name: t('Source'), kind: 'narrow minor', cell: ({text}) => parse(text).address},
        {name: t('Action'), cell: ({text}) => html`<${Bytes} of=${ofText(parse(text).what)} max=${400} />`},
        {name: t('Result'), cell: ({text}) => {
            const {outcome} = parse(text);
            return outcome === 'allowed' ? t('allowed') : html`<span class="bad">${outcome}</span>`;
        }},
    ];
    return html`
        <${Title} title=${t('Audit')}>${value && many(value.lines.length, '{0} line', '{0} lines')}<//>
        <${Failure} error=${error} />
        ${value && !value.isOn && html`
            <${Empty}>${t('Audit logging is disabled. To enable it, set logging.audit = "changes" on the members.')}<//>`}
        ${value?.isOn && html`
            <div class="bar"><input type="search" aria-label=${t('Filter')} placeholder=${t('Filter lines')}
                defaultValue=${filter}
                onInput=${event => replaceRoute('audit', {filter: ofText(event.target.value)})} /></div>
            ${lines.length
                ? html`<${Table} caption=${t('Audit')} columns=${columns} rows=${lines.slice(0, LINES_SHOWN)}
                    id=${({id}) => id} />`
                : html`<${Empty}>${t('No matching lines.')}<//>`}`}`;
}
