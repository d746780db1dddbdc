package io.balsa.junit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.balsa.client.BalsaClient;
import io.balsa.client.CallFailure;
import io.balsa.client.Endpoint;
import io.balsa.client.FailureReason;
import io.balsa.client.LeaseState;

import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/// tests/compatibility/libraries also compiles and runs this class on Java 17, where the members
/// are processes.
class BalsaClusterIT {
    @RegisterExtension static final BalsaCluster balsa = BalsaCluster.ofThree();

    @Nested
    class InANestedClass {
        @Test
        void areTheSame() {
            assertThat(balsa.members()).hasSize(3);
        }
    }

    @Test
    void surviveTheLeaderAndItsReturn() throws Exception {
        var keys = balsa.client().keys();
        keys.put("a", "1");
        var leader = balsa.leader();

        leader.stop();
        assertThat(keys.text("a")).contains("1");
        keys.put("a", "2");
        leader.start();

        assertThat(balsa.leader()).isNotEqualTo(leader);
        assertThat(keys.text("a")).contains("2");
    }

    @Test
    void electAnotherLeaderWhenTheirsIsPartitioned() {
        var leader = balsa.leader();

        balsa.partition(leader);
        BalsaCluster.await(
                "it no longer leads",
                () -> Optional.of(leader).filter(member -> !member.isLeading()));
        assertThat(balsa.leader()).isNotEqualTo(leader);
        balsa.client().keys().put("a", "1");
        balsa.reconnect();

        try (var direct = BalsaClient.of(leader.endpoint())) {
            assertThat(direct.keys().text("a")).contains("1");
        }
    }

    @Test
    void continueWithoutAPausedLeaderThatLaterCatchesUp() {
        var paused = balsa.leader();

        paused.pause();
        var next = balsa.leader();
        assertThat(next).isNotEqualTo(paused);
        try (var direct = BalsaClient.of(next.endpoint())) {
            direct.keys().put("a", "1");
        }
        paused.heal();

        try (var direct = BalsaClient.of(paused.endpoint())) {
            assertThat(direct.keys().text("a")).contains("1");
        }
    }

    @Test
    void cutOrStallClientConnectionsUntilHealed() {
        var member = balsa.members().get(0);
        var endpoint = Endpoint.parse(member.endpoint());
        try (var client = BalsaClient.of(member.endpoint())) {
            var maintenance = client.maintenance().withTimeout(BalsaCluster.TIMEOUT);
            maintenance.status(endpoint);

            member.freeze();
            assertThatExceptionOfType(CallFailure.class)
                    .isThrownBy(
                            () -> maintenance.withTimeout(Duration.ofMillis(200)).status(endpoint))
                    .matches(failure -> failure.reason() == FailureReason.TIMED_OUT);
            member.disconnectClients();
            assertThatExceptionOfType(CallFailure.class)
                    .isThrownBy(() -> maintenance.status(endpoint))
                    .matches(failure -> failure.reason() != FailureReason.TIMED_OUT);
            member.heal();

            assertThat(client.keys().withTimeout(BalsaCluster.TIMEOUT).text("a")).isEmpty();
        }
    }

    @RepeatedTest(2)
    void beginWithoutKeysAndFaults() {
        var keys = balsa.client().keys();
        assertThat(keys.text("a")).isEmpty();
        keys.put("a", "1");
        balsa.members().get(0).disconnectClients();
        balsa.members().get(1).freeze();

        assertThat(keys.text("a")).contains("1");
    }

    @Test
    void expireLeasesOnDemand() throws Exception {
        var lock = balsa.client().recipes().withTtl(Duration.ofMinutes(10)).lock("a").acquire();
        var lease = balsa.client().keys().get(lock.key()).orElseThrow().lease();

        balsa.expire(lease);

        assertThat(balsa.client().keys().get(lock.key())).isEmpty();
        var next = balsa.client().recipes().lock("a").acquireAsync();
        assertThat(next.get(60, TimeUnit.SECONDS).state()).isEqualTo(LeaseState.HELD);
    }
}
