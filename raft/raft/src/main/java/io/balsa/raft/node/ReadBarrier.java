package io.balsa.raft.node;

import io.balsa.raft.RaftException;
import io.balsa.raft.RaftState;
import io.balsa.raft.node.runtime.Nanos;

import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/// Waits until everything that the group had committed is applied: retries a linearizable read
/// until a leader confirms it (Raft thesis §6.4).
final class ReadBarrier {
    private final NodeAwait await;
    private final RaftSetup<?> setup;
    private final Function<Duration, CompletableFuture<RaftState>> read;
    private final CompletableFuture<RaftState> future = new CompletableFuture<>();

    /// @param read runs a linearizable read of the member's state, with the given timeout
    ReadBarrier(
            NodeAwait await,
            RaftSetup<?> setup,
            Function<Duration, CompletableFuture<RaftState>> read) {
        this.await = await;
        this.setup = setup;
        this.read = read;
    }

    CompletableFuture<RaftState> begin(Duration timeout) {
        var timeoutNanos = Nanos.of(timeout);
        var deadline = Nanos.after(now(), timeoutNanos);
        var limit =
                await.onLoop(
                        "this member to apply what the group has committed",
                        unused -> future.isDone(),
                        timeout);
        var unused = limit.whenComplete((ignored, failure) -> failUnlessDone(failure));
        attempt(deadline);
        return future;
    }

    private void failUnlessDone(@Nullable Throwable failure) {
        if (failure != null) {
            future.completeExceptionally(failure);
        }
    }

    private long now() {
        return setup.environment().runtime().now();
    }

    private void attempt(long deadline) {
        var rest = Duration.ofNanos(Math.max(1, deadline - now()));
        var unused =
                await.leader(rest)
                        .thenCompose(ignored -> read.apply(rest))
                        .whenComplete((state, failure) -> {
                            if (failure == null) {
                                future.complete(state);
                            } else if (!future.isDone()) {
                                retry(deadline);
                            }
                        });
    }

    /// Backs off for one heartbeat interval.
    private void retry(long deadline) {
        var pause = Duration.ofNanos(setup.timing().heartbeatNanos());
        var unused =
                await.onLoop("the retry delay", ignored -> false, pause)
                        .whenComplete((ignored, failure) -> {
                            if (failure.getClass() == RaftException.TimedOut.class
                                    && !future.isDone()) {
                                attempt(deadline);
                            }
                        });
    }
}
