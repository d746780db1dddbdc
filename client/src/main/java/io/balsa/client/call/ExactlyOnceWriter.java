package io.balsa.client.call;

import com.google.protobuf.ByteString;

import io.balsa.client.CallFailure;
import io.balsa.client.FailureReason;
import io.balsa.client.call.CallRequest.RetryPolicy;
import io.balsa.client.call.CallRequest.Target;
import io.balsa.wire.v1.ExecuteRequest;
import io.balsa.wire.v1.IdempotencyKey;
import io.balsa.wire.v1.KVServiceGrpc;
import io.balsa.wire.v1.OpenSession;
import io.grpc.MethodDescriptor;

import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/// Sends writes in the client's session, which the first write opens.
///
/// If the store has evicted the session, the client opens a new one. It retries the failed write if
/// that was definitely not applied. Otherwise the write fails with
/// [CallFailure#mayHaveBeenApplied].
///
/// etcd has no sessions. There, a write is retried only if it was definitely not applied.
public final class ExactlyOnceWriter {
    /// Opening a session times out slightly before the first write, so that the write can report
    /// why opening failed.
    private static final double OPENING_SHARE = 0.95;

    private final CallContext callContext;
    private final CallQueue<WriteWindow.Serial> writes;
    private @Nullable CompletableFuture<Session> session;

    public ExactlyOnceWriter(CallContext callContext) {
        this.callContext = callContext;
        var window = new WriteWindow(callContext.options().pendingWritesMax());
        this.writes = new CallQueue<>(window, callContext.runtime(), callContext::unsent);
    }

    /// Sends a write.
    ///
    /// @param time the timeout, including all retries
    public <Q, A> CompletableFuture<A> write(
            MethodDescriptor<Q, A> method, Q message, Duration time) {
        return writes.submit(
                time, (serial, left) -> writeOnce(new Write<>(method, message, serial), left));
    }

    private record Write<Q, A>(
            MethodDescriptor<Q, A> method, Q message, WriteWindow.Serial serial) {}

    private <Q, A> CompletableFuture<A> writeOnce(Write<Q, A> write, Duration time) {
        var start = callContext.runtime().nanoTime();
        var current = session();
        return send(current, write, time)
                .exceptionallyCompose(thrown -> {
                    var failure = failure(thrown);
                    if (failure.reason() != FailureReason.SESSION_LOST) {
                        return CompletableFuture.failedFuture(failure);
                    }
                    forget(current);
                    var left = time.minusNanos(callContext.runtime().nanoTime() - start);
                    return failure.mayHaveBeenApplied() || left.toNanos() <= 0
                            ? CompletableFuture.failedFuture(failure)
                            : send(session(), write, left);
                });
    }

    private <Q, A> CompletableFuture<A> send(
            CompletableFuture<Session> session, Write<Q, A> write, Duration time) {
        var start = callContext.runtime().nanoTime();
        // If opening fails, so do many writes, whose callbacks must not wait for each other.
        var opening =
                session.isDone()
                        ? session.copy()
                        : session.whenCompleteAsync(
                                (opened, thrown) -> {}, callContext.runtime()::start);
        // With the client's full timeout, opening times out first and reports the reason.
        if (!opening.isDone() && time.compareTo(callContext.options().timeout()) < 0) {
            callContext
                    .runtime()
                    .startAfter(
                            time.toNanos(),
                            () -> opening.completeExceptionally(new TimeoutException()));
        }
        return opening.exceptionallyCompose(
                        thrown -> CompletableFuture.failedFuture(unopened(thrown)))
                .thenCompose(open ->
                        send(
                                open,
                                write,
                                time.minusNanos(callContext.runtime().nanoTime() - start)));
    }

    private <Q, A> CompletableFuture<A> send(Session session, Write<Q, A> write, Duration time) {
        var anyMember = new Target.AnyMember();
        if (session.equals(Session.NONE)) {
            return callContext.call(
                    new CallRequest<>(
                            write.method, write.message, anyMember, RetryPolicy.IF_NOT_APPLIED),
                    time);
        }
        var once = session.keyOf(write.serial);
        return callContext.call(
                new CallRequest<>(write.method, write::message, anyMember, RetryPolicy.ONCE, once),
                time);
    }

    /// The open session, or the one that is being opened.
    private synchronized CompletableFuture<Session> session() {
        if (session == null || session.isCompletedExceptionally()) {
            session = open();
        }
        return session;
    }

    @SuppressWarnings(
            "ReferenceEquality") // Compares identity: another write may have replaced the session.
    private synchronized void forget(CompletableFuture<Session> lost) {
        if (session == lost) {
            session = null;
        }
    }

    /// Each attempt chooses a new name, so that a delayed one cannot recreate an evicted session.
    private CompletableFuture<Session> open() {
        var options = callContext.options();
        var last = new AtomicReference<>(IdempotencyKey.getDefaultInstance());
        Supplier<ExecuteRequest> request =
                () -> {
                    last.set(Session.opening(callContext.runtime().random()));
                    return ExecuteRequest.newBuilder()
                            .setOpenSession(OpenSession.getDefaultInstance())
                            .setIdempotencyKey(last.get())
                            .build();
                };
        var time = Duration.ofNanos((long) (options.timeout().toNanos() * OPENING_SHARE));
        return callContext
                .call(
                        new CallRequest<>(
                                KVServiceGrpc.getExecuteMethod(),
                                request,
                                new Target.AnyMember(),
                                RetryPolicy.ONCE,
                                null),
                        time)
                .handle((response, thrown) -> {
                    if (thrown == null) {
                        return new Session(last.get().getClientId(), response.getRevision());
                    }
                    var failure = failure(thrown);
                    if (failure.reason() == FailureReason.UNSUPPORTED) {
                        return Session.NONE;
                    }
                    throw new CompletionException(failure);
                });
    }

    /// The write itself was never sent. It fails with the reason why the session could not be
    /// opened.
    private CallFailure unopened(Throwable thrown) {
        if (FailureCauses.of(thrown) instanceof TimeoutException) {
            return callContext.unsent();
        }
        var failure = failure(thrown);
        if (failure.reason() == FailureReason.TIMED_OUT) {
            var lastError = failure.getCause() instanceof CallFailure known ? known : null;
            return FailureCauses.timedOut(lastError, false);
        }
        return failure.asNotApplied();
    }

    private static CallFailure failure(Throwable thrown) {
        var cause = FailureCauses.of(thrown);
        return cause instanceof CallFailure known
                ? known
                : new CallFailure(FailureReason.INTERNAL, "" + cause, true, null, cause);
    }

    /// Assigns serial numbers to a client's writes, so that each is applied exactly once however
    /// often it is retried.
    ///
    /// The store caches only the latest responses of a session and rejects older serial numbers. So
    /// no new number is issued while the oldest pending write would fall out of that window.
    static final class WriteWindow implements CallQueue.Limit<WriteWindow.Serial> {
        private final int size;
        private final TreeSet<Long> pending = new TreeSet<>();

        /// Serial number 0 opens a session.
        private long next = 1;

        /// @param acknowledgedBelow no write with a lower number needs its response any more
        record Serial(long number, long acknowledgedBelow) {}

        WriteWindow(int size) {
            this.size = size;
        }

        @Override
        public @Nullable Serial tryAcquire() {
            if (!pending.isEmpty() && next - pending.first() >= size) {
                return null;
            }
            pending.add(next);
            return new Serial(next++, pending.first());
        }

        @Override
        public void release(Serial serial) {
            pending.remove(serial.number());
        }
    }

    /// A session that the store has opened, in which it applies each serial number at most once.
    ///
    /// @param openedAt the revision at which it was opened. Every write carries it, so it cannot
    ///   change the store twice, even if a duplicate of the opening request has recreated the
    ///   session after an eviction
    record Session(ByteString name, long openedAt) {
        /// For servers without sessions.
        static final Session NONE = new Session(ByteString.EMPTY, 0);

        private static final int NAME_BYTES = 16;

        /// The key of the request that opens a new session.
        static IdempotencyKey opening(RandomGenerator random) {
            var name = new byte[NAME_BYTES];
            random.nextBytes(name);
            return IdempotencyKey.newBuilder()
                    .setClientId(ByteString.copyFrom(name))
                    .setOpens(true)
                    .build();
        }

        IdempotencyKey keyOf(WriteWindow.Serial serial) {
            return IdempotencyKey.newBuilder()
                    .setClientId(name)
                    .setSerial(serial.number())
                    .setAcknowledgedBelow(serial.acknowledgedBelow())
                    .setSeenRevision(openedAt)
                    .build();
        }
    }
}
