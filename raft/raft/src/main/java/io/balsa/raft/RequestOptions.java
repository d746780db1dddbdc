package io.balsa.raft;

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
/// @param failsFast whether the request fails at once if there is no leader
public record RequestOptions(
        long term,
        long timeoutNanos,
        boolean isUncopied,
        @Nullable Executor reader,
        boolean failsFast) {
    /// Any leader may accept the commands, they are copied, and the member's default timeout
    /// applies.
    public static final RequestOptions DEFAULT = new RequestOptions(0, 0, false, null, false);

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
        return new RequestOptions(term, timeoutNanos, isUncopied, reader, failsFast);
    }

    /// Sets the request timeout. When it expires, a request that is still waiting for a leader
    /// fails with [RaftException.NoLeader]. Otherwise a command fails with
    /// [RaftException.OutcomeUnknown] and a read with [RaftException.TimedOut].
    public RequestOptions withTimeout(Duration timeout) {
        return new RequestOptions(
                term, Math.max(1, Nanos.of(timeout)), isUncopied, reader, failsFast);
    }

    /// Fails with [RaftException.NoLeader] at once, instead of waiting for a leader. For a caller
    /// that retries by itself, perhaps at another member.
    public RequestOptions failingFast() {
        return new RequestOptions(term, timeoutNanos, isUncopied, reader, true);
    }

    /// Uses the commands' buffers without copying them, for large commands that were encoded for
    /// this call alone. **The buffers must never be modified again**, because the log, the network
    /// and the state machine read them later. Members that read different bytes diverge
    /// permanently.
    public RequestOptions uncopied() {
        return new RequestOptions(term, timeoutNanos, true, reader, failsFast);
    }

    /// Runs the query of a read on `reader` instead of the apply thread, if that thread is idle.
    /// This saves a thread wake-up when `reader` also handles the result. The query still has
    /// exclusive access to the state machine.
    ///
    /// @param reader must accept a task without blocking, and must not run it on the calling
    ///   thread, which may be the member's event loop
    public RequestOptions readingOn(Executor reader) {
        return new RequestOptions(term, timeoutNanos, isUncopied, reader, failsFast);
    }
}
