package io.balsa.server.kernel.request;

import static org.assertj.core.api.Assertions.assertThat;

import static java.util.Objects.requireNonNullElse;
import static java.util.concurrent.CompletableFuture.completedFuture;

import io.balsa.kv.store.model.Problem;
import io.balsa.raft.RaftException;
import io.balsa.raft.model.ChangeRejection;
import io.balsa.raft.model.EntryId;
import io.balsa.server.kernel.request.RequestFailure.Outcome;
import io.balsa.server.kernel.request.RetryingRequest.Kind;
import io.balsa.server.kernel.runtime.TestRuntime;
import io.balsa.wire.v1.Reason;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

class RetryingRequestTest {
    private static final long LONG_NANOS = TimeUnit.SECONDS.toNanos(60);

    /// For requests that never complete: the test has to wait this long.
    private static final long SHORT_NANOS = TimeUnit.MILLISECONDS.toNanos(300);

    private final RaftException noLeader = new RaftException.NoLeader("none");
    private final RaftException superseded = new RaftException.Superseded("superseded");
    private final RaftException unknown = new RaftException.OutcomeUnknown("unknown");
    private final RaftException overloaded = new RaftException.Overloaded("someMax", "full");

    private final TestRuntime clock = new TestRuntime(System::nanoTime);
    private final RequestDeadlines longDeadlines = new RequestDeadlines(clock, LONG_NANOS);
    private final RequestDeadlines brief = new RequestDeadlines(clock, SHORT_NANOS);

    @AfterEach
    void stopTheClock() {
        clock.close();
    }

    @Test
    void retriesWhatCertainlyWasNotApplied() throws Exception {
        var response = request(Kind.WRITE, noLeader, superseded, noLeader);

        assertThat(response.get(60, TimeUnit.SECONDS)).isEqualTo("done");
    }

    @Test
    void neverRetriesAWriteThatMayHaveBeenApplied() {
        var failure = failure(request(Kind.WRITE, noLeader, unknown));

        assertThat(failure.reason()).isEqualTo(Reason.LEADER_LOST);
        assertThat(failure.mayHaveBeenApplied()).isTrue();
    }

    @Test
    void retriesDeduplicatedWrites() throws Exception {
        assertThat(request(Kind.DEDUPLICATED_WRITE, unknown, unknown).get(60, TimeUnit.SECONDS))
                .isEqualTo("done");
    }

    @Test
    void remembersThatAnEarlierAttemptMayHaveBeenApplied() {
        var failure = failure(request(Kind.DEDUPLICATED_WRITE, unknown, overloaded));

        assertThat(failure.reason()).isEqualTo(Reason.OVERLOADED);
        assertThat(failure.mayHaveBeenApplied()).isTrue();
    }

    /// Its client would send the write again, in a new session or with a new token.
    @ParameterizedTest
    @EnumSource(names = {"SESSION_UNKNOWN", "INVALID_AUTH_TOKEN"})
    void aRejectedRetryLeavesTheEarlierOutcomeUnknown(Problem problem) {
        var attempts = new ArrayDeque<>(List.of(failed(unknown), completedFuture("rejected")));
        var request =
                new RetryingRequest<String, String>(
                        longDeadlines,
                        attempts::remove,
                        (_, response) -> response.completeExceptionally(RequestFailure.of(problem)),
                        Kind.DEDUPLICATED_WRITE,
                        UnaryOperator.identity());

        assertThat(failure(request.start()).mayHaveBeenApplied()).isTrue();
    }

    @Test
    void doesNotRetryWhenOverloaded() {
        var failure = failure(request(Kind.READ, overloaded));

        assertThat(failure.reason()).isEqualTo(Reason.OVERLOADED);
        assertThat(failure.mayHaveBeenApplied()).isFalse();
    }

    /// The member itself reports this: it knows that no cluster would respond.
    @Test
    void failsImmediatelyOnAPermanentError() {
        var rejection = new RequestFailure(Reason.NO_LEADER, "outside", Outcome.NOT_APPLIED);

        var failure = failure(start(Kind.READ, () -> CompletableFuture.failedFuture(rejection)));

        assertThat(failure).isSameAs(rejection);
    }

    @Test
    void keepsAnUnknownOutcomeAfterAPermanentError() {
        var rejection = new RequestFailure(Reason.NO_LEADER, "outside", Outcome.NOT_APPLIED);
        Queue<Exception> left = new ArrayDeque<>(List.of(unknown, rejection));

        var failure =
                failure(
                        start(
                                Kind.DEDUPLICATED_WRITE,
                                () -> CompletableFuture.failedFuture(left.remove())));

        assertThat(failure.reason()).isEqualTo(Reason.NO_LEADER);
        assertThat(failure.mayHaveBeenApplied()).isTrue();
    }

    @Test
    void timesOutWithTheLastFailure() {
        var failure = failure(startBriefly(Kind.WRITE, () -> failed(noLeader)));

        assertThat(failure.reason()).isEqualTo(Reason.NO_LEADER);
        assertThat(failure.mayHaveBeenApplied()).isFalse();
    }

    /// Without a leader an attempt is brief, but the deadline may pass during it.
    @Test
    void awaitsTheRejectionOfAnAttemptThatHasJustStarted() {
        var attempts = new ArrayDeque<>(List.of(failed(noLeader)));
        var self = new CompletableFuture<RetryingRequest<String, String>>();
        self.complete(
                new RetryingRequest<>(
                        longDeadlines,
                        () -> {
                            if (attempts.isEmpty()) {
                                self.join().expire();
                            }
                            return requireNonNullElse(attempts.poll(), failed(noLeader));
                        },
                        (result, response) -> response.complete(result),
                        Kind.WRITE,
                        UnaryOperator.identity()));

        var failure = failure(self.join().start());

        assertThat(failure.reason()).isEqualTo(Reason.NO_LEADER);
        assertThat(failure.mayHaveBeenApplied()).isFalse();
    }

    @Test
    void aHungRetryHasAnUnknownOutcome() {
        var attempts = new ArrayDeque<>(List.of(failed(noLeader), new CompletableFuture<String>()));

        var failure =
                failure(
                        start(
                                new RequestDeadlines(clock, 5 * SHORT_NANOS),
                                Kind.WRITE,
                                attempts::remove));

        assertThat(failure.mayHaveBeenApplied()).isEqualTo(attempts.isEmpty());
    }

    @Test
    void aWriteInFlightHasAnUnknownOutcome() {
        var write = failure(startBriefly(Kind.WRITE, CompletableFuture::new));
        assertThat(write.reason()).isEqualTo(Reason.TIMED_OUT);
        assertThat(write.mayHaveBeenApplied()).isTrue();

        var read = failure(startBriefly(Kind.READ, CompletableFuture::new));
        assertThat(read.mayHaveBeenApplied()).isFalse();
    }

    @Test
    void retriesAChangeWhileAnotherIsInProgress() throws Exception {
        var inFlight =
                new RaftException.ChangeRejected(
                        new ChangeRejection.InProgress(EntryId.NONE), "wait");

        assertThat(
                        request(Kind.MEMBERSHIP_CHANGE, inFlight, inFlight, inFlight)
                                .get(60, TimeUnit.SECONDS))
                .isEqualTo("done");
    }

    @Test
    void neverRetriesAPermanentlyRejectedChange() {
        var unwanted =
                new RaftException.ChangeRejected(new ChangeRejection.EmptyMembership(), "no");

        var failure = failure(request(Kind.MEMBERSHIP_CHANGE, unwanted));

        assertThat(failure.reason()).isEqualTo(Reason.CHANGE_REJECTED);
    }

    /// A learner may take long to catch up.
    @Test
    void letsAChangeOutlastTheRequestTimeout() throws Exception {
        var late = new CompletableFuture<String>();
        var response = startBriefly(Kind.MEMBERSHIP_CHANGE, () -> late);
        var write = startBriefly(Kind.WRITE, CompletableFuture::new);

        assertThat(failure(write).reason()).isEqualTo(Reason.TIMED_OUT);
        assertThat(response).isNotDone();
        late.complete("done");
        assertThat(response.get(60, TimeUnit.SECONDS)).isEqualTo("done");
    }

    /// Its timeout no longer applies once the cluster has responded.
    @Test
    void failsWhenItsResponseCannotBeCreated() {
        var full = new IllegalStateException("no thread is left");
        var request =
                new RetryingRequest<String, String>(
                        longDeadlines,
                        () -> CompletableFuture.completedFuture("done"),
                        (_, _) -> {
                            throw full;
                        },
                        Kind.READ,
                        UnaryOperator.identity());

        assertThat(request.start())
                .failsWithin(60, TimeUnit.SECONDS)
                .withThrowableThat()
                .havingCause()
                .isSameAs(full);
    }

    /// A request that fails with each of `failures` in turn, and then succeeds.
    private CompletableFuture<String> request(Kind kind, RaftException... failures) {
        Queue<RaftException> left = new ArrayDeque<>(List.of(failures));
        return start(
                kind,
                () -> {
                    var setback = left.poll();
                    return setback == null
                            ? CompletableFuture.completedFuture("done")
                            : failed(setback);
                });
    }

    private CompletableFuture<String> start(
            Kind kind, Supplier<CompletableFuture<String>> attempt) {
        return start(longDeadlines, kind, attempt);
    }

    private CompletableFuture<String> startBriefly(
            Kind kind, Supplier<CompletableFuture<String>> attempt) {
        return start(brief, kind, attempt);
    }

    private static CompletableFuture<String> start(
            RequestDeadlines deadlines, Kind kind, Supplier<CompletableFuture<String>> attempt) {
        return new RetryingRequest<String, String>(
                        deadlines,
                        attempt,
                        (result, response) -> response.complete(result),
                        kind,
                        UnaryOperator.identity())
                .start();
    }

    private static CompletableFuture<String> failed(RaftException setback) {
        return CompletableFuture.failedFuture(setback);
    }

    private static RequestFailure failure(CompletableFuture<String> response) {
        try {
            throw new AssertionError(
                    "completed with " + response.orTimeout(30, TimeUnit.SECONDS).join());
        } catch (CompletionException expected) {
            if (expected.getCause() instanceof RequestFailure failure) {
                return failure;
            }
            throw expected;
        }
    }
}
