package io.balsa.junit;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.client.BalsaClient;
import io.balsa.client.LeaseState;
import io.balsa.raft.testkit.contract.Polling;

import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import java.time.Duration;

class BalsaClusterIT {
    @RegisterExtension static final BalsaCluster balsa = BalsaCluster.ofThree();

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
        Polling.until("it no longer leads", () -> !leader.isLeading());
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
    void expireLeasesOnDemand() {
        var lock = balsa.client().recipes().withTtl(Duration.ofMinutes(10)).lock("a").acquire();
        var lease = balsa.client().keys().get(lock.key()).orElseThrow().lease();

        balsa.expire(lease);

        assertThat(balsa.client().keys().get(lock.key())).isEmpty();
        var next = balsa.client().recipes().lock("a").acquireAsync();
        Polling.until("the next one has the lock", next::isDone);
        assertThat(next.join().state()).isEqualTo(LeaseState.HELD);
    }
}
