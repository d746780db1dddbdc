/** A line diff of two values. */
import {html} from './preact.js';
import {hex, toText} from './bytes.js';
import {t} from './i18n.js';

/** Limits the LCS table, which has a cell for each combination of lines. */
const CELLS_MAX = 4_000_000;
const LINES_AROUND = 3;

/** Splits a value into lines: text, or hex with 16 bytes per line. */
export function linesOf(bytes) {
    const text = toText(bytes);
    return text === null ? hex(bytes).match(/.{1,32}/g) ?? [] : text.split('\n');
}

/** A minimal diff, in which each line is `same`, `removed` or `added`. */
export function compare(before, now) {
    let start = 0;
    while (start < before.length && start < now.length && before[start] === now[start]) {
        start++;
    }
    let end = 0;
    while (end < before.length - start && end < now.length - start && before.at(-1 - end) === now.at(-1 - end)) {
        end++;
    }
    const marked = (lines, kind) => lines.map(line => ({kind, line}));
    return [
        ...marked(before.slice(0, start), 'same'),
        ...compareMiddle(before.slice(start, before.length - end), now.slice(start, now.length - end), marked),
        ...marked(before.slice(before.length - end), 'same'),
    ];
}

/** The longest common subsequence: `common[i][j]` is its length from line i of one and j of the other. */
function compareMiddle(before, now, marked) {
    if (before.length * now.length > CELLS_MAX) {
        return [...marked(before, 'removed'), ...marked(now, 'added')];
    }
    const common = Array.from({length: before.length + 1}, () => new Uint32Array(now.length + 1));
    for (let i = before.length - 1; i >= 0; i--) {
        for (let j = now.length - 1; j >= 0; j--) {
            common[i][j] = before[i] === now[j]
                ? common[i + 1][j + 1] + 1
                : Math.max(common[i + 1][j], common[i][j + 1]);
        }
    }
    const lines = [];
    let [i, j] = [0, 0];
    while (i < before.length && j < now.length) {
        if (before[i] === now[j]) {
            lines.push({kind: 'same', line: before[i++]});
            j++;
        } else if (common[i + 1][j] >= common[i][j + 1]) {
            lines.push({kind: 'removed', line: before[i++]});
        } else {
            lines.push({kind: 'added', line: now[j++]});
        }
    }
    return [...lines, ...marked(before.slice(i), 'removed'), ...marked(now.slice(j), 'added')];
}

/** The changed lines, with context. */
function withContext(lines) {
    const isNear = lines.map((_, at) =>
        lines.slice(Math.max(0, at - LINES_AROUND), at + LINES_AROUND + 1).some(({kind}) => kind !== 'same'));
    return lines.filter((_, at) => isNear[at]);
}

export function Diff({before, now}) {
    if (before === now) {
        return html`<p class="weak">${t('No differences.')}</p>`;
    }
    const signs = {same: ' ', removed: '−', added: '+'};
    return html`
        <pre class="difference">${withContext(compare(linesOf(before), linesOf(now))).map(({kind, line}) =>
            html`<div class=${kind}>${signs[kind]} ${line}</div>`)}</pre>`;
}
