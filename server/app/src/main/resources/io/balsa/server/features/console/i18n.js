/** Localization and formatting. English texts are in the code; other languages are tables keyed by them. */

const LANGUAGE = 'balsa.language';

/** The supported languages, by their native names. */
export const LANGUAGES = {en: 'English', zh: '中文'};

export const language = localStorage.getItem(LANGUAGE)
    ?? (navigator.language.startsWith('zh') ? 'zh' : 'en');

const table = language === 'zh' ? (await import('./chinese.js')).default : {};

document.documentElement.lang = language;

export function setLanguage(other) {
    localStorage.setItem(LANGUAGE, other);
    location.reload();
}

/** Translates a text and substitutes `{0}`, `{1}` and so on. */
export function t(english, ...values) {
    if (language !== 'en' && !table[english]) {
        console.warn(`not translated: ${english}`);
    }
    return (table[english] ?? english).replace(/\{(\d)\}/g, (_, at) => values[at]);
}

/** Pluralizes: `many(2, '{0} key', '{0} keys')`. */
export function many(number, one, more) {
    return t(Number(number) === 1 ? one : more, count(number));
}

/** Formats a number. Avoids `Intl`, whose first use would delay the first paint. */
export function count(number) {
    const rounded = String(Number(Number(number).toFixed(3)));
    return rounded.replace(/\d+/, whole => whole.replace(/\B(?=(\d{3})+$)/g, ','));
}

/** Formats a byte count with a suitable unit. */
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

/** Formats a duration given in seconds. */
export function duration(seconds) {
    const left = Math.max(0, Math.round(seconds));
    const [hours, minutes] = [Math.floor(left / 3600), Math.floor(left / 60) % 60];
    if (hours >= 48) {
        return `${count(Math.floor(hours / 24))} d ${hours % 24} h`;
    }
    if (hours) {
        return `${count(hours)} h ${minutes} min`.replace(' 0 min', '');
    }
    return minutes ? `${minutes} min ${left % 60} s`.replace(' 0 s', '') : `${left} s`;
}

/** Like `duration`, with only its largest unit. */
export function roughDuration(seconds) {
    return duration(seconds).split(' ', 2).join(' ');
}

export function clockTime(date) {
    return date.toLocaleTimeString(language, {hourCycle: 'h23'});
}

/** Formats a time in Unix milliseconds, with its date unless that is today. */
export function dateTime(millis) {
    const date = new Date(millis);
    const isToday = date.toDateString() === new Date().toDateString();
    return isToday ? clockTime(date) : `${date.toLocaleDateString(language, {dateStyle: 'medium'})} ${clockTime(date)}`;
}
