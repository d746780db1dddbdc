package io.balsa.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.balsa.client.AsyncKeys;
import io.balsa.client.BalsaClient;
import io.balsa.client.Bytes;
import io.balsa.client.CallFailure;
import io.balsa.client.ClientOptions;
import io.balsa.client.FailureReason;
import io.balsa.client.KeyRange;
import io.balsa.client.RangeQuery;
import io.balsa.wire.v1.ExecuteRequest;
import io.balsa.wire.v1.Reason;
import io.grpc.Status;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;

/// Which requests the Java client retries, and what a failure reports.
class ClientRetryTest {
    private static final Bytes KEY = Bytes.of("k");

    @RegisterExtension final VirtualMembers members = new VirtualMembers();
    private final ScriptedMember member = new ScriptedMember(members, "10.9.0.1:2379");
    private final BalsaClient client = client(member.endpoint());
    private final AsyncKeys keys = client.asyncKeys();

    private BalsaClient client(String... endpoints) {
        return members.client().javaClient(ClientOptions.of(endpoints));
    }

    private CallFailure failure(CompletableFuture<?> call) {
        return catchThrowableOfType(CallFailure.class, () -> members.await(call));
    }

    @Test
    void opensASessionThatChangesNothingBeforeTheFirstWrite() {
        members.await(keys.put("k", "1"));
        members.await(keys.put("k", "2"));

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

    /// In a session that a delayed attempt has recreated, the delayed attempt of a transaction
    /// could succeed after its retry was reported to have failed its condition.
    @Test
    void opensASessionUnderANewNameAtEachAttempt() {
        member.fails(Status.UNAVAILABLE).responds();

        members.await(keys.put("k", "1"));

        var names = member.requests.stream().map(request -> request.once().getClientId()).toList();
        assertThat(names.get(1)).isNotEqualTo(names.get(0)).isEqualTo(names.get(2));
    }

    @Test
    void retriesAWriteWithTheSameSerialUntilItSucceeds() {
        member.responds()
                .fails(Status.UNAVAILABLE)
                .fails(Status.UNAVAILABLE, Reason.LEADER_LOST, true)
                .fails(Status.RESOURCE_EXHAUSTED, Reason.OVERLOADED, false);

        assertThat(members.await(keys.put("k", "1")).origin().revision()).isEqualTo(7);

        var attempts = member.requests.subList(1, member.requests.size());
        var first = attempts.getFirst();
        var again =
                new ScriptedMember.Request(
                        first.message(), first.once().toBuilder().clearFirstAttempt().build());
        assertThat(first.once().getFirstAttempt()).isTrue();
        assertThat(attempts).containsExactly(first, again, again, again);
    }

    @Test
    void failsOverWhenAMemberHangs() {
        var other = new ScriptedMember(members, "10.9.0.2:2379");
        var both = client(member.hangs().endpoint(), other.endpoint()).asyncKeys();

        assertThat(members.await(both.range(RangeQuery.of(KeyRange.of(KEY)))).origin().revision())
                .isEqualTo(7);
        members.await(both.get(KEY));

        assertThat(member.requests).hasSize(1);
        assertThat(other.requests).hasSize(2);
    }

    @Test
    void doesNotRetryAnInvalidRequest() {
        member.responds().fails(Status.INVALID_ARGUMENT, Reason.INVALID, false);

        var failure = failure(keys.put("k", "1"));

        assertThat(failure.reason()).isEqualTo(FailureReason.INVALID);
        assertThat(failure.mayHaveBeenApplied()).isFalse();
        assertThat(member.requests).hasSize(2);
    }

    @Test
    void reportsAnUnknownOutcomeIfTheSessionIsLostAfterAnIndeterminateAttempt() {
        member.responds()
                .fails(Status.UNAVAILABLE)
                .fails(Status.FAILED_PRECONDITION, Reason.SESSION_LOST, false);

        var failure = failure(keys.put("k", "1"));

        assertThat(failure.reason()).isEqualTo(FailureReason.SESSION_LOST);
        assertThat(failure.mayHaveBeenApplied()).isTrue();
        members.await(keys.put("k", "2"));
        assertThat(member.requests.getLast().once().getClientId())
                .isNotEqualTo(member.requests.getFirst().once().getClientId());
    }

    @Test
    void reportsAnUnknownOutcomeWhenAWriteTimesOut() {
        member.responds().responds().hangs();
        members.await(keys.put("k", "0")); // It is connected, and has a session.
        var brief = keys.withTimeout(Duration.ofSeconds(1));

        var failure = failure(brief.put("k", "1"));

        assertThat(failure.reason()).isEqualTo(FailureReason.TIMED_OUT);
        assertThat(failure.mayHaveBeenApplied()).isTrue();
    }

    /// The last attempt has little time left, so its own failure is rarely the cause.
    @Test
    void reportsTheErrorOfTheLastFullAttempt() {
        var away = Status.UNAVAILABLE.withDescription("on holiday");
        member.responds().responds().fails(away).hangs();
        members.await(keys.put("k", "0")); // It is connected, and has a session.
        var brief = keys.withTimeout(Duration.ofSeconds(1));

        var failure = failure(brief.put("k", "1"));

        assertThat(failure.reason()).isEqualTo(FailureReason.TIMED_OUT);
        assertThat(failure).hasMessageContaining("on holiday");
        assertThat(member.requests).hasSize(4);
    }

    @Test
    void knowsThatNothingWasAppliedIfTheConnectionFails() {
        members.cluster().clientNetwork().close(member.endpoint());

        var failure = failure(keys.put("k", "1"));

        assertThat(failure.reason()).isEqualTo(FailureReason.TIMED_OUT);
        assertThat(failure.mayHaveBeenApplied()).isFalse();
        assertThat(failure).hasMessageContaining(member.endpoint());
    }

    @Test
    void failsCallsInFlightWhenItIsClosed() {
        member.hangs();
        var waiting = keys.get(KEY);
        members.await(() -> !member.requests.isEmpty());

        client.close();

        assertThat(failure(waiting).reason()).isEqualTo(FailureReason.CLOSED);
        assertThat(failure(keys.get(KEY))).hasMessageContaining("is closed");
    }
}
