/** Who did what, from where, as the members have logged it. */
import {html} from './preact.js';
import {ask, connection, findMembers} from './api.js';
import {Bytes, ofText, toText} from './bytes.js';
import {Empty, Failure, Table, Title, useLive} from './parts.js';
import {refine} from './place.js';
import {clockTime, many, t} from './words.js';

const LINES_SHOWN = 500;

/** The lines of all members together. A user without the role `root` gets the error of the first. */
async function load() {
    await findMembers();
    const errors = [];
    const answers = await Promise.all([...connection.members].map(async ([id, address]) => {
        const answer = await ask(address, 'audit').catch(error => errors.push(error) && null);
        return answer && {
            ...answer,
            lines: answer.lines.map((line, at) => ({...line, member: id, id: `${id} ${answer.lines.length - at}`})),
        };
    }));
    const found = answers.filter(Boolean);
    if (!found.length) {
        throw errors[0];
    }
    return {
        isOn: found.some(({enabled}) => enabled),
        lines: found.flatMap(({lines}) => lines).sort((a, b) => b.unix_ms - a.unix_ms),
    };
}

/** A line is `WHO at ADDRESS: WHAT: OUTCOME`. What somebody did may contain anything. */
function parse(text) {
    const [, who, address, what, outcome] = text.match(/^(.*?) at (.*?): (.*): ((?:allowed|refused|failed).*)$/s) ?? [];
    return who === undefined ? {what: text} : {who, address, what, outcome};
}

export default function Audit({place}) {
    const filter = toText(place.filter ?? '') ?? '';
    const {value, error} = useLive(load, [], 5000);
    const lines = (value?.lines ?? []).filter(({text}) => text.includes(filter));
    const columns = [
        {name: t('Time'), kind: 'narrow', cell: ({unix_ms: millis}) => clockTime(new Date(millis))},
        {name: t('Member'), kind: 'number minor', cell: ({member}) => member},
        {name: t('Who'), kind: 'narrow', cell: ({text}) => parse(text).who},
        {name: t('From'), kind: 'narrow minor', cell: ({text}) => parse(text).address},
        {name: t('What'), cell: ({text}) => html`<${Bytes} of=${ofText(parse(text).what)} max=${400} />`},
        {name: t('Outcome'), cell: ({text}) => {
            const {outcome} = parse(text);
            return outcome === 'allowed' ? t('allowed') : html`<span class="bad">${outcome}</span>`;
        }},
    ];
    return html`
        <${Title} title=${t('Audit')}>${value && many(value.lines.length, '{0} line', '{0} lines')}<//>
        <${Failure} error=${error} />
        ${value && !value.isOn && html`
            <${Empty}>${t('The members keep no audit log. To have one, set logging.audit = "changes" in their configuration.')}<//>`}
        ${value?.isOn && html`
            <div class="bar"><input type="search" aria-label=${t('Filter')} placeholder=${t('Part of a line')}
                defaultValue=${filter}
                onInput=${event => refine('audit', {filter: ofText(event.target.value)})} /></div>
            ${lines.length
                ? html`<${Table} caption=${t('Audit')} columns=${columns} rows=${lines.slice(0, LINES_SHOWN)}
                    id=${({id}) => id} />`
                : html`<${Empty}>${t('No line is like this.')}<//>`}`}`;
}
