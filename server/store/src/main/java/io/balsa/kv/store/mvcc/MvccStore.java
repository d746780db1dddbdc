package io.balsa.kv.store.mvcc;

import static java.util.Objects.requireNonNull;

import io.balsa.kv.store.lease.Lease;
import io.balsa.kv.store.lease.LeaseCommands;
import io.balsa.kv.store.lease.LeaseTable;
import io.balsa.kv.store.model.Bytes;
import io.balsa.kv.store.model.KeyChange;
import io.balsa.kv.store.model.KeyRange;
import io.balsa.kv.store.model.KeyValue;
import io.balsa.kv.store.model.RevisionChanges;
import io.balsa.kv.store.storage.OrderedStore;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/// The multi-version key space: the key-values and changes of every revision since the last
/// compaction.
///
/// [#commit] turns all changes since the previous call into one revision. Confined to one thread,
/// except for the [KeyChangeLog] and the result of [#freeze].
public final class MvccStore implements LeaseCommands.Keys {
    /// The revision of an empty store.
    public static final long FIRST_REVISION = 1;

    private final OrderedStore latest;
    private final History history = new History();
    private final KeyChangeLog log = new KeyChangeLog(NEVER_COMPACTED, FIRST_REVISION);

    private final DeltaTracker deltas = new DeltaTracker();
    private final LeaseTable leases = new LeaseTable();

    /// The changes since the last commit.
    private final List<KeyChange> changes = new ArrayList<>();

    private long revision = FIRST_REVISION;
    private long compactedRevision = NEVER_COMPACTED;

    /// As in etcd, where a new store can be compacted at revision 0.
    static final long NEVER_COMPACTED = -1;

    private static final int SWEEPS_PER_CALL = 8;

    /// @param latest an empty storage engine for the latest key-values. The history is always in
    ///   memory
    public MvccStore(OrderedStore latest) {
        this.latest = latest;
    }

    /// The revision of the latest write, which may not be committed yet.
    @Override
    public long revision() {
        return changes.isEmpty() ? revision : revision + 1;
    }

    /// The oldest readable revision.
    public long compactedRevision() {
        return compactedRevision;
    }

    public KeyChangeLog changes() {
        return log;
    }

    /// The changes since the latest snapshot; null if the next one must be a full snapshot.
    public DeltaTracker.@Nullable Frozen deltaChanges() {
        return deltas.freeze(log, latest.bytes() + history.bytes());
    }

    /// Marks the current state as going into a snapshot. Run the returned callback, on any thread,
    /// once that snapshot is durable.
    public Runnable onView() {
        return deltas.onView(revision);
    }

    public LeaseTable leases() {
        return leases;
    }

    /// The storage engine with the latest key-values.
    public OrderedStore latest() {
        return latest;
    }

    /// Puts a key and returns the previous key-value.
    ///
    /// @param value null to keep the current value
    /// @param lease null to keep the current lease
    public @Nullable KeyValue put(Bytes key, @Nullable Bytes value, @Nullable Long lease) {
        var at = revision + 1;
        var old = latest.get(key);
        var next = value != null ? value : requireNonNull(old).value();
        var owner = lease != null ? lease : requireNonNull(old).lease();
        var subRevision = changes.size();
        var keyValue =
                old == null
                        ? KeyValue.created(key, next, at, subRevision, owner)
                        : old.overwritten(next, at, subRevision, owner);
        latest.put(keyValue);
        add(keyValue, old);
        return old;
    }

    /// Deletes a range and returns its key-values in key order.
    public List<KeyValue> delete(KeyRange keys) {
        var deleted = new ArrayList<KeyValue>();
        latest.scan(keys, deleted::add);
        if (!deleted.isEmpty()) {
            latest.removeAll(keys);
            deleted.forEach(old -> add(KeyValue.deleted(old.key(), revision + 1), old));
        }
        return deleted;
    }

    @Override
    public long deleteKey(Bytes key) {
        var old = requireNonNull(latest.get(key));
        latest.remove(key);
        add(KeyValue.deleted(key, revision + 1), old);
        return old.bytes();
    }

    /// The versions and deletions of a key since the last compaction, newest first.
    public List<KeyValue> history(Bytes key, int changesMax) {
        var changes = new ArrayList<KeyValue>();
        var now = latest.get(key);
        if (now != null) {
            changes.add(now);
        }
        history.now()
                .scanBack(
                        key,
                        compactedRevision,
                        (keyValue, end) -> {
                            if (changes.isEmpty() || changes.getLast().modRevision() != end) {
                                changes.add(KeyValue.deleted(key, end));
                            }
                            changes.add(keyValue);
                            return changes.size() < changesMax;
                        });
        return changes;
    }

    private void add(KeyValue keyValue, @Nullable KeyValue old) {
        var oldLease = old == null ? 0 : old.lease();
        if (oldLease != keyValue.lease()) {
            leases.move(keyValue.key(), oldLease, keyValue.lease());
        }
        if (old != null) {
            history.add(old, keyValue.modRevision());
        }
        changes.add(new KeyChange(keyValue, old));
        deltas.onChange(keyValue, old);
    }

    /// Creates a revision from the changes since the last call, if there are any.
    @Override
    public void commit() {
        revision = revision();
        append(log);
        history.sweep();
    }

    /// Makes `revision` the oldest readable revision. Cheap, because later commits free the memory
    /// incrementally.
    public void compact(long revision) {
        compactedRevision = revision;
        history.compact(revision);
        if (revision > log.compactedRevision()) {
            deltas.onCompaction(log, revision, latest.bytes());
            log.compact(revision);
        }
    }

    /// The revisions of a store.
    ///
    /// @param last the latest revision
    /// @param compacted the oldest readable revision
    /// @param changesFrom the oldest revision whose changes are available
    public record Revisions(long last, long compacted, long changesFrom) {}

    /// The current revisions.
    public Revisions revisions() {
        return new Revisions(revision(), compactedRevision, log.compactedRevision());
    }

    /// A stream of stored key-values.
    @FunctionalInterface
    public interface Source {
        /// Passes all key-values to `consumer`, in order.
        void forEach(Consumer<KeyValue> consumer) throws IOException;
    }

    /// Starts replacing the whole content with stored content.
    ///
    /// @param keyValues the key-values at the compacted revision
    /// @param replayed the result of each change, starting at revision `changesFrom`
    public Restoration restore(Revisions revisions, Source keyValues, Source replayed)
            throws IOException {
        leases.clear();
        latest.clear();
        history.clear();
        changes.clear();
        deltas.forget();
        keyValues.forEach(latest::put);
        var restoration = new Restoration(revisions);
        restoration.redo(replayed);
        return restoration;
    }

    /// A restore in progress. Readers of the [KeyChangeLog] see the old content until it finishes.
    public final class Restoration {
        private final KeyChangeLog restored;
        private final long compacted;

        private Restoration(Revisions base) {
            var first = base.changesFrom();
            restored = new KeyChangeLog(first, Math.max(first - 1, FIRST_REVISION));
            compacted = base.compacted();
        }

        /// Replays further changes.
        ///
        /// @param replayed the result of each change
        public void redo(Source replayed) throws IOException {
            replayed.forEach(keyValue -> {
                if (!changes.isEmpty()
                        && changes.getFirst().keyValue().modRevision() < keyValue.modRevision()) {
                    append(restored);
                }
                redo(keyValue);
            });
            append(restored);
        }

        /// The base already includes the changes of the compacted revision.
        private void redo(KeyValue keyValue) {
            var old = latest.get(keyValue.key());
            if (keyValue.modRevision() <= compacted) {
                changes.add(new KeyChange(old == null ? keyValue : old, null));
            } else {
                if (keyValue.version() == 0) {
                    latest.remove(keyValue.key());
                } else {
                    latest.put(keyValue);
                }
                add(keyValue, old);
            }
        }

        /// Drops what had been compacted when the changes so far were stored, because all deltas
        /// together may not fit in memory.
        public void compact(Revisions revisions) {
            if (revisions.changesFrom() > restored.lastRevision()) {
                restored.reset(new KeyChangeLog(revisions.changesFrom(), revisions.last()));
            } else if (revisions.changesFrom() > restored.compactedRevision()) {
                restored.compact(revisions.changesFrom());
            }
            history.compact(revisions.compacted());
            while (history.sweep()) {
                // No commands are waiting, so sweep everything at once.
            }
        }

        /// Completes the restore.
        ///
        /// @param revisions the revisions after the last change
        /// @param stored the leases at the last revision
        public void finish(Revisions revisions, List<Lease> stored) {
            revision = revisions.last();
            compactedRevision = revisions.compacted();
            compact(revisions);
            restore(stored);
            log.reset(restored);
        }
    }

    private void restore(List<Lease> stored) {
        leases.restore(stored);
        if (!stored.isEmpty()) {
            latest.scan(
                    KeyRange.ALL,
                    keyValue -> {
                        leases.move(keyValue.key(), 0, keyValue.lease());
                        return true;
                    });
        }
    }

    private void append(KeyChangeLog log) {
        if (!changes.isEmpty()) {
            log.append(new RevisionChanges(changes.getFirst().keyValue().modRevision(), changes));
            changes.clear();
        }
    }

    /// Frees some compacted history. Returns false when none is replayed.
    public boolean freeSome() {
        var isMore = true;
        for (var i = 0; isMore && i < SWEEPS_PER_CALL; i++) {
            isMore = history.sweep();
        }
        return isMore;
    }

    /// Approximate heap size that a compaction could free: all superseded versions, plus the change
    /// log's copies of the latest ones if the engine is on disk.
    public long historyBytes() {
        return history.bytes() + (latest.isInMemory() ? 0 : log.keyValueBytes());
    }

    /// A live read view, for this thread only.
    public ReadView now() {
        return new ReadView(latest, history.now(), revision(), compactedRevision);
    }

    /// A point-in-time read view. Cheap, and readable on any thread.
    public ReadView freeze() {
        return new ReadView(latest.freeze(), history.freeze(), revision(), compactedRevision);
    }
}
