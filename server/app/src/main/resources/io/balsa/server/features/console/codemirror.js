/** All that the console needs of CodeMirror. It is large, so import this module on demand. */
import {defaultKeymap, history, historyKeymap} from './codemirror__commands.js';
import {json} from './codemirror__json.js';
import {StreamLanguage, indentOnInput, syntaxHighlighting} from './codemirror__language.js';
import {Compartment, EditorState} from './codemirror__state.js';
import {toml} from './codemirror__toml.js';
import {Decoration, EditorView, highlightSpecialChars, keymap, lineNumbers} from './codemirror__view.js';
import {yaml} from './codemirror__yaml.js';
import {highlightCode, tagHighlighter, tags} from './lezer__highlight.js';

const LANGUAGES = {
    json: StreamLanguage.define({...json, tokenTable: {property: tags.propertyName}}),
    toml: StreamLanguage.define(toml),
    yaml: StreamLanguage.define(yaml),
};

/** Each class is named after a colour of the style sheet. */
const COLOURS = {
    weak: [tags.comment, tags.meta],
    accent: [tags.string],
    orange: [tags.number, tags.keyword],
    violet: [tags.propertyName, tags.atom],
};

const HIGHLIGHTER = tagHighlighter(Object.entries(COLOURS).map(([colour, tag]) => ({tag, class: colour})));

const THEME = EditorView.theme({
    '&': {maxHeight: '52vh'},
    '&.cm-focused': {outline: 'none'},
    '.cm-scroller': {font: 'inherit'},
    '.cm-content, .cm-gutter': {minHeight: '180px', caretColor: 'var(--text)'},
    '.cm-gutters': {borderColor: 'var(--line)', color: 'var(--weak)', background: 'var(--side)'},
    '.invalid': {background: 'var(--bad-tint)'},
    ...Object.fromEntries(Object.keys(COLOURS).map(colour => [`.${colour}`, {color: `var(--${colour})`}])),
});

/** The pieces of a text, each as `[text, colour]`. Plain ones have the colour ''. */
export function highlight(text, format) {
    const pieces = [];
    highlightCode(text, LANGUAGES[format].parser.parse(text), HIGHLIGHTER,
        (piece, classes) => pieces.push([piece, classes.split(' ').at(-1)]), () => pieces.push(['\n', '']));
    return pieces;
}

/** Left to itself, the browser would give the new text an inline style, which the content security policy forbids. */
function typeOverSelection({inputType, data}, view) {
    const applies = inputType === 'insertText' && data && !view.state.selection.main.empty;
    if (applies) {
        view.dispatch(view.state.replaceSelection(data), {userEvent: 'input.type', scrollIntoView: true});
    }
    return applies;
}

/** An editor. It lives in a shadow root, where its styles need no exception from the content security policy. */
export function createEditor(host, {label, text, onInput}) {
    const language = new Compartment();
    const marks = new Compartment();
    const view = new EditorView({
        parent: host.attachShadow({mode: 'open'}),
        doc: text,
        extensions: [
            THEME, history(), indentOnInput(), lineNumbers(), highlightSpecialChars(), syntaxHighlighting(HIGHLIGHTER),
            keymap.of([...defaultKeymap, ...historyKeymap]), language.of([]), marks.of([]),
            EditorState.lineSeparator.of('\n'), // Keeps carriage returns.
            EditorView.clipboardInputFilter.of(pasted => pasted.replaceAll('\r\n', '\n')),
            EditorView.lineWrapping,
            EditorView.domEventHandlers({beforeinput: typeOverSelection}),
            EditorView.contentAttributes.of({'aria-label': label}),
            EditorView.updateListener.of(update => update.docChanged && onInput(update.state.sliceDoc())),
        ],
    });
    const invalidLine = line => EditorView.decorations.compute(['doc'], ({doc}) =>
        Decoration.set(Decoration.line({class: 'invalid'}).range(doc.line(Math.min(line, doc.lines)).from)));
    return {
        focus: () => view.focus(),
        destroy: () => view.destroy(),
        setText: insert => view.dispatch({changes: {from: 0, to: view.state.doc.length, insert}}),
        setFormat: format => view.dispatch({effects: language.reconfigure(LANGUAGES[format] ?? [])}),
        setInvalidLine: line => view.dispatch({effects: marks.reconfigure(line > 0 ? invalidLine(line) : [])}),
    };
}
