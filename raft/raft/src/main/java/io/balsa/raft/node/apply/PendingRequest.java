package io.balsa.raft.node.apply;

import io.balsa.base.thread.Callbacks;
import io.balsa.raft.Applied;
import io.balsa.raft.RaftException;
import io.balsa.raft.model.EntryId;

import org.jspecify.annotations.Nullable;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Supplier;

/// A local caller's request that has not completed yet. It travels through the inbox to the apply
/// lane.
public sealed interface PendingRequest {
    /// The deadline, on the member's clock; [Long#MAX_VALUE] for none.
    long expiry();

    /// Null if nobody waits for the result.
    @Nullable CompletableFuture<?> future();

    boolean isDone();

    /// Whether it waits while there is no leader, instead of failing.
    boolean waitsForLeader();

    /// Whether the caller has attached a callback to the future.
    boolean hasCallbacks();

    /// Fails the request with a timeout.
    void expire();

    void fail(RaftException reason);

    /// A proposed command.
    ///
    /// @param future null for fire-and-forget
    record Command<R>(
            ByteBuffer command,
            @Nullable CompletableFuture<Applied<R>> future,
            long expiry,
            boolean waitsForLeader)
            implements PendingRequest {

        /// A command without a timeout.
        public Command(ByteBuffer command, CompletableFuture<Applied<R>> future) {
            this(command, future, Long.MAX_VALUE, false);
        }

        public int bytes() {
            return command.remaining();
        }

        /// The request was applied as the entry `id`, with this result.
        @SuppressWarnings("NullAway") // A state machine may return null only if R allows it.
        void complete(EntryId id, @Nullable R result) {
            if (future != null) {
                future.complete(new Applied<>(id, detached(result)));
            }
        }

        @Override
        public void fail(RaftException reason) {
            if (future != null) {
                future.completeExceptionally(reason);
            }
        }

        @Override
        public boolean isDone() {
            return future == null || future.isDone();
        }

        @Override
        public boolean hasCallbacks() {
            return future != null && future.getNumberOfDependents() > 0;
        }

        @Override
        public void expire() {
            fail(
                    new RaftException.OutcomeUnknown(
                            "the request timed out; the command may have been applied, or may"
                                    + " still be"));
        }
    }

    /// A read of the state machine.
    ///
    /// @param reader runs the query if the apply lane is idle; null for none
    record Read<T>(
            Callable<T> query,
            CompletableFuture<T> future,
            long expiry,
            @Nullable Executor reader,
            boolean waitsForLeader)
            implements PendingRequest {

        /// Fails the reads that have expired at `now`.
        static void expireDue(List<Read<?>> reads, long now) {
            reads.stream().filter(read -> read.expiry <= now).forEach(Read::expire);
        }

        /// Runs the query and completes the future, unless it is already complete. Returns what the
        /// query has thrown, if anything.
        @Nullable Throwable run() {
            var thrown = evaluate().get();
            Callbacks.clearInterrupt();
            return thrown;
        }

        /// Runs the query, unless the future is already complete. Returns a task that completes it.
        Supplier<@Nullable Throwable> evaluate() {
            if (future.isDone()) {
                return () -> null;
            }
            try {
                var found = detached(Callbacks.call("a query", query));
                return () -> {
                    future.complete(found);
                    return null;
                };
            } catch (Callbacks.Failure failure) {
                return () -> {
                    future.completeExceptionally(failure.thrown());
                    return failure.thrown();
                };
            }
        }

        @Override
        public void fail(RaftException reason) {
            future.completeExceptionally(reason);
        }

        @Override
        public boolean isDone() {
            return future.isDone();
        }

        @Override
        public boolean hasCallbacks() {
            return future.getNumberOfDependents() > 0;
        }

        @Override
        public void expire() {
            fail(new RaftException.TimedOut("the read timed out; retry"));
        }
    }

    /// Returns `result` in a form through which the caller cannot modify the state machine, which
    /// would make this member diverge. Only buffers and byte arrays are protected.
    @SuppressWarnings("unchecked") // Each is replaced by one of the same type.
    private static <T> T detached(T result) {
        return switch (result) {
            case ByteBuffer buffer -> (T) buffer.asReadOnlyBuffer().order(buffer.order());
            case byte[] bytes -> (T) bytes.clone();
            case null, default -> result;
        };
    }
}
