/** Differences between values, by line and within a line, and three-way merges. */
import {html} from './preact.js';
import {hex, toText} from './bytes.js';
import {t} from './i18n.js';

/** Limits the LCS table, which has a cell for each combination of items. */
const CELLS_MAX = 4_000_000;
const LINES_AROUND = 3;

/** Splits a value into lines: text, or hex with 16 bytes per line. */
function linesOf(bytes) {
    const text = toText(bytes);
    return text === null ? hex(bytes).match(/.{1,32}/g) ?? [] : text.match(/[^\n]*\n|[^\n]+/g) ?? [];
}

/** Splits a text into words and single other characters. */
function wordsOf(text) {
    return text.match(/[\p{L}\p{N}_]+|[^]/gu) ?? [];
}

/** A minimal diff, in which each item is `same`, `removed` or `added`. */
function compare(before, now) {
    let start = 0;
    while (start < before.length && start < now.length && before[start] === now[start]) {
        start++;
    }
    let end = 0;
    while (end < before.length - start && end < now.length - start && before.at(-1 - end) === now.at(-1 - end)) {
        end++;
    }
    const marked = (items, kind) => items.map(item => ({kind, item}));
    return [
        ...marked(before.slice(0, start), 'same'),
        ...compareMiddle(before.slice(start, before.length - end), now.slice(start, now.length - end), marked),
        ...marked(before.slice(before.length - end), 'same'),
    ];
}

/** The longest common subsequence: `common[i][j]` is its length from item i of one and j of the other. */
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
    const items = [];
    let [i, j] = [0, 0];
    while (i < before.length && j < now.length) {
        if (before[i] === now[j]) {
            items.push({kind: 'same', item: before[i++]});
            j++;
        } else if (common[i + 1][j] >= common[i][j + 1]) {
            items.push({kind: 'removed', item: before[i++]});
        } else {
            items.push({kind: 'added', item: now[j++]});
        }
    }
    return [...items, ...marked(before.slice(i), 'removed'), ...marked(now.slice(j), 'added')];
}

/** The runs of changes from `base` to `other`. Each replaces `start` to `end` of `base` with `items`. */
function edits(base, other) {
    const found = [];
    let at = 0;
    for (const {kind, item} of compare(base, other)) {
        if (kind !== 'same' && found.at(-1)?.end !== at) {
            found.push({start: at, end: at, items: []});
        }
        if (kind === 'added') {
            found.at(-1).items.push(item);
        } else if (kind === 'removed') {
            found.at(-1).end = ++at;
        } else {
            at++;
        }
    }
    return found;
}

/** Edits of both sides conflict if they overlap or touch, unless their results are equal. */
function mergeItems(base, mine, theirs) {
    const sides = [edits(base, mine), edits(base, theirs)];
    const all = sides.flat().sort((a, b) => a.start - b.start);
    const parts = [];
    let done = 0;
    while (all.length) {
        const {start} = all[0];
        let end = start;
        while (all[0]?.start <= end) {
            end = Math.max(end, all.shift().end);
        }
        const [old, my, their] = [[], ...sides].map(side => side
            .filter(edit => edit.start >= start && edit.end <= end)
            .reduceRight((items, edit) => [
                ...items.slice(0, edit.start - start), ...edit.items, ...items.slice(edit.end - start),
            ], base.slice(start, end))
            .join(''));
        const merged = my === old ? their : their === old || their === my ? my : {base: old, mine: my, theirs: their};
        parts.push(base.slice(done, start).join(''), merged);
        done = end;
    }
    return [...parts, base.slice(done).join('')];
}

/**
 * Merges two edits of a text, by line and then by word. Returns its parts: texts, and conflicts, whose
 * `mine` and `theirs` differ only where both changed the same words.
 */
export function merge(base, mine, theirs) {
    const isText = part => typeof part === 'string';
    return mergeItems(...[base, mine, theirs].map(text => text.split(/(?<=\n)/))).map(part => {
        const words = isText(part) ? [part] : mergeItems(...[part.base, part.mine, part.theirs].map(wordsOf));
        const [my, their] = ['mine', 'theirs'].map(side => words.map(word => (isText(word) ? word : word[side])).join(''));
        return my === their ? my : {mine: my, theirs: their};
    });
}

/** One line, with the words marked in which it differs from its counterpart, if it has one. */
function Line({kind, text, counterpart}) {
    const signs = {same: ' ', removed: '−', added: '+'};
    const words = counterpart === undefined ? [{kind: 'same', item: text}] : compare(wordsOf(counterpart), wordsOf(text));
    return html`
        <div class=${kind}>${signs[kind]} ${words.map(({kind: change, item}) =>
            change !== 'removed' && (change === 'added' ? html`<mark>${item}</mark>` : item))}</div>`;
}

/** The changed lines, with context. */
function rows(before, now) {
    const changes = edits(before, now);
    const line = (kind, others = []) => (text, at) => html`<${Line} kind=${kind} text=${text} counterpart=${others[at]} />`;
    const context = (start, end, head, tail) => (end - start <= head + tail
        ? before.slice(start, end).map(line('same'))
        : [
            ...before.slice(start, start + head).map(line('same')),
            html`<div class="gap">⋯</div>`,
            ...before.slice(end - tail, end).map(line('same')),
        ]);
    return [
        ...changes.flatMap(({start, end, items}, at) => [
            ...context(changes[at - 1]?.end ?? 0, start, at ? LINES_AROUND : 0, LINES_AROUND),
            ...before.slice(start, end).map(line('removed', items)),
            ...items.map(line('added', before.slice(start, end))),
        ]),
        ...context(changes.at(-1)?.end ?? 0, before.length, LINES_AROUND, 0),
    ];
}

export function Diff({before, now}) {
    return before === now
        ? html`<p class="weak">${t('No differences.')}</p>`
        : html`<pre class="difference" tabindex="0">${rows(linesOf(before), linesOf(now))}</pre>`;
}
