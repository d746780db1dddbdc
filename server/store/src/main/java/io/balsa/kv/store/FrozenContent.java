package io.balsa.kv.store;

import io.balsa.kv.store.KvStore.StoreContent;
import io.balsa.kv.store.auth.AuthState;
import io.balsa.kv.store.files.RevisionFiles;
import io.balsa.kv.store.lease.Lease;
import io.balsa.kv.store.model.KeyValue;
import io.balsa.kv.store.mvcc.ReadView;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.PriorityQueue;
import java.util.function.Consumer;

/// A point-in-time view of a live store. Readable on any thread, while a pin that is older than the
/// view is held.
///
/// @param lastLostRevision the history up to it is incomplete, so it counts as compacted
record FrozenContent(
        ReadView view,
        RevisionFiles files,
        long lastLostRevision,
        List<Lease> leases,
        AuthState auth)
        implements StoreContent {
    /// The index is in key order, and packs old versions. Unpacking all of them to sort them would
    /// take more memory than the index itself, so it is scanned once for each slice.
    private static final int SLICES_MAX = 8;

    private static final int SLICE_SIZE_MIN = 1 << 16;

    @Override
    public long revision() {
        return view.revision();
    }

    @Override
    public long compactedRevision() {
        return Math.max(view.compactedRevision(), lastLostRevision);
    }

    @Override
    public void keyValues(Consumer<KeyValue> consumer) {
        keyValuesAt(compactedRevision(), consumer);
    }

    @Override
    public void keyValuesAt(long revision, Consumer<KeyValue> consumer) {
        var count = new long[1];
        view.forEachAt(revision, _ -> count[0]++);
        var sliceSize = Math.max(SLICE_SIZE_MIN, Math.ceilDiv(count[0], SLICES_MAX));
        KeyValue last = null;
        for (var done = 0L; done < count[0]; done += sliceSize) {
            var slice = slice(revision, last, sliceSize);
            slice.forEach(consumer);
            last = slice.getLast();
        }
    }

    /// The first `size` key-values that follow `after` in revision order.
    private List<KeyValue> slice(long revision, @Nullable KeyValue after, long size) {
        var order = KeyValue.REVISION_ORDER;
        var first = new PriorityQueue<>(order.reversed());
        view.forEachAt(
                revision,
                keyValue -> {
                    if ((after == null || order.compare(keyValue, after) > 0)
                            && (first.size() < size
                                    || order.compare(keyValue, first.element()) < 0)) {
                        first.add(keyValue);
                        if (first.size() > size) {
                            first.remove();
                        }
                    }
                });
        return first.stream().sorted(order).toList();
    }

    @Override
    public void changes(Consumer<KeyValue> consumer) {
        files.forEachChange(
                compactedRevision(), revision(), change -> consumer.accept(change.keyValue()));
    }
}
