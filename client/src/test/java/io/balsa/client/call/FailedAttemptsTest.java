package io.balsa.client.call;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.client.CallFailure;
import io.balsa.client.Endpoint;
import io.balsa.client.FailureReason;
import io.balsa.client.call.RetryingCall.FailedAttempts;

import org.junit.jupiter.api.Test;

class FailedAttemptsTest {
    private static final Endpoint ONE = Endpoint.parse("127.0.0.1:1");
    private static final Endpoint TWO = Endpoint.parse("127.0.0.1:2");

    private final FailedAttempts failedAttempts = new FailedAttempts(2);

    @Test
    void noLeaderIsMoreInformativeThanUnreachable() {
        assertThat(failedAttempts.mostInformative()).isNull();
        failedAttempts.add(ONE, failure(FailureReason.NO_LEADER));
        failedAttempts.add(TWO, failure(FailureReason.UNREACHABLE));
        assertThat(failedAttempts.mostInformative())
                .extracting("reason")
                .isEqualTo(FailureReason.NO_LEADER);

        failedAttempts.add(ONE, failure(FailureReason.TIMED_OUT));
        assertThat(failedAttempts.mostInformative())
                .extracting("reason")
                .isEqualTo(FailureReason.TIMED_OUT);
    }

    @Test
    void areFinalOnceNoEndpointBelongsToACluster() {
        failedAttempts.add(ONE, failure(FailureReason.NOT_A_MEMBER));
        assertThat(failedAttempts.areFinal()).isFalse();
        failedAttempts.add(TWO, failure(FailureReason.UNREACHABLE));
        assertThat(failedAttempts.areFinal()).isFalse();
        failedAttempts.add(TWO, failure(FailureReason.NOT_A_MEMBER));
        assertThat(failedAttempts.areFinal()).isTrue();

        failedAttempts.addOfAll(failure(FailureReason.NO_LEADER));
        assertThat(failedAttempts.areFinal()).isFalse();
        assertThat(failedAttempts.mostInformative())
                .extracting("reason")
                .isEqualTo(FailureReason.NO_LEADER);
    }

    private static CallFailure failure(FailureReason reason) {
        return new CallFailure(reason, reason.name(), false);
    }
}
