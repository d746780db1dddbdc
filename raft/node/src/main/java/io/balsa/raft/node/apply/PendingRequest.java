package io.balsa.raft.node.apply;

import io.balsa.raft.core.EntryId;
import io.balsa.raft.node.Applied;
import io.balsa.raft.node.RaftException;

import org.jspecify.annotations.Nullable;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Supplier;

/// A local caller's request that has not completed yet. It travels through the inbox to the apply
/// lane.
public sealed interface PendingRequest {
    /// The deadline, on the member's clock; [Long#MAX_VALUE] for none.
    long expiry();

    boolean isAnswered();

    /// Whether the caller has attached a callback to the future.
    boolean isFollowed();

    /// Fails the request with a timeout.
    void expire();

    void fail(RaftException reason);

    /// A proposed command.
    ///
    /// @param future null for fire-and-forget
    record Command<R>(
            ByteBuffer command, @Nullable CompletableFuture<Applied<R>> answer, long expiry)
            implements PendingRequest {

        /// A command without a timeout.
        public Command(ByteBuffer command, CompletableFuture<Applied<R>> answer) {
            this(command, answer, Long.MAX_VALUE);
        }

        public int bytes() {
            return command.remaining();
        }

        /// The request was applied as the entry `id`, with this result.
        void complete(EntryId id, R result) {
            if (answer != null) {
                answer.complete(new Applied<>(id, detached(result)));
            }
        }

        @Override
        public void fail(RaftException reason) {
            if (answer != null) {
                answer.completeExceptionally(reason);
            }
        }

        @Override
        public boolean isAnswered() {
            return answer == null || answer.isDone();
        }

        @Override
        public boolean isFollowed() {
            return answer != null && answer.getNumberOfDependents() > 0;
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
    /// @param reader see [io.balsa.raft.node.RequestOptions#readingOn]; null for none
    record Read<T>(
            Supplier<T> question,
            CompletableFuture<T> answer,
            long expiry,
            @Nullable Executor reader)
            implements PendingRequest {

        /// Fails the reads that have expired at `now`.
        static void expireDue(List<Read<?>> queries, long now) {
            queries.stream().filter(query -> query.expiry <= now).forEach(Read::expire);
        }

        /// Runs the query and completes the future, unless it is already complete.
        void ask() {
            look().run();
        }

        /// Runs the query, unless the future is already complete. Returns a task that completes it.
        Runnable look() {
            if (answer.isDone()) {
                return () -> {};
            }
            try {
                var found = detached(question.get());
                return () -> answer.complete(found);
            } catch (RuntimeException | Error e) {
                return () -> answer.completeExceptionally(e);
            }
        }

        @Override
        public void fail(RaftException reason) {
            answer.completeExceptionally(reason);
        }

        @Override
        public boolean isAnswered() {
            return answer.isDone();
        }

        @Override
        public boolean isFollowed() {
            return answer.getNumberOfDependents() > 0;
        }

        @Override
        public void expire() {
            fail(new RaftException.TimedOut("the read timed out; retry"));
        }
    }

    /// Returns `result` in a form through which the caller cannot modify the state machine, which
    /// would make this member diverge. Only buffers and byte arrays are protected.
    @SuppressWarnings("unchecked") // Each is replaced by one of the same type.
    private static <T> T detached(T answer) {
        return switch (answer) {
            case ByteBuffer buffer -> (T) buffer.asReadOnlyBuffer().order(buffer.order());
            case byte[] bytes -> (T) bytes.clone();
            case null, default -> answer;
        };
    }
}
