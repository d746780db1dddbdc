package io.balsa.server.api.binding;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;

import io.balsa.server.kernel.pipeline.Call;
import io.balsa.server.kernel.request.FailureCauses;
import io.balsa.server.kernel.request.RequestFailure;
import io.balsa.server.kernel.runtime.Scheduler;
import io.balsa.server.port.large.LazyMessage;
import io.balsa.server.port.large.MessagePieces;
import io.balsa.server.port.large.MessageSink;
import io.balsa.wire.v1.Reason;
import io.grpc.Status;
import io.grpc.StatusException;

import org.jspecify.annotations.Nullable;

import java.util.Iterator;
import java.util.concurrent.CompletableFuture;

/// Sends large messages to one client, as fast as it takes them.
///
/// Each piece is a task for a worker, which reads its values from the disk and encodes them at the
/// client's expense. The next task starts when the client has taken enough, so a slow client holds
/// no thread and no values. It does hold a pin, which keeps the disk from being cleaned, and is
/// therefore cut off if it stops reading or only trickles.
///
/// The steps run on many threads, but one after the other.
public final class LargeMessageSender {
    private static final long SLOWEST_BYTES_PER_SECOND = 16 << 10;

    /// The pause before a task is queued again that the workers have dropped.
    private static final long RETRY_NANOS = MILLISECONDS.toNanos(100);

    private static final Status TOO_SLOW =
            Status.UNAVAILABLE.withDescription(
                    "balsa: the client did not read its response within the response timeout");

    private final Call call;
    private final MessageSink sink;
    private final Scheduler scheduler;
    private final long timeoutNanos;
    private final Iterator<LazyMessage> messages;
    private final CompletableFuture<Boolean> done = new CompletableFuture<>();

    /// Null between messages.
    private @Nullable MessagePieces pieces;

    /// Completes when the next piece may follow.
    private CompletableFuture<?> taken = CompletableFuture.completedFuture(true);

    /// How long the client may still keep this waiting. Each piece adds some, up to the timeout.
    private long creditNanos;

    /// @param messages only workers advance it
    /// @param timeoutNanos how long the client may take nothing
    public LargeMessageSender(
            Call call, MessageSink sink, Iterator<LazyMessage> messages, long timeoutNanos) {
        this.call = call;
        this.sink = sink;
        this.scheduler = call.runtime().scheduler();
        this.messages = messages;
        this.timeoutNanos = timeoutNanos;
        this.creditNanos = timeoutNanos;
    }

    /// Completes once no more values will be read. After a failure a message may be incomplete, so
    /// the call must end.
    public CompletableFuture<?> start() {
        queueNext();
        return done;
    }

    private void queueNext() {
        if (call.isCancelled()) {
            done.completeExceptionally(RequestFailure.cancelled());
            return;
        }
        var _ =
                call.compute(this::writePiece)
                        .whenComplete((isMore, failure) -> {
                            if (failure != null) {
                                onFailure(failure);
                            } else if (isMore) {
                                awaitClient();
                            } else {
                                done.complete(true);
                            }
                        });
    }

    /// Returns whether more pieces follow.
    private boolean writePiece() throws StatusException {
        var current = pieces == null ? new MessagePieces(messages.next(), sink) : pieces;
        var piece = current.next();
        pieces = piece.isLast() ? null : current;
        var earned = SECONDS.toNanos(piece.bytes().readableBytes()) / SLOWEST_BYTES_PER_SECOND;
        creditNanos = Math.min(creditNanos + earned, timeoutNanos);
        taken = sink.write(piece);
        return !piece.isLast() || messages.hasNext();
    }

    /// A response that has begun outlasts a busy moment, or its client would start all over.
    private void onFailure(Throwable failure) {
        if (FailureCauses.of(failure) instanceof RequestFailure dropped
                && dropped.reason() == Reason.OVERLOADED) {
            scheduler.schedule(this::queueNext, RETRY_NANOS);
        } else {
            done.completeExceptionally(failure);
        }
    }

    private void awaitClient() {
        var start = scheduler.nanoTime();
        var inTime = scheduler.completeOnTimeout(taken.thenApply(_ -> true), false, creditNanos);
        var _ =
                call.requester()
                        .cancellation()
                        .interrupts(inTime)
                        .whenComplete((isInTime, failure) -> {
                            creditNanos -= scheduler.nanoTime() - start;
                            if (failure != null) {
                                done.completeExceptionally(failure);
                            } else if (isInTime) {
                                queueNext();
                            } else {
                                done.completeExceptionally(TOO_SLOW.asException());
                            }
                        });
    }
}
