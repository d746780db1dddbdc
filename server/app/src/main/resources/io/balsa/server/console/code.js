/** Highlighted text and a text editor, both from CodeMirror, which is loaded on demand. */
import {html, useEffect, useLayoutEffect, useMemo, useRef} from './preact.js';
import {Failure, Segments, useLive} from './components.js';
import {FORMATS, indentJson, validate} from './formats.js';
import {Icon} from './icons.js';
import {loadFiles} from './libraries.js';
import {t} from './i18n.js';

const MODES = {json: 'application/json', yaml: 'yaml', toml: 'toml'};

/** Validation waits for a pause in typing. */
const PAUSE_MILLIS = 250;

function useLibrary(isNeeded = true) {
    return useLive(async () => isNeeded && loadFiles(
        'codemirror.css', 'codemirror.js', 'codemirror-runmode.js',
        'codemirror-json.js', 'codemirror-yaml.js', 'codemirror-toml.js'), [isNeeded]);
}

/** A text, highlighted once the library has loaded. */
export function Code({text, format}) {
    const {value: isLoaded} = useLibrary(format in MODES);
    const tokens = useMemo(() => {
        if (!isLoaded || !(format in MODES)) {
            return text;
        }
        const found = [];
        window.CodeMirror.runMode(text, MODES[format], (token, style) =>
            found.push(style ? html`<span class=${style.replace(/\w+/g, 'cm-$&')}>${token}</span>` : token));
        return found;
    }, [text, format, Boolean(isLoaded)]);
    return html`<pre tabindex="0">${tokens || t('(empty)')}</pre>`;
}

/** The result of `validate` for the current text; undefined while it is pending. */
export function useValidation(format, text) {
    const {value} = useLive(async signal => {
        await new Promise(resolve => setTimeout(resolve, PAUSE_MILLIS));
        signal.throwIfAborted();
        return {format, text, result: await validate(format, text, signal)};
    }, [format, text]);
    return value?.format === format && value.text === text ? value.result : undefined;
}

function Validity({format, validation}) {
    if (!validation) {
        return null;
    }
    const {problem, line} = validation;
    return problem
        ? html`<span class="bad"><${Icon} name="bad" /> ${line ? t('Line {0}: {1}', line, problem) : problem}</span>`
        : html`<span><${Icon} name="good" /> ${t('Valid {0}', FORMATS[format])}</span>`;
}

/** An editor for `text`. It offers a choice of formats if there is `onFormat`. */
export function TextEditor({label, text, onInput, format, onFormat, validation, takesFocus}) {
    const {value: isLoaded, error} = useLibrary();
    const container = useRef();
    const editor = useRef(null);
    const listener = useRef();
    listener.current = onInput;
    useLayoutEffect(() => {
        if (isLoaded) {
            editor.current = window.CodeMirror(container.current, {
                value: text,
                theme: 'balsa',
                screenReaderLabel: label,
                lineNumbers: true,
                lineWrapping: true,
                lineSeparator: '\n', // Keeps carriage returns.
                extraKeys: {Tab: false, 'Shift-Tab': false}, // They move the focus.
            });
            editor.current.on('changes', changed => listener.current(changed.getValue()));
            if (takesFocus) {
                editor.current.focus(); // With its option `autofocus`, it drops what is typed until a timer has run.
            }
        }
    }, [isLoaded]);
    useLayoutEffect(() => editor.current?.setOption('mode', MODES[format] ?? 'text/plain'), [isLoaded, format]);
    useEffect(() => {
        const line = validation?.line && editor.current?.addLineClass(validation.line - 1, 'background', 'invalid');
        return () => line && editor.current.removeLineClass(line, 'background', 'invalid');
    }, [isLoaded, validation]);
    return html`
        <${Failure} error=${error} />
        ${onFormat && html`
            <div class="bar">
                <${Segments} label=${t('Value format')} value=${format} options=${{text: t('Text'), ...FORMATS}}
                    onChange=${onFormat} />
                <span class="space"></span>
                ${format === 'json' && html`
                    <button type="button" class="quiet" onClick=${() => editor.current?.setValue(indentJson(text))}>
                        ${t('Indent')}</button>`}
            </div>`}
        <div class="editor" ref=${container}></div>
        <p class="validity" role="status"><${Validity} format=${format} validation=${validation} /></p>`;
}
