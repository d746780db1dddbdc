package io.balsa.server.kernel.request;

import io.balsa.base.time.Backoff;
import io.balsa.kv.store.model.ValueUnavailableException;
import io.balsa.raft.RaftException;
import io.balsa.raft.model.ChangeRejection;
import io.balsa.server.kernel.request.RequestFailure.Outcome;
import io.balsa.wire.v1.Reason;

import org.jspecify.annotations.Nullable;

import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/// Retries one client request until it succeeds, fails with a non-retryable error, or times out.
///
/// @param <R> the result of an attempt
/// @param <A> the response to the client
public final class RetryingRequest<R, A> implements RequestDeadlines.Waiting {
    /// Long enough not to overload the member when many requests wait. A new leader ends the delay.
    private static final Backoff BACKOFF = new Backoff(5_000_000, 200_000_000);

    /// Membership changes are rare, so they need no backoff.
    private static final long CHANGE_DELAY_NANOS = 20_000_000;

    /// How long a timed-out request waits for a retry that has just started. The retry is likely to
    /// be rejected immediately too, and then the client knows that the request had no effect.
    private static final long LAST_RETRY_NANOS = 1_000_000_000;

    private final long since;
    private final long number;
    private final CompletableFuture<A> response = new CompletableFuture<>();
    private final RequestDeadlines deadlines;
    private final Supplier<CompletableFuture<R>> attempt;
    private final BiConsumer<R, CompletableFuture<A>> delivery;
    private final Kind kind;
    private final UnaryOperator<RequestFailure> explanation;

    // Guarded by this, so that no attempt starts after the client was told that none is in flight.
    private int pauses;
    private boolean isFinished;
    private boolean mayHaveBeenApplied;
    private @Nullable RequestFailure lastFailure;
    private long awaitsRetryUntil;

    /// Determines when a request may be retried.
    public enum Kind {
        /// A non-idempotent write: only if it certainly was not applied.
        WRITE,
        /// A write that the store deduplicates: always.
        DEDUPLICATED_WRITE,
        /// A read: always.
        READ,
        /// A membership change: if there is no leader, or another change is in progress or came
        /// first. These conditions are usually transient. An attempt may exceed the request
        /// timeout, because a learner must catch up.
        MEMBERSHIP_CHANGE,
        /// A change that is conditional on one membership. It fails if that is no longer in effect.
        CONDITIONAL_CHANGE;

        private boolean isChange() {
            return this == MEMBERSHIP_CHANGE || this == CONDITIONAL_CHANGE;
        }
    }

    /// @param attempt makes one attempt; fails with a [RequestFailure] if a retry is pointless
    /// @param delivery turns a result into the client's response, possibly asynchronously
    /// @param explanation adds details to a failure before the client gets it
    public RetryingRequest(
            RequestDeadlines deadlines,
            Supplier<CompletableFuture<R>> attempt,
            BiConsumer<R, CompletableFuture<A>> delivery,
            Kind kind,
            UnaryOperator<RequestFailure> explanation) {
        this.deadlines = deadlines;
        this.since = deadlines.now();
        this.number = deadlines.nextNumber();
        this.awaitsRetryUntil = since;
        this.attempt = attempt;
        this.delivery = delivery;
        this.kind = kind;
        this.explanation = explanation;
    }

    public CompletableFuture<A> start() {
        if (!kind.isChange()) {
            deadlines.add(this);
        }
        var _ = attempt.get().whenComplete(this::onEnd);
        return response;
    }

    @Override
    public void retryNow() {
        synchronized (this) {
            pauses = 0;
        }
        retry();
    }

    /// Starts the next attempt, unless one is in flight.
    private void retry() {
        synchronized (this) {
            if (isFinished || lastFailure == null) {
                return;
            }
            lastFailure = null;
            awaitsRetryUntil = deadlines.now() + LAST_RETRY_NANOS;
        }
        var _ = attempt.get().whenComplete(this::onEnd);
    }

    private void onEnd(@Nullable R result, @Nullable Throwable failure) {
        if (failure == null) {
            succeed(result);
            return;
        }
        switch (FailureCauses.of(failure)) {
            case RaftException known when kind.isChange() ->
                    onFailure(RequestFailure.ofChange(known), isTransient(known));
            case RaftException known -> {
                var reason = RequestFailure.of(known);
                onFailure(reason, isRetryable(reason));
            }
            case RequestFailure rejection -> onFailure(rejection, false);
            case ValueUnavailableException damaged -> onFailure(RequestFailure.of(damaged), false);
            case Throwable unexpected -> {
                deadlines.remove(this);
                response.completeExceptionally(unexpected);
            }
        }
    }

    @SuppressWarnings(
            "NullAway") // Without a failure, the result is null only if its type allows that.
    private void succeed(@Nullable R result) {
        deadlines.remove(this);
        try {
            delivery.accept(result, isInDoubt() ? inDoubtResponse() : response);
        } catch (RuntimeException | Error failure) { // For example, no more threads can be started.
            response.completeExceptionally(failure);
        }
    }

    private synchronized boolean isInDoubt() {
        return mayHaveBeenApplied && kind == Kind.DEDUPLICATED_WRITE;
    }

    /// If the store rejects a retry before it consults the session, the outcome of the earlier
    /// attempt is still unknown. A client that took this for a rejection of the write would resend
    /// it as a new one.
    private CompletableFuture<A> inDoubtResponse() {
        var ofRetry = new CompletableFuture<A>();
        var _ =
                ofRetry.whenComplete((result, failure) -> {
                    if (failure == null) {
                        response.complete(result);
                    } else {
                        response.completeExceptionally(
                                isBeforeSession(failure)
                                        ? RequestFailure.afterWrite(failure)
                                        : failure);
                    }
                });
        return ofRetry;
    }

    private static boolean isBeforeSession(Throwable failure) {
        return failure instanceof RequestFailure known
                && switch (known.reason()) {
                    case SESSION_LOST, UNAUTHENTICATED, LOGIN_EXPIRED, PERMISSION_DENIED -> true;
                    default -> false;
                };
    }

    private void onFailure(RequestFailure failure, boolean isRetryable) {
        boolean retry;
        RequestFailure combined;
        synchronized (this) {
            mayHaveBeenApplied |= failure.mayHaveBeenApplied();
            combined = failure.withPriorAttempt(mayHaveBeenApplied);
            lastFailure = combined;
            isFinished |= !isRetryable || deadlines.hasExpired(since);
            retry = !isFinished;
        }
        if (retry) {
            deadlines.later(this::retry, nextDelay());
        } else {
            end(combined);
        }
    }

    private synchronized long nextDelay() {
        return kind.isChange() ? CHANGE_DELAY_NANOS : BACKOFF.nanos(pauses++);
    }

    private boolean isRetryable(RequestFailure failure) {
        return switch (failure.reason()) {
            case NO_LEADER, LEADER_CHANGED -> !failure.mayHaveBeenApplied();
            case LEADER_LOST -> kind != Kind.WRITE;
            default -> false;
        };
    }

    /// Whether the cause of the rejection is usually transient.
    private boolean isTransient(RaftException failure) {
        return failure instanceof RaftException.NoLeader
                || (failure instanceof RaftException.ChangeRejected rejected
                        && isTransient(rejected.reason()));
    }

    private boolean isTransient(ChangeRejection reason) {
        return switch (reason) {
            case ChangeRejection.NotLeader(var leader) -> leader == null;
            case ChangeRejection.MembershipMismatch _ -> kind == Kind.MEMBERSHIP_CHANGE;
            case ChangeRejection.NotReady _,
                    ChangeRejection.InProgress _,
                    ChangeRejection.TooManyNoOpChanges _,
                    ChangeRejection.Transferring _ ->
                    true;
            default -> false;
        };
    }

    @Override
    public long since() {
        return since;
    }

    @Override
    public long number() {
        return number;
    }

    @Override
    public boolean isWrite() {
        return kind == Kind.WRITE || kind == Kind.DEDUPLICATED_WRITE;
    }

    @Override
    public void expire() {
        RequestFailure failure;
        synchronized (this) {
            isFinished = true;
            if (lastFailure == null && deadlines.now() - awaitsRetryUntil < 0) {
                return;
            }
            failure = lastFailure != null ? lastFailure : timeout();
        }
        end(failure);
    }

    private RequestFailure timeout() {
        return new RequestFailure(
                Reason.TIMED_OUT,
                "request timed out waiting for a quorum",
                kind == Kind.READ ? Outcome.NOT_APPLIED : Outcome.UNKNOWN);
    }

    private void end(RequestFailure failure) {
        if (deadlines.remove(this)) {
            deadlines.onFailed(this);
        }
        response.completeExceptionally(explanation.apply(failure));
    }
}
