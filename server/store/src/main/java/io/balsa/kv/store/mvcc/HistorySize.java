package io.balsa.kv.store.mvcc;

import io.balsa.kv.store.model.Bytes;
import io.balsa.kv.store.model.KeyValue;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.stream.Stream;

/// The logical size of the history, which the quota counts. It is identical on all members, and
/// falls the moment that a compaction is applied, whenever memory and disk space are freed.
///
/// Exact sizes for every revision would cost as much memory as the history itself, so revisions are
/// summed in buckets of about a thousandth of the total. A compaction frees whole buckets.
public final class HistorySize {
    /// The memory of a version in the index and the block tables. Part of the format, like the
    /// other constants: must never differ between members.
    private static final long VERSION_BYTES = 32;

    /// The array of a key that only the history still holds.
    private static final long DELETED_KEY_BYTES = 24;

    /// Up to this size, the unused end of a region of the heap is negligible.
    private static final int SMALL_KEY_BYTES_MAX = 32 << 10;

    private static final int BUCKETS = 1_024;

    private final Deque<Bucket> closed = new ArrayDeque<>();

    // The open bucket.
    private long lastEnd;
    private long openBytes;
    private long openIndexBytes;

    private long bytes;
    private long indexBytes;

    /// The size of the versions that ended after the previous bucket, up to `lastEnd`.
    public record Bucket(long lastEnd, long bytes, long indexBytes) {}

    /// An upper bound of what the bytes of a key take on any heap. A large array may leave as much
    /// again unused: one of just over 512 KiB takes a whole region of G1.
    static long heapBytes(Bytes key) {
        return key.size() <= SMALL_KEY_BYTES_MAX ? key.size() : 2L * key.size();
    }

    /// Counts a version that the latest revision, `end`, has superseded.
    void add(KeyValue keyValue, long end, boolean isDeleted) {
        if (end != lastEnd && openBytes > bytes / BUCKETS) {
            closed.add(openBucket());
            setOpen(new Bucket(0, 0, 0));
        }
        var inIndex =
                VERSION_BYTES + (isDeleted ? DELETED_KEY_BYTES + heapBytes(keyValue.key()) : 0);
        lastEnd = end;
        openBytes += VERSION_BYTES + keyValue.bytes();
        openIndexBytes += inIndex;
        bytes += VERSION_BYTES + keyValue.bytes();
        indexBytes += inIndex;
    }

    void compact(long revision) {
        while (!closed.isEmpty() && closed.getFirst().lastEnd <= revision) {
            var freed = closed.removeFirst();
            bytes -= freed.bytes;
            indexBytes -= freed.indexBytes;
        }
        if (lastEnd <= revision) {
            restore(List.of());
        }
    }

    /// Of the keys and values of all superseded versions, with some overhead for each.
    long bytes() {
        return bytes;
    }

    /// Their approximate heap size.
    long indexBytes() {
        return indexBytes;
    }

    /// The buckets, oldest first.
    List<Bucket> buckets() {
        return openBytes == 0
                ? List.of()
                : Stream.concat(closed.stream(), Stream.of(openBucket())).toList();
    }

    void restore(List<Bucket> buckets) {
        closed.clear();
        closed.addAll(buckets);
        setOpen(closed.isEmpty() ? new Bucket(0, 0, 0) : closed.removeLast());
        bytes = buckets.stream().mapToLong(Bucket::bytes).sum();
        indexBytes = buckets.stream().mapToLong(Bucket::indexBytes).sum();
    }

    private Bucket openBucket() {
        return new Bucket(lastEnd, openBytes, openIndexBytes);
    }

    private void setOpen(Bucket bucket) {
        lastEnd = bucket.lastEnd;
        openBytes = bucket.bytes;
        openIndexBytes = bucket.indexBytes;
    }
}
