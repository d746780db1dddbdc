package io.balsa.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.balsa.wire.v1.ExecuteRequest;
import io.grpc.Status;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import java.time.Duration;

/// Checks which requests are retried, and what a failure reports.
class RetryIT {
    private static final Bytes KEY = Bytes.of("k");

    @RegisterExtension final LiveCluster cluster = new LiveCluster();

    @Test
    void opensASessionThatChangesNothingBeforeTheFirstWrite() throws Exception {
        var member = cluster.keep(new ScriptedMember());
        var keys = cluster.client(withLongTimeouts(member)).keys();

        keys.put("k", "1");
        keys.put("k", "2");

        var opening = member.requests.get(0);
        assertThat(opening.once().getOpens()).isTrue();
        assertThat(opening.message())
                .isInstanceOfSatisfying(
                        ExecuteRequest.class,
                        request -> assertThat(request.hasOpenSession()).isTrue());
        assertThat(member.requests)
                .extracting(request -> request.once().getOpens())
                .containsExactly(true, false, false);
        assertThat(member.requests)
                .extracting(request -> request.once().getSerial())
                .containsExactly(0L, 1L, 2L);
        assertThat(member.requests.get(2).once().getAcknowledgedBelow()).isEqualTo(2);
        assertThat(member.requests)
                .extracting(request -> request.once().getClientId())
                .containsOnly(opening.once().getClientId());
    }

    @Test
    void retriesAWriteWithTheSameSerialUntilItSucceeds() throws Exception {
        var member = cluster.keep(new ScriptedMember());
        member.responds()
                .fails(Status.UNAVAILABLE)
                .fails(Status.UNAVAILABLE, reason("LEADER_LOST"), true)
                .fails(Status.RESOURCE_EXHAUSTED, reason("OVERLOADED"), false);
        var keys = cluster.client(withLongTimeouts(member)).keys();

        assertThat(keys.put("k", "1").origin().revision()).isEqualTo(7);

        var attempts = member.requests.subList(1, member.requests.size());
        var first = attempts.getFirst();
        var again =
                new ScriptedMember.Request(
                        first.message(), first.once().toBuilder().clearFirstAttempt().build());
        assertThat(first.once().getFirstAttempt()).isTrue();
        assertThat(attempts).containsExactly(first, again, again, again);
    }

    @Test
    void failsOverWhenAMemberHangs() throws Exception {
        var silent = cluster.keep(new ScriptedMember()).hangs();
        var other = cluster.keep(new ScriptedMember());
        var options =
                ClientOptions.of(silent.endpoint(), other.endpoint())
                        .withTimeout(LiveCluster.TIMEOUT)
                        .withAttemptTimeout(Duration.ofSeconds(2));
        var keys = cluster.client(options).keys();

        assertThat(keys.range(KeyRange.of(KEY)).origin().revision()).isEqualTo(7);
        keys.get(KEY);

        assertThat(silent.requests).hasSize(1);
        assertThat(other.requests).hasSize(2);
    }

    @Test
    void doesNotRetryAnInvalidRequest() throws Exception {
        var member = cluster.keep(new ScriptedMember());
        member.responds().fails(Status.INVALID_ARGUMENT, reason("INVALID"), false);
        var keys = cluster.client(withLongTimeouts(member)).keys();

        var failure = catchThrowableOfType(CallFailure.class, () -> keys.put("k", "1"));

        assertThat(failure.reason()).isEqualTo(FailureReason.INVALID);
        assertThat(failure.mayHaveBeenApplied()).isFalse();
        assertThat(member.requests).hasSize(2);
    }

    @Test
    void reportsAnUnknownOutcomeIfTheSessionIsLostAfterAnIndeterminateAttempt() throws Exception {
        var member = cluster.keep(new ScriptedMember());
        member.responds()
                .fails(Status.UNAVAILABLE)
                .fails(Status.FAILED_PRECONDITION, reason("SESSION_LOST"), false);
        var keys = cluster.client(withLongTimeouts(member)).keys();

        var failure = catchThrowableOfType(CallFailure.class, () -> keys.put("k", "1"));

        assertThat(failure.reason()).isEqualTo(FailureReason.SESSION_LOST);
        assertThat(failure.mayHaveBeenApplied()).isTrue();
        keys.put("k", "2");
        assertThat(member.requests.getLast().once().getClientId())
                .isNotEqualTo(member.requests.getFirst().once().getClientId());
    }

    @Test
    void reportsAnUnknownOutcomeWhenAWriteTimesOut() throws Exception {
        var member = cluster.keep(new ScriptedMember()).responds().responds().hangs();
        var keys = cluster.client(withLongTimeouts(member)).keys();
        keys.put("k", "0"); // It is connected, and has a session.
        var brief = keys.withTimeout(Duration.ofSeconds(1));

        var failure = catchThrowableOfType(CallFailure.class, () -> brief.put("k", "1"));

        assertThat(failure.reason()).isEqualTo(FailureReason.TIMED_OUT);
        assertThat(failure.mayHaveBeenApplied()).isTrue();
    }

    /// The last attempt has little time left, so its own failure is rarely the cause.
    @Test
    void reportsTheErrorOfTheLastFullAttempt() throws Exception {
        var away = Status.UNAVAILABLE.withDescription("on holiday");
        var member = cluster.keep(new ScriptedMember()).responds().responds().fails(away).hangs();
        var keys = cluster.client(withLongTimeouts(member)).keys();
        keys.put("k", "0"); // It is connected, and has a session.
        var brief = keys.withTimeout(Duration.ofSeconds(1));

        var failure = catchThrowableOfType(CallFailure.class, () -> brief.put("k", "1"));

        assertThat(failure.reason()).isEqualTo(FailureReason.TIMED_OUT);
        assertThat(failure).hasMessageContaining("on holiday");
        assertThat(member.requests).hasSize(4);
    }

    @Test
    void knowsThatNothingWasAppliedIfTheConnectionFails() throws Exception {
        String endpoint;
        try (var member = new ScriptedMember()) {
            endpoint = member.endpoint();
        }
        var options = ClientOptions.of(endpoint).withTimeout(Duration.ofMillis(500));
        var keys = cluster.client(options).keys();

        var failure = catchThrowableOfType(CallFailure.class, () -> keys.put("k", "1"));

        assertThat(failure.reason()).isEqualTo(FailureReason.TIMED_OUT);
        assertThat(failure.mayHaveBeenApplied()).isFalse();
        assertThat(failure).hasMessageContaining(endpoint);
    }

    @Test
    void failsCallsInFlightWhenItIsClosed() throws Exception {
        var member = cluster.keep(new ScriptedMember()).hangs();
        var client = BalsaClient.of(member.endpoint());
        var waiting = client.asyncKeys().get(KEY);
        LiveCluster.await(() -> !member.requests.isEmpty());

        client.close();

        assertThatThrownBy(waiting::join)
                .cause()
                .isInstanceOfSatisfying(
                        CallFailure.class,
                        failure -> assertThat(failure.reason()).isEqualTo(FailureReason.CLOSED));
        assertThatThrownBy(() -> client.keys().text("k")).hasMessageContaining("is closed");
    }

    @Test
    void closedClientsLeaveNoThreads() throws Exception {
        var member = cluster.keep(new ScriptedMember());
        var threads = new ThreadGroup("clients");
        Runnable twentyClients =
                () -> {
                    for (var i = 0; i < 20; i++) {
                        try (var client = BalsaClient.of(withLongTimeouts(member))) {
                            client.connection().onChange(_ -> {});
                            client.keys().put("k", "1");
                        }
                    }
                };

        Thread.ofPlatform().group(threads).start(twentyClients).join();

        assertThat(member.requests).hasSize(40);
        LiveCluster.await(() -> threads.activeCount() == 0);
    }

    private static ClientOptions withLongTimeouts(ScriptedMember member) {
        return ClientOptions.of(member.endpoint())
                .withTimeout(LiveCluster.TIMEOUT)
                .withAttemptTimeout(LiveCluster.TIMEOUT);
    }

    private static io.balsa.wire.v1.ErrorDetail.Reason reason(String name) {
        return io.balsa.wire.v1.ErrorDetail.Reason.valueOf("REASON_" + name);
    }
}
