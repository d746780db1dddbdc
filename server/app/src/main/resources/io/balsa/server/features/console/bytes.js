/**
 * Keys and values are arbitrary bytes. The console holds them as binary strings, as `atob` returns them, so
 * they can be compared, sliced and searched without loss.
 */
import {html} from './preact.js';
import {t} from './i18n.js';

/** The bytes of a text in UTF-8. */
export function ofText(text) {
    return ofArray(new TextEncoder().encode(text));
}

export function ofArray(array) {
    let bytes = '';
    for (let start = 0; start < array.length; start += 8192) {
        bytes += String.fromCharCode(...array.subarray(start, start + 8192));
    }
    return bytes;
}

export function toArray(bytes) {
    return Uint8Array.from(bytes, byte => byte.charCodeAt(0));
}

/** The text, or null if the bytes are not UTF-8. */
export function toText(bytes) {
    try {
        return new TextDecoder('utf-8', {fatal: true, ignoreBOM: true}).decode(toArray(bytes));
    } catch {
        return null;
    }
}

/** Formats bytes on one line, escaping invisible and bidirectional control characters. */
export function shown(bytes) {
    const text = toText(bytes);
    if (text === null) {
        return bytes.replace(/[^ -~]/g, byte => '\\x' + hex(byte));
    }
    return text.replace(/[\p{C}\p{Zl}\p{Zp}]/gu, escapeInvisible);
}

function escapeInvisible(character) {
    const usual = {'\n': '\\n', '\r': '\\r', '\t': '\\t'}[character];
    return usual ?? `\\u{${character.codePointAt(0).toString(16)}}`;
}

/** A key or value on one line, with everything visible. */
export function Bytes({of, from = 0, max = 200}) {
    const rest = of.length > from + max ? '…' : '';
    // Do not cut a character in two.
    const part = rest ? of.slice(from, from + max + 1).replace(/[^\x80-\xbf]?[\x80-\xbf]{0,3}$/, '') : of.slice(from);
    const kind = toText(part) === null ? 'bytes binary' : 'bytes';
    return html`<bdi class=${kind}>${shown(part) || t('(empty)')}${rest}</bdi>`;
}

/** Encodes bytes as hex. */
export function hex(bytes) {
    return Array.from(bytes, byte => byte.charCodeAt(0).toString(16).padStart(2, '0')).join('');
}

/** Decodes hex; null if the text is not valid hex. */
export function ofHex(text) {
    const digits = text.replace(/\s/g, '');
    if (!/^([0-9a-f]{2})*$/i.test(digits)) {
        return null;
    }
    return digits.replace(/../g, byte => String.fromCharCode(parseInt(byte, 16)));
}

/** The `key` and `range_end` for a prefix. */
export function startingWith(prefix) {
    return prefix
        ? {key: btoa(prefix), range_end: btoa(after(prefix))}
        : {key: btoa('\0'), range_end: btoa('\0')};
}

/** The range end for `prefix`. A single zero byte means unbounded. */
export function after(prefix) {
    for (let at = prefix.length - 1; at >= 0; at--) {
        const byte = prefix.charCodeAt(at);
        if (byte < 255) {
            return prefix.slice(0, at) + String.fromCharCode(byte + 1);
        }
    }
    return '\0';
}
