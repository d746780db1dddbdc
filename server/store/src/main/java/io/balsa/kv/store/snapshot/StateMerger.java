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

/// Writes a state and the deltas after it as one state.
///
/// It reads the snapshot several times instead of holding it in memory. What a compaction has made
/// the first readable revision since must be put in the order of the keys. That is done for a part
/// of the keys at a time.
public final class StateMerger implements SnapshotMerger {
    private static final long MEMORY_BYTES = 64 << 20;

    /// About what a pair takes beside its key and value.
    private static final long PAIR_BYTES = 150;

    private final long memoryBytesMax;

    public StateMerger() {
        this(MEMORY_BYTES);
    }

    /// For tests: with another limit for the memory.
    public StateMerger(long memoryBytesMax) {
        this.memoryBytesMax = memoryBytesMax;
    }

    @Override
    public void merge(Supplier<InputStream> snapshot, OutputStream out) throws IOException {
        try {
            mergeAll(snapshot, out);
        } catch (IllegalArgumentException | IndexOutOfBoundsException senseless) {
            throw new IOException("the snapshot makes no sense: " + senseless, senseless);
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
                        ? taker -> forEachPair(snapshot, taker)
                        : taker -> keyValuesAt(revisions.compacted(), snapshot, taker));
        writer.list(taker ->
                forEachChange(
                        snapshot,
                        pair -> {
                            if (pair.modRevision() >= revisions.changesFrom()) {
                                taker.accept(pair);
                            }
                        }));
        writer.flush();
    }

    /// A member merges only snapshots that it has accepted, so any cluster version will do.
    private static StateReader reader(Supplier<InputStream> snapshot) {
        return new StateReader(snapshot.get(), Integer.MAX_VALUE);
    }

    private static void forEachPair(Supplier<InputStream> snapshot, Consumer<KeyValue> taker)
            throws IOException {
        var reader = reader(snapshot);
        reader.header();
        reader.pairs(taker);
    }

    /// Passes the changes of the state and of all deltas to `taker`. Returns the last header.
    private static StateHeader forEachChange(
            Supplier<InputStream> snapshot, Consumer<KeyValue> taker) throws IOException {
        var reader = reader(snapshot);
        var last = reader.header();
        reader.pairs(_ -> {});
        reader.changes(taker);
        for (var next = reader.delta(); next != null; next = reader.delta()) {
            reader.changes(taker);
            last = next;
        }
        return last;
    }

    /// Passes all pairs at `revision` to `taker`, in the order of their keys.
    private void keyValuesAt(
            long revision, Supplier<InputStream> snapshot, Consumer<KeyValue> taker)
            throws IOException {
        var from = Bytes.EMPTY;
        while (from != null) {
            var changed = new ChangedPairs(revision, from);
            forEachChange(snapshot, changed::add);
            forEachPair(snapshot, pair -> changed.merge(pair, taker));
            changed.latest.values().forEach(pair -> pass(pair, taker));
            from = changed.end;
        }
    }

    private static void pass(KeyValue pair, Consumer<KeyValue> taker) {
        if (pair.version() > 0) {
            taker.accept(pair);
        }
    }

    /// What the changes up to a revision left of some keys.
    private final class ChangedPairs {
        private final NavigableMap<Bytes, KeyValue> latest = new TreeMap<>();
        private final long revision;
        private final Bytes from;

        /// The first key that did not fit; null if all did.
        private @Nullable Bytes end;

        private long bytes;

        ChangedPairs(long revision, Bytes from) {
            this.revision = revision;
            this.from = from;
        }

        private boolean isIn(Bytes key) {
            return key.compareTo(from) >= 0 && (end == null || key.compareTo(end) < 0);
        }

        void add(KeyValue pair) {
            if (pair.modRevision() > revision || !isIn(pair.key())) {
                return;
            }
            var before = latest.put(pair.key(), pair);
            bytes += PAIR_BYTES + pair.bytes();
            bytes -= before == null ? 0 : PAIR_BYTES + before.bytes();
            while (bytes > memoryBytesMax && latest.size() > 1) {
                var over = latest.pollLastEntry();
                end = over.getKey();
                bytes -= PAIR_BYTES + over.getValue().bytes();
            }
        }

        /// Passes on what is left of the keys up to that of the next unchanged `pair`.
        void merge(KeyValue pair, Consumer<KeyValue> taker) {
            if (!isIn(pair.key())) {
                return;
            }
            while (!latest.isEmpty() && latest.firstKey().compareTo(pair.key()) < 0) {
                pass(latest.pollFirstEntry().getValue(), taker);
            }
            var changed = latest.remove(pair.key());
            pass(changed == null ? pair : changed, taker);
        }
    }
}
