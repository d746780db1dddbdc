/** The formats of values. Nothing here turns a number into a JavaScript number, which would round it. */
import {html} from './preact.js';
import {post} from './api.js';
import {Bytes, toText} from './bytes.js';
import {t} from './i18n.js';

/** The formats that are highlighted and validated. */
export const FORMATS = {json: 'JSON', yaml: 'YAML', toml: 'TOML'};

/** Members reject longer texts. */
const TOML_CHARACTERS_MAX = 64 << 10;

/** The tokens of valid JSON. An empty object or array is one. */
const JSON_TOKEN = /"[^"\\]*(?:\\.[^"\\]*)*"|\{\s*\}|\[\s*\]|[{}[\],:]|[^\s{}[\],:"]+/g;

function isJson(text) {
    try {
        JSON.parse(text);
        return true;
    } catch {
        return false;
    }
}

/** Parses JSON, with numbers as strings. Null if it is invalid. */
export function parseJson(text) {
    return isJson(text) ? JSON.parse(text.replace(JSON_TOKEN, token => (/^[-\d]/.test(token) ? `"${token}"` : token))) : null;
}

/** Indents JSON, and changes nothing but the whitespace between its tokens. Invalid JSON is returned as it is. */
export function indentJson(text) {
    if (!isJson(text)) {
        return text;
    }
    let depth = 0;
    const newLine = step => '\n' + '  '.repeat(Math.min(depth += step, 40));
    return text.match(JSON_TOKEN).map(token => {
        switch (token) {
            case '{': case '[':
                return token + newLine(1);
            case '}': case ']':
                return newLine(-1) + token;
            case ',':
                return token + newLine(0);
            default:
                return token === ':' ? ': ' : token;
        }
    }).join('');
}

/** Guesses the format of a text from its key's extension, or else from its start. */
export function formatOf(key, text) {
    const extension = key.match(/\.(json|ya?ml|toml)$/)?.[1];
    if (extension) {
        return extension.replace('yml', 'yaml');
    }
    const start = text.slice(0, 2000).replace(/^\s*#.*/gm, '').trimStart();
    if (start.startsWith('{') || (start.startsWith('[') && isJson(text))) {
        return 'json';
    }
    if (/^(\[\[?[\w.-]+\]\]?\r?\n|[\w.-]+ = )/.test(start)) {
        return 'toml';
    }
    return /^(---|[\w.-]+:\s.*\n|[\w.-]+:\n)/.test(start) ? 'yaml' : 'text';
}

/** Validates a text. Returns its `problem` and `line`, `{}` if it is valid, and null if it cannot be checked. */
export async function validate(format, text, signal) {
    if (format === 'toml') {
        return text.length > TOML_CHARACTERS_MAX ? null : post('console/toml', {text}, signal);
    }
    const parse = {json: JSON.parse, yaml: format === 'yaml' && (await import('./js-yaml.js')).loadAll}[format];
    try {
        return parse ? (parse(text), {}) : null;
    } catch ({message, reason = message, mark}) {
        // Only some browsers give the line of an error in JSON.
        return {problem: reason.replace(/ in JSON at position.*/, ''), line: mark ? mark.line + 1 : message.match(/line (\d+)/)?.[1]};
    }
}

/** The length-delimited fields of a protobuf message, as lists by field number. Throws if it is malformed. */
function protobufFields(bytes = '') {
    const fields = [];
    let at = 0;
    const varint = () => {
        let value = 0;
        for (let factor = 1; at < bytes.length; factor *= 128) {
            const byte = bytes.charCodeAt(at++);
            value += (byte & 127) * factor;
            if (byte < 128) {
                return value;
            }
        }
        throw new RangeError('truncated varint');
    };
    while (at < bytes.length) {
        const tag = varint();
        const number = tag & 7 && (tag & 7) !== 2 ? NaN : varint();
        if ((tag & 7) === 2 && at + number <= bytes.length) {
            (fields[tag >> 3] ??= []).push(bytes.slice(at, at += number));
        } else if (tag & 7) {
            throw new RangeError('unexpected field');
        }
    }
    return fields;
}

/** The type and metadata of a Kubernetes object in protobuf (`runtime.Unknown`); null for other values. */
export function kubernetesObject(bytes) {
    if (!bytes.startsWith('k8s\0')) {
        return null;
    }
    try {
        const envelope = protobufFields(bytes.slice(4));
        const type = protobufFields(envelope[1]?.[0]);
        const metadata = protobufFields(protobufFields(envelope[2]?.[0])[1]?.[0]);
        const text = field => toText(field?.[0] ?? '');
        return {
            apiVersion: text(type[1]),
            kind: text(type[2]),
            name: text(metadata[1]),
            namespace: text(metadata[3]),
            uid: text(metadata[5]),
            labels: (metadata[11] ?? []).map(label => protobufFields(label)).map(label => `${text(label[1])}=${text(label[2])}`),
        };
    } catch {
        return null;
    }
}

/** A value on one line. It is null for a deletion. */
export function Preview({of}) {
    if (of === null) {
        return html`<span class="badge bad">${t('deleted')}</span>`;
    }
    const object = kubernetesObject(of);
    return object
        ? html`<span class="tag">${object.kind}</span>${[object.namespace, object.name].filter(Boolean).join('/')}`
        : html`<${Bytes} of=${of} max=${120} />`;
}
