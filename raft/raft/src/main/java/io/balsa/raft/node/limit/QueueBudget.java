package io.balsa.raft.node.limit;

import io.balsa.raft.RaftException;
import io.balsa.raft.node.options.NodeLimits;

import org.jspecify.annotations.Nullable;

import java.util.concurrent.atomic.AtomicLong;

/// Counts the items and bytes in a queue, with a limit for each. Thread-safe, with one atomic
/// operation per call.
public final class QueueBudget {
    private static final int BYTES_BITS = 40;
    private static final long BYTES_MASK = (1L << BYTES_BITS) - 1;

    private final AtomicLong packed = new AtomicLong();
    private final Limit count;
    private final Limit bytes;

    /// A named limit.
    ///
    /// @param of what is limited, as in "queued requests"
    public record Limit(String of, String name, long value) {
        public RaftException.Overloaded exceeded() {
            return new RaftException.Overloaded(
                    name, "too many %s (%s = %d); back off and retry".formatted(of, name, value));
        }
    }

    public QueueBudget(Limit count, Limit bytes) {
        if (count.value() >= 1L << (62 - BYTES_BITS) || bytes.value() >= 1L << (BYTES_BITS - 1)) {
            throw new IllegalArgumentException("the limits are too high: " + count + ", " + bytes);
        }
        this.count = count;
        this.bytes = bytes;
    }

    /// For as many requests as fit into a member's inbox.
    ///
    /// @param of what they are, as in "queued requests"
    public static QueueBudget ofRequests(String of, NodeLimits limits) {
        return new QueueBudget(
                new Limit(of, "inboxRequestsMax", limits.inboxRequestsMax()),
                new Limit("bytes of " + of, "inboxRequestBytesMax", limits.inboxRequestBytesMax()));
    }

    /// Adds `items` items with `size` bytes in total. Returns the exceeded limit, or null on
    /// success. An item larger than the byte limit is accepted if nothing else is queued.
    @Nullable
    public Limit add(int itemCount, long size) {
        var more = packed(itemCount, size);
        var before = packed.getAndAdd(more);
        var bytesBefore = before & BYTES_MASK;
        Limit exceeded = null;
        if ((before >>> BYTES_BITS) + itemCount > count.value()) {
            exceeded = count;
        } else if (bytesBefore > 0 && bytesBefore + size > bytes.value()) {
            exceeded = bytes;
        }
        if (exceeded != null) {
            packed.getAndAdd(-more);
        }
        return exceeded;
    }

    public long bytes() {
        return packed.get() & BYTES_MASK;
    }

    public void remove(int itemCount, long size) {
        packed.getAndAdd(-packed(itemCount, size));
    }

    private static long packed(int itemCount, long size) {
        return ((long) itemCount << BYTES_BITS) + size;
    }
}
