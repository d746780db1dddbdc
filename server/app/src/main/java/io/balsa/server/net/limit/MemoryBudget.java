package io.balsa.server.net.limit;

/// The memory that an owner or a connection may use for one purpose. Thread-safe.
///
/// Several clients may share one owner: without authentication, all clients on a host do. The last
/// part of a budget is therefore reserved for small messages, so that clients with large ones
/// cannot starve the others. The very last part is reserved for messages that arrive in one read,
/// so that small requests that never complete cannot do so either.
public interface MemoryBudget {
    /// The largest small message.
    int SMALL_BYTES_MAX = 64 << 10;

    /// The result of [#take], from best to worst.
    enum Grant {
        GRANTED,
        /// Granted from the part reserved for messages that arrive in one read.
        NEARLY_FULL,
        REJECTED
    }

    /// Takes memory, if available.
    Grant take(long bytes, boolean isSmall);

    /// Returns memory that was taken.
    void release(long bytes);

    /// A new, empty reservation for one message.
    default Reservation reservation() {
        return new Reservation(this);
    }

    /// A budget whose memory counts both here and in `other`.
    default MemoryBudget and(MemoryBudget other) {
        var first = this;
        return new MemoryBudget() {
            @Override
            public Grant take(long bytes, boolean isSmall) {
                var here = first.take(bytes, isSmall);
                if (here == Grant.REJECTED) {
                    return here;
                }
                var there = other.take(bytes, isSmall);
                if (there == Grant.REJECTED) {
                    first.release(bytes);
                }
                return there == Grant.GRANTED ? here : there;
            }

            @Override
            public void release(long bytes) {
                first.release(bytes);
                other.release(bytes);
            }
        };
    }
}
