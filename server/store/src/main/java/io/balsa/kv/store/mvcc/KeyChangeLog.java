package io.balsa.kv.store.mvcc;

import io.balsa.kv.store.model.KeyChange;
import io.balsa.kv.store.model.KeyValue;
import io.balsa.kv.store.model.RevisionChanges;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;

/// The changes of every revision since the last compaction. Watches read from it.
///
/// There is a single writer. Any thread can read without locking and sees only complete revisions.
/// Key-values are shared with the store, so a change costs only eight extra bytes.
public final class KeyChangeLog {
    /// The capacity of a block. A revision with more changes gets a block of its own.
    static final int BLOCK_CHANGES = 1_024;

    private volatile Content content;
    private volatile Runnable listener = () -> {};

    /// @param compactedRevision the oldest revision whose changes are retained
    /// @param lastRevision the store's current revision
    public KeyChangeLog(long compactedRevision, long lastRevision) {
        this(new Content(new Block[0], compactedRevision, lastRevision));
    }

    private KeyChangeLog(Content content) {
        this.content = content;
    }

    /// Calls `listener` after each new change, replacing any previous listener. It runs on the
    /// writer's thread and must not block.
    public void listen(Runnable listener) {
        this.listener = listener;
    }

    /// The oldest revision whose changes, including deletions, are available. The previous
    /// key-values of that revision are not.
    public long compactedRevision() {
        return content.compactedRevision;
    }

    /// The latest revision.
    public long lastRevision() {
        return content.lastRevision;
    }

    /// Approximate heap size of the key-values that all changes produced. Writer thread only.
    public long keyValueBytes() {
        return Arrays.stream(content.blocks).mapToLong(block -> block.keyValueBytes).sum();
    }

    /// The changes from `revision` on, in order: as many complete revisions as fit in `changesMax`
    /// changes, but at least one. Empty if the store has not reached `revision` yet.
    public List<RevisionChanges> since(long revision, int changesMax)
            throws CompactedRevisionException {
        var now = content;
        if (revision < now.compactedRevision) {
            throw new CompactedRevisionException(now.compactedRevision);
        }
        var found = new ArrayList<RevisionChanges>();
        var remaining = changesMax;
        // Read before the blocks, which may grow concurrently.
        var last = now.lastRevision;
        for (var i = now.blockOf(revision); i < now.blocks.length; i++) {
            var block = now.blocks[i];
            for (var from = block.indexOf(revision); from < block.size; ) {
                var at = block.revisionAt(from);
                var end = block.endOf(from);
                if (at > last || (end - from > remaining && !found.isEmpty())) {
                    return found;
                }
                found.add(block.changes(from, end));
                remaining -= end - from;
                from = end;
            }
        }
        return found;
    }

    /// Passes the result of each change from `revision` on to `consumer`, in order. Valid only on a
    /// copy returned by [#freeze].
    public void forEach(long revision, Consumer<KeyValue> consumer) {
        try {
            for (var some = since(revision, BLOCK_CHANGES); !some.isEmpty(); ) {
                some.forEach(
                        each -> each.list().forEach(change -> consumer.accept(change.keyValue())));
                some = since(some.getLast().revision() + 1, BLOCK_CHANGES);
            }
        } catch (CompactedRevisionException impossible) {
            throw new IllegalStateException("a frozen change log was compacted", impossible);
        }
    }

    /// Adds the changes of the next revision.
    public void append(RevisionChanges changes) {
        var now = content;
        var count = changes.list().size();
        if (changes.revision() <= now.lastRevision || count == 0) {
            throw new IllegalArgumentException(
                    "%d changes at revision %d after revision %d"
                            .formatted(count, changes.revision(), now.lastRevision));
        }
        var last = now.blocks.length == 0 ? null : now.blocks[now.blocks.length - 1];
        if (last != null && last.size + count <= last.keyValues.length) {
            last.append(changes);
            now.lastRevision = changes.revision();
        } else {
            var block = new Block(Math.max(BLOCK_CHANGES, count));
            block.append(changes);
            var blocks = Arrays.copyOf(now.blocks, now.blocks.length + 1);
            blocks[now.blocks.length] = block;
            content = new Content(blocks, now.compactedRevision, changes.revision());
        }
        listener.run();
    }

    /// Removes the changes before `revision`, and the previous key-values of `revision` itself.
    /// Copies at most one block.
    public void compact(long revision) {
        var now = content;
        if (revision <= now.compactedRevision || revision > now.lastRevision) {
            throw new IllegalArgumentException(
                    "compaction at revision %d of changes from %d to %d"
                            .formatted(revision, now.compactedRevision, now.lastRevision));
        }
        var first = now.blockOf(revision);
        var blocks = Arrays.copyOfRange(now.blocks, first, now.blocks.length);
        if (blocks.length > 0) {
            blocks[0] = blocks[0].since(revision);
        }
        content = new Content(blocks, revision, now.lastRevision);
    }

    /// Adopts the content of `restored`, which must not be written afterwards. Readers see either
    /// the old or the new content.
    public void reset(KeyChangeLog restored) {
        content = restored.content;
        listener.run();
    }

    /// A read-only, point-in-time copy of the log.
    public KeyChangeLog freeze() {
        var now = content;
        return new KeyChangeLog(new Content(now.blocks, now.compactedRevision, now.lastRevision));
    }

    /// The state that readers see. Append-only: any other change creates a new instance.
    private static final class Content {
        final Block[] blocks;
        final long compactedRevision;

        /// Written after the changes of the revision, and read before them.
        volatile long lastRevision;

        Content(Block[] blocks, long compactedRevision, long lastRevision) {
            this.blocks = blocks;
            this.compactedRevision = compactedRevision;
            this.lastRevision = lastRevision;
        }

        /// The first block with changes at or after `revision`.
        int blockOf(long revision) {
            var low = 0;
            var high = blocks.length;
            while (low < high) {
                var middle = (low + high) >>> 1;
                if (blocks[middle].lastRevision() < revision) {
                    low = middle + 1;
                } else {
                    high = middle;
                }
            }
            return low;
        }
    }

    /// The changes of consecutive, complete revisions.
    private static final class Block {
        final KeyValue[] keyValues;
        final @Nullable KeyValue[] previous;
        volatile int size;
        long keyValueBytes;

        Block(int capacity) {
            keyValues = new KeyValue[capacity];
            previous = new KeyValue[capacity];
        }

        void append(RevisionChanges changes) {
            var end = size;
            for (var change : changes.list()) {
                keyValues[end] = change.keyValue();
                previous[end] = change.previous();
                keyValueBytes += change.keyValue().heapBytes();
                end++;
            }
            size = end;
        }

        long revisionAt(int index) {
            return keyValues[index].modRevision();
        }

        long lastRevision() {
            return revisionAt(size - 1);
        }

        /// The first change at or after `revision`.
        int indexOf(long revision) {
            var low = 0;
            var high = size;
            while (low < high) {
                var middle = (low + high) >>> 1;
                if (revisionAt(middle) < revision) {
                    low = middle + 1;
                } else {
                    high = middle;
                }
            }
            return low;
        }

        /// The first change of the next revision after the one at `index`. A linear search, because
        /// most revisions have a single change.
        int endOf(int index) {
            var revision = revisionAt(index);
            var written = size;
            var end = index + 1;
            while (end < written && revisionAt(end) == revision) {
                end++;
            }
            return end;
        }

        RevisionChanges changes(int from, int end) {
            var list = new KeyChange[end - from];
            for (var i = from; i < end; i++) {
                list[i - from] = new KeyChange(keyValues[i], previous[i]);
            }
            return new RevisionChanges(revisionAt(from), List.of(list));
        }

        /// A copy without the changes before `revision`, and without the previous key-values of
        /// `revision` itself.
        Block since(long revision) {
            var from = indexOf(revision);
            var copy = new Block(keyValues.length);
            System.arraycopy(keyValues, from, copy.keyValues, 0, size - from);
            System.arraycopy(previous, from, copy.previous, 0, size - from);
            Arrays.fill(copy.previous, 0, indexOf(revision + 1) - from, null);
            copy.size = size - from;
            copy.keyValueBytes =
                    Arrays.stream(keyValues, from, size).mapToLong(KeyValue::heapBytes).sum();
            return copy;
        }
    }
}
