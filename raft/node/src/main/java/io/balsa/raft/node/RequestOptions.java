package io.balsa.raft.node;

import io.balsa.raft.node.runtime.Nanos;

import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.util.concurrent.Executor;

/// Options for a request.
///
/// @param term only the leader of this term may accept the commands; 0 for any term
/// @param timeoutNanos the request timeout; 0 for the default, [NodeLimits#requestTimeoutNanos()]
/// @param isUncopied whether the commands are used without a copy
/// @param reader runs the query of a read if the state machine is idle; null for none
public record RequestOptions(
        long term, long timeoutNanos, boolean isUncopied, @Nullable Executor reader) {
    /// Any leader may accept the commands, they are copied, and the member's default timeout
    /// applies.
    public static final RequestOptions DEFAULT = new RequestOptions(0, 0, false, null);

    public RequestOptions {
        if (term < 0 || timeoutNanos < 0) {
            throw new IllegalArgumentException(
                    "term and timeout must not be negative: %d, %d ns"
                            .formatted(term, timeoutNanos));
        }
    }

    /// Lets only the leader of `term` accept the commands; otherwise they fail with
    /// [RaftException.TermMismatch]. Use this if a command depends on state that only this leader
    /// has.
    public RequestOptions inTerm(long term) {
        return new RequestOptions(term, timeoutNanos, isUncopied, reader);
    }

    /// Sets the request timeout. When it expires, a command fails with
    /// [RaftException.OutcomeUnknown] and a read with [RaftException.TimedOut].
    public RequestOptions withTimeout(Duration timeout) {
        return new RequestOptions(term, Math.max(1, Nanos.of(timeout)), isUncopied, reader);
    }

    /// Uses the commands' buffers without copying them, for large commands that were encoded for
    /// this call alone. **The buffers must never be modified again**, because the log, the network
    /// and the state machine read them later. Members that read different bytes diverge
    /// permanently.
    public RequestOptions uncopied() {
        return new RequestOptions(term, timeoutNanos, true, reader);
    }

    /// Runs the query of a read on `reader` instead of the apply thread, if that thread is idle.
    /// This saves a thread wake-up when `reader` also handles the result. The query still has
    /// exclusive access to the state machine.
    ///
    /// @param reader must accept a task without blocking, and must not run it on the calling
    ///   thread, which may be the member's event loop
    public RequestOptions readingOn(Executor reader) {
        return new RequestOptions(term, timeoutNanos, isUncopied, reader);
    }
}
