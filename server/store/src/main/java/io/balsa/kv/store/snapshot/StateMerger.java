package io.balsa.kv.store.snapshot;

import io.balsa.kv.store.model.Bytes;
import io.balsa.kv.store.model.KeyValue;
import io.balsa.raft.node.SnapshotMerger;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Supplier;

/// Merges a base snapshot and its deltas into a new base.
///
/// It makes several passes over the snapshot instead of holding it in memory. If the compacted
/// revision has advanced, the key-values at that revision must be written in key order, which is
/// done one key range at a time.
public final class StateMerger implements SnapshotMerger {
    private static final long MEMORY_BYTES = 64 << 20;

    /// Approximate heap overhead per key-value.
    private static final long KEY_VALUE_BYTES = 150;

    private final long memoryBytesMax;

    public StateMerger() {
        this(MEMORY_BYTES);
    }

    /// For tests: overrides the memory limit.
    public StateMerger(long memoryBytesMax) {
        this.memoryBytesMax = memoryBytesMax;
    }

    @Override
    public void merge(Supplier<InputStream> snapshot, OutputStream out) throws IOException {
        try {
            mergeAll(snapshot, out);
        } catch (IllegalArgumentException | IndexOutOfBoundsException corrupt) {
            throw new IOException("the snapshot is corrupt: " + corrupt, corrupt);
        }
    }

    private void mergeAll(Supplier<InputStream> snapshot, OutputStream out) throws IOException {
        var base = reader(snapshot).header().revisions();
        var last = forEachChange(snapshot, _ -> {});
        var revisions = last.revisions();
        var writer = new StateWriter(out);
        writer.header(last);
        writer.list(
                revisions.compacted() == base.compacted()
                        ? consumer -> forEachKeyValue(snapshot, consumer)
                        : consumer -> keyValuesAt(revisions.compacted(), snapshot, consumer));
        writer.list(consumer ->
                forEachChange(
                        snapshot,
                        keyValue -> {
                            if (keyValue.modRevision() >= revisions.changesFrom()) {
                                consumer.accept(keyValue);
                            }
                        }));
        writer.flush();
    }

    /// A member merges only snapshots that it has accepted, so any cluster version will do.
    private static StateReader reader(Supplier<InputStream> snapshot) {
        return new StateReader(snapshot.get(), Integer.MAX_VALUE);
    }

    private static void forEachKeyValue(Supplier<InputStream> snapshot, Consumer<KeyValue> consumer)
            throws IOException {
        var reader = reader(snapshot);
        reader.header();
        reader.keyValues(consumer);
    }

    /// Passes the changes of the base and all deltas to `consumer`. Returns the last header.
    private static StateHeader forEachChange(
            Supplier<InputStream> snapshot, Consumer<KeyValue> consumer) throws IOException {
        var reader = reader(snapshot);
        var last = reader.header();
        reader.keyValues(_ -> {});
        reader.changes(consumer);
        for (var next = reader.delta(); next != null; next = reader.delta()) {
            reader.changes(consumer);
            last = next;
        }
        return last;
    }

    /// Passes all key-values at `revision` to `consumer`, in key order.
    private void keyValuesAt(
            long revision, Supplier<InputStream> snapshot, Consumer<KeyValue> consumer)
            throws IOException {
        var from = Bytes.EMPTY;
        while (from != null) {
            var changed = new ChangedKeys(revision, from);
            forEachChange(snapshot, changed::add);
            forEachKeyValue(snapshot, keyValue -> changed.merge(keyValue, consumer));
            changed.latest.values().forEach(keyValue -> pass(keyValue, consumer));
            from = changed.end;
        }
    }

    private static void pass(KeyValue keyValue, Consumer<KeyValue> consumer) {
        if (keyValue.version() > 0) {
            consumer.accept(keyValue);
        }
    }

    /// The last change of each key in a range, up to a revision.
    private final class ChangedKeys {
        private final NavigableMap<Bytes, KeyValue> latest = new TreeMap<>();
        private final long revision;
        private final Bytes from;

        /// The first key that did not fit; null if all did.
        private @Nullable Bytes end;

        private long bytes;

        ChangedKeys(long revision, Bytes from) {
            this.revision = revision;
            this.from = from;
        }

        private boolean isIn(Bytes key) {
            return key.compareTo(from) >= 0 && (end == null || key.compareTo(end) < 0);
        }

        void add(KeyValue keyValue) {
            if (keyValue.modRevision() > revision || !isIn(keyValue.key())) {
                return;
            }
            var before = latest.put(keyValue.key(), keyValue);
            bytes += KEY_VALUE_BYTES + keyValue.bytes();
            bytes -= before == null ? 0 : KEY_VALUE_BYTES + before.bytes();
            while (bytes > memoryBytesMax && latest.size() > 1) {
                var over = latest.pollLastEntry();
                end = over.getKey();
                bytes -= KEY_VALUE_BYTES + over.getValue().bytes();
            }
        }

        /// Emits the changed keys before the base's next `keyValue`, then that key's final version.
        void merge(KeyValue keyValue, Consumer<KeyValue> consumer) {
            if (!isIn(keyValue.key())) {
                return;
            }
            while (!latest.isEmpty() && latest.firstKey().compareTo(keyValue.key()) < 0) {
                pass(latest.pollFirstEntry().getValue(), consumer);
            }
            var changed = latest.remove(keyValue.key());
            pass(changed == null ? keyValue : changed, consumer);
        }
    }
}
