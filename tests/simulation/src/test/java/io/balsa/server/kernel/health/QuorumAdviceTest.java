package io.balsa.server.kernel.health;

import static org.assertj.core.api.Assertions.assertThat;

import static java.util.stream.Collectors.joining;

import io.balsa.server.StoreClient;
import io.balsa.server.VirtualMembers;
import io.balsa.simulator.cluster.SimulatedServer;
import io.balsa.wire.v1.ClusterHealth;

import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Map;

/// Follows what the verdict advises a cluster without a quorum, and arrives at a healthy one.
class QuorumAdviceTest {
    private static final Duration SETTLING = Duration.ofSeconds(15);

    @RegisterExtension final VirtualMembers members = new VirtualMembers();

    /// @param restarted how many of the two run again, with empty disks
    @ParameterizedTest
    @CsvSource({"true, 0", "true, 1", "true, 2", "false, 0", "false, 1", "false, 2"})
    void afterTheLossOfTwoDisks(boolean leaderSurvives, int restarted) throws IOException {
        var lost = new ArrayList<>(members.three());
        new StoreClient(members, lost.getFirst()).put("key", "value");
        members.advance(Duration.ofSeconds(1));
        var survivor = lost.remove(leaderSurvives ? 0 : 2);
        lost.forEach(SimulatedServer::loseDisk);
        lost.subList(0, restarted).forEach(SimulatedServer::start);
        members.advance(SETTLING);

        if (verdict(survivor).getStatus() != ClusterHealth.Status.HEALTHY) {
            assertThat(advice(survivor)).contains("cluster.force_new");
            for (var member : members.cluster().members()) {
                if (member.isUp()) {
                    assertThat(advice(member)).doesNotContain("member remove", "replace");
                }
            }
            members.cluster().members().forEach(SimulatedServer::crash);
            survivor.forceNewCluster();
            survivor.start();
            members.advance(SETTLING);
        }

        assertThat(verdict(survivor).getStatus()).isEqualTo(ClusterHealth.Status.HEALTHY);
        assertThat(new StoreClient(members, survivor).get("key", 0)).isEqualTo("value");
    }

    /// @param pauseMillis between the starts of the initial members
    @ParameterizedTest
    @ValueSource(ints = {10, 500, 10_000})
    void aNewClusterIsNotToldToRecover(int pauseMillis) {
        for (var settings : VirtualMembers.settingsOfThree(Map.of())) {
            members.start(settings);
            for (var millis = 0; millis < pauseMillis; millis += 10) {
                members.advance(Duration.ofMillis(10));
                assertThat(members.cluster().members())
                        .filteredOn(SimulatedServer::isUp)
                        .noneMatch(member -> advice(member).contains("If that data is lost"));
            }
        }
    }

    private static ClusterHealth verdict(SimulatedServer member) {
        return member.running().kernel().health().verdict();
    }

    private static String advice(SimulatedServer member) {
        return verdict(member).getProblemsList().stream()
                .map(problem -> problem.getDescription() + " " + problem.getRemedy())
                .collect(joining(" "));
    }
}
