/** Highlighted text and a text editor, both from CodeMirror, which is loaded on demand. */
import {html, useLayoutEffect, useMemo, useRef} from './preact.js';
import {Failure, Segments, useLive} from './components.js';
import {FORMATS, indentJson, validate} from './formats.js';
import {Icon} from './icons.js';
import {t} from './i18n.js';

/** Validation waits for a pause in typing. */
const PAUSE_MILLIS = 250;

function useLibrary(isNeeded = true) {
    return useLive(async () => isNeeded && import('./codemirror.js'), [isNeeded]);
}

/** A text, highlighted once the library has loaded. */
export function Code({text, format}) {
    const {value: library} = useLibrary(format in FORMATS);
    const tokens = useMemo(() => library && text && format in FORMATS
        ? library.highlight(text, format).map(([piece, colour]) =>
            colour ? html`<span class="token-${colour}">${piece}</span>` : piece)
        : text, [text, format, library]);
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
    const {value: library, error} = useLibrary();
    const container = useRef();
    const editor = useRef(null);
    const listener = useRef();
    listener.current = onInput;
    useLayoutEffect(() => {
        editor.current = library?.createEditor(container.current, {label, text, onInput: typed => listener.current(typed)});
        if (takesFocus) {
            editor.current?.focus();
        }
        return editor.current?.destroy;
    }, [library]);
    useLayoutEffect(() => editor.current?.setFormat(format), [library, format]);
    useLayoutEffect(() => editor.current?.setInvalidLine(validation?.line), [library, validation]);
    return html`
        <${Failure} error=${error} />
        ${onFormat && html`
            <div class="bar">
                <${Segments} label=${t('Value format')} value=${format} options=${{text: t('Text'), ...FORMATS}}
                    onChange=${onFormat} />
                <span class="space"></span>
                ${format === 'json' && html`
                    <button type="button" class="quiet" onClick=${() => editor.current?.setText(indentJson(text))}>
                        ${t('Indent')}</button>`}
            </div>`}
        <div class="editor" ref=${container}></div>
        <p class="validity" role="status"><${Validity} format=${format} validation=${validation} /></p>`;
}
