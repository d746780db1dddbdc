package io.balsa.raft.node.read;

import io.balsa.raft.Await;
import io.balsa.raft.RaftException;
import io.balsa.raft.RaftState;
import io.balsa.raft.node.apply.FutureCompleter;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Predicate;

/// The callers that wait for a state of this member. [Await] limits their number. Runs on the event
/// loop only.
public final class StateWaits {
    /// A caller that waits for a state of this member.
    ///
    /// @param what describes the state, for the error message
    /// @param deadline when the wait expires, on the member's clock
    public record Wait(
            String what,
            Predicate<RaftState> condition,
            long timeoutNanos,
            long deadline,
            CompletableFuture<RaftState> future) {

        /// Checks the state. Returns true if the wait has completed or failed.
        boolean isFinished(RaftState state, long now, FutureCompleter replies) {
            try {
                if (future.isDone()) {
                    return true;
                }
                if (condition.test(state)) {
                    replies.complete(() -> future.complete(state));
                    return true;
                }
            } catch (RuntimeException | Error e) {
                var rejection = e instanceof CompletionException ? e.getCause() : null;
                replies.complete(
                        () -> future.completeExceptionally(rejection == null ? e : rejection));
                return true;
            }
            if (now < deadline) {
                return false;
            }
            var late =
                    new RaftException.TimedOut(
                            String.format(
                                    Locale.ROOT,
                                    "timed out after %,.3f s waiting for %s; the last state was %s",
                                    timeoutNanos / 1e9,
                                    what,
                                    state));
            replies.complete(() -> fail(late));
            return true;
        }

        public void fail(RaftException reason) {
            future.completeExceptionally(reason);
        }
    }

    private List<Wait> waiting = new ArrayList<>();
    private final FutureCompleter replies;
    private RaftException.@Nullable Stopped end;

    StateWaits(FutureCompleter replies) {
        this.replies = replies;
    }

    void add(Wait wait) {
        waiting.add(wait);
    }

    boolean isEmpty() {
        return waiting.isEmpty();
    }

    void check(RaftState state, long now) {
        var before = waiting;
        waiting = new ArrayList<>();
        for (var wait : before) {
            if (end != null) {
                wait.fail(end); // An earlier wait has stopped the member.
            } else if (!wait.isFinished(state, now, replies)) {
                waiting.add(wait);
            }
        }
    }

    long deadline() {
        var earliest = Long.MAX_VALUE;
        for (var wait : waiting) {
            earliest = Math.min(earliest, wait.deadline());
        }
        return earliest;
    }

    void failAll(RaftException.Stopped reason) {
        end = reason;
        waiting.forEach(wait -> wait.fail(reason));
        waiting.clear();
    }
}
