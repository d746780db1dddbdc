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

/// The pairs of all revisions since the last compaction, and the changes of each revision.
///
/// [#commit] combines all changes since the last call into a revision. Only for one thread, except
/// for the [KeyChangeLog] and the result of [#freeze].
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

    /// @param latest an empty store, for the latest pairs. All others are in memory
    public MvccStore(OrderedStore latest) {
        this.latest = latest;
    }

    /// The revision of the latest write, which may not be committed yet.
    @Override
    public long revision() {
        return changes.isEmpty() ? revision : revision + 1;
    }

    /// The first revision that can be read.
    public long compactedRevision() {
        return compactedRevision;
    }

    public KeyChangeLog changes() {
        return log;
    }

    /// The changes since the newest snapshot; null if the next one must hold everything.
    public DeltaTracker.@Nullable Frozen deltaChanges() {
        return deltas.freeze(log, latest.bytes() + history.bytes());
    }

    /// The present state will be in a snapshot. Run what this returns when that is on disk, on any
    /// thread.
    public Runnable onView() {
        return deltas.onView(revision);
    }

    public LeaseTable leases() {
        return leases;
    }

    /// The latest pairs.
    public OrderedStore latest() {
        return latest;
    }

    /// Sets a key, and returns the previous pair.
    ///
    /// @param value null to keep the present value
    /// @param lease null to keep the present lease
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

    /// Deletes a range, and returns its pairs in key order.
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

    /// The pair after each change of a key since the last compaction, the latest first.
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

    /// Makes `revision` the first one that can be read. Cheap, because later commits free the
    /// memory bit by bit.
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
    /// @param compacted the first revision that can be read
    /// @param changesFrom the first revision whose changes are known
    public record Revisions(long last, long compacted, long changesFrom) {}

    /// The present revisions.
    public Revisions revisions() {
        return new Revisions(revision(), compactedRevision, log.compactedRevision());
    }

    /// Stored pairs.
    @FunctionalInterface
    public interface Source {
        /// Passes all pairs to `consumer`, in order.
        void forEach(Consumer<KeyValue> consumer) throws IOException;
    }

    /// Begins to replace the whole content by a stored one.
    ///
    /// @param keyValues the pairs at the compacted revision
    /// @param left the pair after each change, beginning with the revision `changesFrom`
    public Restoration restore(Revisions revisions, Source keyValues, Source left)
            throws IOException {
        leases.clear();
        latest.clear();
        history.clear();
        changes.clear();
        deltas.forget();
        keyValues.forEach(latest::put);
        var restoration = new Restoration(revisions);
        restoration.redo(left);
        return restoration;
    }

    /// A store that is being restored. Readers of the [KeyChangeLog] see the old content until its
    /// end.
    public final class Restoration {
        private final KeyChangeLog restored;
        private final long compacted;

        private Restoration(Revisions base) {
            var first = base.changesFrom();
            restored = new KeyChangeLog(first, Math.max(first - 1, FIRST_REVISION));
            compacted = base.compacted();
        }

        /// Makes further changes.
        ///
        /// @param left the pair after each change
        public void redo(Source left) throws IOException {
            left.forEach(keyValue -> {
                if (!changes.isEmpty()
                        && changes.getFirst().keyValue().modRevision() < keyValue.modRevision()) {
                    append(restored);
                }
                redo(keyValue);
            });
            append(restored);
        }

        /// The pairs already include the changes of the compacted revision.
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

        /// Drops what was compacted when the changes so far were stored. All deltas together may
        /// not fit into memory.
        public void compact(Revisions revisions) {
            if (revisions.changesFrom() > restored.lastRevision()) {
                restored.reset(new KeyChangeLog(revisions.changesFrom(), revisions.last()));
            } else if (revisions.changesFrom() > restored.compactedRevision()) {
                restored.compact(revisions.changesFrom());
            }
            history.compact(revisions.compacted());
            while (history.sweep()) {
                // Nobody waits for a turn here.
            }
        }

        /// Ends it.
        ///
        /// @param revisions those after the last change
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

    /// Frees some memory of compacted revisions. Returns false when there is none left.
    public boolean freeSome() {
        var isMore = true;
        for (var i = 0; isMore && i < SWEEPS_PER_CALL; i++) {
            isMore = history.sweep();
        }
        return isMore;
    }

    /// About how much memory a compaction can free: all pairs except the latest. If those are on
    /// disk, also their copies among the changes.
    public long historyBytes() {
        return history.bytes() + (latest.isInMemory() ? 0 : log.keyValueBytes());
    }

    /// The readable state, for this thread.
    public ReadView now() {
        return new ReadView(latest, history.now(), revision(), compactedRevision);
    }

    /// A copy of the readable state for any thread. Cheap.
    public ReadView freeze() {
        return new ReadView(latest.freeze(), history.freeze(), revision(), compactedRevision);
    }
}
