package io.balsa.server.kernel.space;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.balsa.raft.model.MembershipChange.AddLearners;
import io.balsa.server.StoreClient;
import io.balsa.server.VirtualMembers;
import io.balsa.simulator.cluster.SimulatedCluster;
import io.balsa.simulator.cluster.SimulatedServer;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// A learner that cannot hold the store does not become a voter, and says what to raise.
class SmallLearnerTest {
    private static final Map<String, String> SETTINGS = Map.of("internal.file_bytes", "65536");

    /// Not an extension, which would fail a test in which a member stops.
    private final VirtualMembers members = new VirtualMembers();

    @AfterEach
    void close() {
        members.cluster().world().close();
    }

    @Test
    void stopsIfItsHeapIsTooSmall() {
        var leader = members.alone(SETTINGS);
        fill(leader);

        var learner = add(leader, Map.of("limits.index_bytes_max", "20000"));

        var failure = learner.running().kernel().failure();
        // The simulator throws for a stop.
        var _ = catchThrowable(() -> members.await(failure::isDone));
        assertThat(failure.getNow(null)).hasMessageContaining("limits.index_bytes_max");
        assertThat(leader.state().membership().isVoter(learner.id())).isFalse();
    }

    @Test
    void waitsUntilItsDiskHasSpace() {
        var leader = members.alone(SETTINGS);
        fill(leader);
        var learner = add(leader, Map.of());

        learner.disk().limitCapacity(learner.disk().usedBytes() + 200_000);

        members.advance(Duration.ofSeconds(30));
        assertThat(learner.isUp()).isTrue();
        assertThat(leader.state().membership().isVoter(learner.id())).isFalse();
        learner.disk().limitCapacity(Long.MAX_VALUE);
        members.await(() -> leader.state().membership().isVoter(learner.id()));
    }

    @Test
    void waitsUntilTheStoreFitsItsQuota() {
        var leader = members.alone(SETTINGS);
        fill(leader);

        var learner = add(leader, Map.of("limits.store_bytes_max", "20000"));

        members.advance(Duration.ofSeconds(30));
        assertThat(leader.state().membership().isVoter(learner.id())).isFalse();
        var client = new StoreClient(members, leader);
        client.compact(client.deleteAll());
        members.await(() -> leader.state().membership().isVoter(learner.id()));
    }

    @Test
    void isNotPromotedWhileTheClusterRejectsPutsForAnotherReason() {
        var leader = members.alone(with(Map.of("limits.store_bytes_max", "30000")));
        assertThatThrownBy(() -> fill(leader)).hasMessageContaining("space exceeded");

        var learner = add(leader, Map.of("limits.index_bytes_max", "20000"));

        members.advance(Duration.ofSeconds(30));
        assertThat(leader.state().membership().isVoter(learner.id())).isFalse();
    }

    /// Otherwise no member of a full cluster could be replaced.
    @Test
    void isPromotedIfTheVotersHaveNoMoreSpace() {
        var limit = Map.of("limits.index_bytes_max", "20000");
        var leader = members.alone(with(limit));
        assertThatThrownBy(() -> fill(leader)).hasMessageContaining("space exceeded");

        var learner = add(leader, limit);

        members.await(() -> leader.state().membership().isVoter(learner.id()));
        assertThat(members.cluster().world().violation()).isNull();
    }

    private void fill(SimulatedServer leader) {
        var client = new StoreClient(members, leader);
        for (var key = 0; key < 200; key++) {
            client.put("key-" + key, "");
        }
    }

    private SimulatedServer add(SimulatedServer leader, Map<String, String> more) {
        var settings = VirtualMembers.joining(2, List.of(leader));
        settings.putAll(with(more));
        var learner = members.start(settings);
        var address = new TreeMap<>(Map.of(learner.id(), SimulatedCluster.peerAddress(2)));
        var membership = leader.running().kernel().node().membership();
        members.await(membership.change(new AddLearners(address, true)));
        return learner;
    }

    private static Map<String, String> with(Map<String, String> more) {
        var settings = new HashMap<>(SETTINGS);
        settings.putAll(more);
        return settings;
    }
}
