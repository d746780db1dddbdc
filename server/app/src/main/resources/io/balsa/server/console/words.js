/**
 * The words of the page in the language of the reader. English is in the code; other languages are
 * tables from English.
 */

const LANGUAGE = 'balsa.language';

/** The languages, each by its own name. */
export const LANGUAGES = {en: 'English', zh: '中文'};

export const language = localStorage.getItem(LANGUAGE)
    ?? (navigator.language.startsWith('zh') ? 'zh' : 'en');

const table = language === 'zh' ? (await import('./chinese.js')).default : {};

document.documentElement.lang = language;

export function speak(other) {
    localStorage.setItem(LANGUAGE, other);
    location.reload();
}

/** A sentence, with `{0}`, `{1}` and so on replaced by the values. */
export function t(english, ...values) {
    if (language !== 'en' && !table[english]) {
        console.warn(`not translated: ${english}`);
    }
    return (table[english] ?? english).replace(/\{(\d)\}/g, (_, at) => values[at]);
}

/** A number of things: `many(2, '{0} key', '{0} keys')`. */
export function many(number, one, more) {
    return t(Number(number) === 1 ? one : more, count(number));
}

/** As both languages write it. Not with `Intl`, whose first use would delay the first picture. */
export function count(number) {
    const rounded = String(Number(Number(number).toFixed(3)));
    return rounded.replace(/\d+/, whole => whole.replace(/\B(?=(\d{3})+$)/g, ','));
}

/** Bytes with a unit that suits them. */
export function size(bytes) {
    let left = Number(bytes);
    for (const unit of ['B', 'KiB', 'MiB', 'GiB']) {
        if (left < 1024 || unit === 'GiB') {
            const digits = unit === 'B' || left >= 100 ? 0 : 1;
            return `${count(left.toFixed(digits))} ${unit}`;
        }
        left /= 1024;
    }
}

/** A duration of some seconds. */
export function duration(seconds) {
    const left = Math.max(0, Math.round(seconds));
    const [hours, minutes] = [Math.floor(left / 3600), Math.floor(left / 60) % 60];
    if (hours) {
        return `${count(hours)} h ${minutes} min`;
    }
    return minutes ? `${minutes} min ${left % 60} s` : `${left} s`;
}

export function clockTime(date) {
    return date.toLocaleTimeString(language, {hour12: false});
}
