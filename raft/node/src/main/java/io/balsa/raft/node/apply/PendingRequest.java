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

/// A request of a caller on this member, until it is answered. The inbox passes it on until it
/// reaches the apply lane.
public sealed interface PendingRequest {
    /// The time at which the caller gets an error instead of an answer, on the member's clock;
    /// [Long#MAX_VALUE] for never.
    long expiry();

    boolean isAnswered();

    /// Does the caller have a callback on the answer?
    boolean isFollowed();

    /// The time is up.
    void expire();

    void fail(RaftException reason);

    /// A command whose caller waits for the result.
    ///
    /// @param answer null if nobody waits
    record Command<R>(
            ByteBuffer command, @Nullable CompletableFuture<Applied<R>> answer, long expiry)
            implements PendingRequest {

        /// A command whose caller waits without a limit.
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
                            "no answer came in time; the command may have been applied, or may yet"
                                    + " be"));
        }
    }

    /// A read of the state machine whose caller waits for the answer.
    ///
    /// @param reader see [io.balsa.raft.node.RequestOptions#readingOn]; null for none
    record Read<T>(
            Supplier<T> question,
            CompletableFuture<T> answer,
            long expiry,
            @Nullable Executor reader)
            implements PendingRequest {

        /// Fails those of some reads whose time is up at `now`.
        static void expireDue(List<Read<?>> queries, long now) {
            queries.stream().filter(query -> query.expiry <= now).forEach(Read::expire);
        }

        /// Runs the read and answers it, unless nobody waits any more.
        void ask() {
            look().run();
        }

        /// Runs the read, unless nobody waits any more. Returns what gives the caller the answer.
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
            fail(new RaftException.TimedOut("the read was not answered in time; try again"));
        }
    }

    /// Returns `answer` in a form through which the caller cannot change the state machine.
    /// Otherwise this member's data could differ from that of the others. Only buffers and byte
    /// arrays are copied.
    @SuppressWarnings("unchecked") // Each is replaced by one of the same type.
    private static <T> T detached(T answer) {
        return switch (answer) {
            case ByteBuffer buffer -> (T) buffer.asReadOnlyBuffer().order(buffer.order());
            case byte[] bytes -> (T) bytes.clone();
            case null, default -> answer;
        };
    }
}
