/** Restores an earlier value, or all keys that one revision deleted. */
import {html, useState} from './preact.js';
import {Change, quoted} from './actions.js';
import {shown} from './bytes.js';
import {Failure, Notice, useLive} from './components.js';
import {Diff} from './diff.js';
import {RECENT_REVISIONS, changesSince, currentRevision, deletedAt} from './events.js';
import {readKeys} from './prefixes.js';
import {KeyList, putAll} from './transfer.js';
import {many, t} from './i18n.js';

/** Writes the value of the change `old` again. The key keeps its current lease. */
function RestoreValue({old, onClose, onDone}) {
    const {key, value, revision} = old;
    const {value: now, error} = useLive(async signal => (await readKeys([key], signal)).get(key) ?? {value: ''}, [old]);
    return html`
        <${Change} title=${t('Restore {0}?', shown(key))} verb=${t('Restore')} isReady=${Boolean(now)}
            request=${{balsa: `put ${quoted(key)} ${quoted(value)}`}} onClose=${onClose} onDone=${onDone}
            execute=${() => putAll([{key, value, revision: now.mod_revision, lease: now.lease}])}>
            <p>${t('The value from revision {0} is written as a new revision. No history is lost.', revision)}</p>
            <${Failure} error=${error} />
            ${now && old.lease && !now.lease && html`
                <${Notice}>${t('This key had a lease. It is restored without one, and will not expire.')}<//>`}
            ${now && html`<${Diff} before=${now.value} now=${value} />`}
        <//>`;
}

/** Keys with a lease are not restored: without it, a lock or a registration would never expire. */
async function loadDeleted(range, revision, signal) {
    const deleted = await deletedAt(range, revision, signal);
    const existing = await readKeys(deleted.map(({key}) => key), signal);
    return {
        puts: deleted.filter(({key, lease}) => !lease && !existing.has(key)),
        leased: deleted.filter(({key, lease}) => lease && !existing.has(key)).length,
        existing: existing.size,
    };
}

/** Restores the keys in `range` that the change `old` deleted. */
function RestoreKeys({old, range, onClose, onDone}) {
    const {value, error, reload} = useLive(signal => loadDeleted(range, old.revision, signal), [old]);
    const {puts = [], leased, existing} = value ?? {};
    return html`
        <${Change} title=${old.key ? t('Restore {0}?', shown(old.key)) : t('Restore the deleted keys?')}
            verb=${many(puts.length, 'Restore {0} key', 'Restore {0} keys')} isReady=${puts.length > 0}
            execute=${() => putAll(puts).finally(reload)} onClose=${onClose} onDone=${onDone}>
            <p>${t('What revision {0} deleted is written again, with its last value.', old.revision)}</p>
            <${Failure} error=${error} />
            <${KeyList} of=${puts} />
            ${existing > 0 && html`<${Notice}>${many(existing,
                '{0} key exists again, and is not overwritten.', '{0} keys exist again, and are not overwritten.')}<//>`}
            ${leased > 0 && html`<${Notice}>${many(leased,
                '{0} key had a lease, and is not restored.', '{0} keys had a lease, and are not restored.')}<//>`}
        <//>`;
}

/** The dialog for a change of `changesSince`. */
export function Restore(props) {
    return html`<${props.old.value === null ? RestoreKeys : RestoreValue} ...${props} />`;
}

/** A button that undoes the latest change to `range`, if that is a recent deletion. */
export function RestoreDeleted({range, onDone}) {
    const [isOpen, open] = useState(false);
    const {value: last} = useLive(async signal => {
        const first = Math.max(1, await currentRevision(signal) - RECENT_REVISIONS);
        return (await changesSince(range, first, 1, signal)).changes[0];
    }, []);
    return last?.value === null && html`
        <button onClick=${() => open(true)}>${many(last.keys, 'Restore {0} deleted key', 'Restore {0} deleted keys')}</button>
        ${isOpen && html`<${Restore} old=${last} range=${range} onClose=${() => open(false)} onDone=${onDone} />`}`;
}
