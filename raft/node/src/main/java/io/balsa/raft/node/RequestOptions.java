package io.balsa.raft.node;

import io.balsa.raft.node.runtime.Nanos;

import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.util.concurrent.Executor;

/// Options for a request.
///
/// @param term only the leader of this term may accept the commands; 0 for any term
/// @param timeoutNanos how long to wait for the answer; 0 for the default,
///   [NodeLimits#requestTimeoutNanos()]
/// @param isUncopied are the commands used without a copy?
/// @param reader runs the question of a read if the state machine is idle; null for none
public record RequestOptions(
        long term, long timeoutNanos, boolean isUncopied, @Nullable Executor reader) {
    /// Any leader may accept the commands, they are copied, and the member's default limits the
    /// wait.
    public static final RequestOptions DEFAULT = new RequestOptions(0, 0, false, null);

    public RequestOptions {
        if (term < 0 || timeoutNanos < 0) {
            throw new IllegalArgumentException(
                    "neither a term nor a time to wait is negative: %d, %d ns"
                            .formatted(term, timeoutNanos));
        }
    }

    /// Only the leader of `term` may accept the commands. Use this if a command depends on
    /// something that this leader told you. Otherwise it is refused with
    /// [RaftException.TermMismatch].
    public RequestOptions inTerm(long term) {
        return new RequestOptions(term, timeoutNanos, isUncopied, reader);
    }

    /// Waits this long for the answer. After that, it is unknown whether a command was applied
    /// ([RaftException.OutcomeUnknown]), and a read fails with [RaftException.TimedOut].
    public RequestOptions withTimeout(Duration patience) {
        return new RequestOptions(term, Math.max(1, Nanos.of(patience)), isUncopied, reader);
    }

    /// Uses the memory of the commands without a copy, for large commands that were encoded for
    /// this call alone. **Nobody may ever change this memory again**, because the log, the network
    /// and the state machine read it later. If members read different bytes, their data differs for
    /// good.
    public RequestOptions uncopied() {
        return new RequestOptions(term, timeoutNanos, true, reader);
    }

    /// Runs the question of a read on `reader` instead of the apply lane, if that has nothing to
    /// do. For a caller whose own thread handles the answer, this saves waking another. The
    /// question still has the state machine to itself.
    ///
    /// @param reader must accept a task without waiting, and must not run it on the calling thread,
    ///   which may be the member's event loop
    public RequestOptions readingOn(Executor reader) {
        return new RequestOptions(term, timeoutNanos, isUncopied, reader);
    }
}
