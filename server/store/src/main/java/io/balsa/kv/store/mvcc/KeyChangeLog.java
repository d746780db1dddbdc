package io.balsa.kv.store.mvcc;

import io.balsa.kv.store.files.RevisionFiles;
import io.balsa.kv.store.model.KeyChange;
import io.balsa.kv.store.model.RevisionChanges;
import io.balsa.kv.store.model.ValueUnavailableException;
import io.balsa.kv.store.mvcc.MvccStore.Revisions;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicReferenceArray;

/// The changes of every revision since the last compaction. Watches read from it.
///
/// The latest few thousand changes are in memory, where they share their key-values with the index.
/// Older ones are read from the [RevisionFiles].
///
/// There is a single writer. Any thread can read without locking and sees only complete revisions.
public final class KeyChangeLog {
    /// Bounds the keys that only this log keeps in memory.
    private static final long RECENT_KEY_BYTES_MAX = 4 << 20;

    private final RevisionFiles files;
    private final int recentChangesMax;

    /// The latest revisions, each at its number modulo the length.
    private final AtomicReferenceArray<@Nullable RevisionChanges> recent;

    // The sizes of those revisions, so that dropping one need not fetch it into the CPU's cache.
    private final int[] changeCounts;
    private final long[] keyBytes;

    private volatile Revisions revisions =
            new Revisions(
                    MvccStore.FIRST_REVISION, MvccStore.NEVER_COMPACTED, MvccStore.NEVER_COMPACTED);

    /// Written after the changes of the revision, and read before them.
    private volatile long lastRevision = MvccStore.FIRST_REVISION;

    /// The oldest revision in memory.
    private volatile long firstRecent = MvccStore.FIRST_REVISION + 1;

    private volatile Runnable listener = () -> {};
    private long recentChanges;
    private long recentKeyBytes;

    KeyChangeLog(RevisionFiles files, int recentChangesMax) {
        this.files = files;
        this.recentChangesMax = recentChangesMax;
        this.recent = new AtomicReferenceArray<>(recentChangesMax + 1);
        this.changeCounts = new int[recent.length()];
        this.keyBytes = new long[recent.length()];
    }

    /// Calls `listener` after each new change, replacing any previous listener. It runs on the
    /// writer's thread and must not block.
    public void listen(Runnable listener) {
        this.listener = listener;
    }

    /// The oldest revision whose changes, including deletions, are available. If the store was
    /// compacted at it, its previous key-values are not.
    public long compactedRevision() {
        return revisions.changesFrom();
    }

    /// The latest revision.
    public long lastRevision() {
        return lastRevision;
    }

    /// Whether [#since] needs no disk for `revision` at this instant.
    public boolean isInMemory(long revision) {
        return Math.max(revision, MvccStore.FIRST_REVISION + 1) >= firstRecent;
    }

    /// The changes from `revision` on, in order: complete revisions with about `changesMax`
    /// changes, but at least one. Empty if the store has not reached `revision` yet. May block on
    /// the disk; to load values later, take a pin first.
    ///
    /// @throws ValueUnavailableException if the changes cannot be read
    public List<RevisionChanges> since(long revision, int changesMax)
            throws CompactedRevisionException {
        var found = sinceIfInMemory(revision, changesMax);
        if (found != null) {
            return found;
        }
        try {
            return uncompacted(revision, files.changes(revision, lastRevision, changesMax));
        } catch (ValueUnavailableException failure) {
            uncompacted(revision, List.of());
            if (failure.isLost()) {
                // A watcher knows what to do about history that is gone: read again.
                throw new CompactedRevisionException(failure.revision() + 1);
            }
            throw failure;
        }
    }

    /// Like [#since], up to `last`, for a reader whose pin may have outlasted a compaction.
    ///
    /// @throws ValueUnavailableException if the changes have been cleaned, or cannot be read
    public List<RevisionChanges> onDisk(long first, long last, int changesMax) {
        return files.changes(first, last, changesMax);
    }

    /// Like [#since], but returns null rather than read the disk.
    public @Nullable List<RevisionChanges> sinceIfInMemory(long revision, int changesMax)
            throws CompactedRevisionException {
        var found = new ArrayList<RevisionChanges>();
        var remaining = changesMax;
        var last = lastRevision;
        for (var next = Math.max(revision, MvccStore.FIRST_REVISION + 1); next <= last; next++) {
            var changes = recent.get(slot(next));
            if (changes == null || changes.revision() != next) {
                var some = uncompacted(revision, found);
                return some.isEmpty() ? null : some;
            }
            remaining -= changes.list().size();
            if (remaining < 0 && !found.isEmpty()) {
                break;
            }
            found.add(changes);
        }
        return uncompacted(revision, found);
    }

    /// Checked after reading, because a compaction may have removed some of the changes meanwhile.
    private List<RevisionChanges> uncompacted(long revision, List<RevisionChanges> found)
            throws CompactedRevisionException {
        var now = revisions;
        if (revision < now.changesFrom()) {
            throw new CompactedRevisionException(now.changesFrom());
        }
        if (!found.isEmpty() && found.getFirst().revision() == now.compacted()) {
            var changes =
                    found.getFirst().list().stream()
                            .map(change -> new KeyChange(change.keyValue(), null))
                            .toList();
            found.set(0, new RevisionChanges(now.compacted(), changes));
        }
        return found;
    }

    private int slot(long revision) {
        return (int) (revision % recent.length());
    }

    /// Publishes the changes of the next revision, which are in the files already.
    void append(RevisionChanges changes) {
        recentChanges += changes.list().size();
        var bytes = keyBytes(changes);
        recentKeyBytes += bytes;
        while (firstRecent < changes.revision()
                && (recentChanges > recentChangesMax || recentKeyBytes > RECENT_KEY_BYTES_MAX)) {
            dropOldest();
        }
        var slot = slot(changes.revision());
        changeCounts[slot] = changes.list().size();
        keyBytes[slot] = bytes;
        recent.setRelease(slot, changes);
        lastRevision = changes.revision();
        listener.run();
    }

    private void dropOldest() {
        var oldest = firstRecent;
        firstRecent = oldest + 1;
        var slot = slot(oldest);
        recent.setRelease(slot, null);
        recentChanges -= changeCounts[slot];
        recentKeyBytes -= keyBytes[slot];
    }

    private static long keyBytes(RevisionChanges changes) {
        var bytes = 0L;
        for (var change : changes.list()) {
            bytes += change.key().size();
        }
        return bytes;
    }

    /// Removes the changes before the compacted revision.
    void compact(Revisions compacted) {
        revisions = compacted;
        while (firstRecent < compacted.changesFrom()) {
            dropOldest();
        }
    }

    /// Reads all changes so far from the files from now on, which know what is lost.
    void forgetRecent() {
        while (firstRecent <= lastRevision) {
            dropOldest();
        }
    }

    /// Continues after a restore or a skip. Earlier changes are read from the files.
    void reset(Revisions restored) {
        revisions = restored;
        forgetRecent();
        firstRecent = restored.last() + 1;
        lastRevision = restored.last();
        listener.run();
    }
}
