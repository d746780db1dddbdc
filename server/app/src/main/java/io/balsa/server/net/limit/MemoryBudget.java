package io.balsa.server.net.limit;

/// The memory that an owner or a connection may use for one purpose. Thread-safe.
///
/// Several clients may be behind one owner, as all on a host are without authentication. So the end
/// of a budget is for small messages, or clients with large ones would exclude the others. Its very
/// end is for messages that arrive at once, or small requests that never end would do the same.
public interface MemoryBudget {
    /// The largest small message.
    int SMALL_BYTES_MAX = 64 << 10;

    /// The result of [#take], from best to worst.
    enum Grant {
        GRANTED,
        /// Granted from the part for messages that arrive at once.
        NEARLY_FULL,
        REFUSED
    }

    /// Takes memory, unless it is refused.
    Grant take(long bytes, boolean isSmall);

    /// Returns memory that was taken.
    void giveBack(long bytes);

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
                if (here == Grant.REFUSED) {
                    return here;
                }
                var there = other.take(bytes, isSmall);
                if (there == Grant.REFUSED) {
                    first.giveBack(bytes);
                }
                return there == Grant.GRANTED ? here : there;
            }

            @Override
            public void giveBack(long bytes) {
                first.giveBack(bytes);
                other.giveBack(bytes);
            }
        };
    }
}
