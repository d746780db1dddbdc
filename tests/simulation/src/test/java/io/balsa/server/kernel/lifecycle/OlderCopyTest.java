package io.balsa.server.kernel.lifecycle;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.raft.model.LogTrust;
import io.balsa.server.StoreClient;
import io.balsa.server.VirtualHttpClient;
import io.balsa.server.VirtualMembers;
import io.balsa.simulator.cluster.SimulatedServer;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/// A disk returns in an older state, as after the rollback of a volume.
class OlderCopyTest {
    private static final Duration A_WHILE = Duration.ofSeconds(6);
    private static final Duration A_GENERATION = Duration.ofSeconds(62);

    @RegisterExtension final VirtualMembers members = new VirtualMembers();
    private final VirtualHttpClient http = members.http();

    /// Only the leader and the copied member have had the write, and only the third knows that the
    /// copy is old.
    @ParameterizedTest
    @CsvSource({"true, false", "false, false", "true, true"})
    void itElectsNoLaggingMemberWhileTheLeaderIsDown(boolean hasRestarted, boolean isLeaderLost) {
        var servers = members.three();
        members.advance(A_WHILE);
        var leader = members.leader(servers);
        var lagging = members.followers(servers).getFirst();
        var copied = members.followers(servers).getLast();
        new StoreClient(members, leader).put("key", "old");
        members.advance(Duration.ofSeconds(1));
        var rollBack = copied.copyData();
        if (hasRestarted) {
            members.restart(copied);
        }
        members.advance(hasRestarted ? A_WHILE : A_GENERATION);
        lagging.crash();
        new StoreClient(members, leader).put("key", "acknowledged");
        servers.forEach(SimulatedServer::crash);
        rollBack.run();

        copied.start();
        lagging.start();
        members.advance(A_WHILE);

        assertThat(List.of(copied, lagging)).allMatch(each -> each.state().leader() == null);
        assertThat(http.get(copied, "/cluster/health")).contains("older copy", "force_new");
        if (isLeaderLost) {
            List.of(copied, lagging).forEach(SimulatedServer::crash);
            copied.forceNewCluster();
        } else {
            leader.start();
        }
        members.advance(A_WHILE);
        assertThat(new StoreClient(members, copied).get("key", 0))
                .isEqualTo(isLeaderLost ? "old" : "acknowledged");
    }

    @Test
    void aReplacedDiskIsNoOlderCopy() {
        var servers = members.three();
        members.advance(A_WHILE);
        var leader = members.leader(servers);
        var replaced = members.followers(servers).getFirst();
        var other = members.followers(servers).getLast();
        replaced.loseDisk();
        members.restart(leader); // It would isolate the member.
        replaced.start();
        members.await(() -> replaced.isUp() && replaced.state().logTrust() == LogTrust.PROVEN);
        var lost = members.leader(servers);

        lost.crash();
        members.advance(A_WHILE);

        assertThat((lost.equals(other) ? leader : other).state().leader()).isNotNull();
    }

    @Test
    void volumesThatWereCopiedAtDifferentTimesGoOnWithTheLatestAndTolerateAFailureAgain() {
        var servers = members.three();
        var rollBacks = new ArrayList<Runnable>();
        for (var server : servers) {
            new StoreClient(members, server).put("key", "copied " + rollBacks.size());
            members.advance(Duration.ofSeconds(1));
            rollBacks.add(server.copyData());
            servers.forEach(members::restart);
            members.advance(A_WHILE);
        }
        servers.forEach(SimulatedServer::crash);
        rollBacks.forEach(Runnable::run);
        members.cluster().expectRefusals();

        servers.forEach(SimulatedServer::start);
        members.advance(A_WHILE);
        servers.getLast().crash();
        members.advance(A_WHILE);

        assertThat(new StoreClient(members, servers.getFirst()).get("key", 0))
                .isEqualTo("copied 2");
    }
}
