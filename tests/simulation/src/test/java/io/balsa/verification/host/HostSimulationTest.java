package io.balsa.verification.host;

import static org.assertj.core.api.Assertions.assertThat;

import static java.util.concurrent.TimeUnit.HOURS;

import io.balsa.raft.testkit.simulation.Seeds;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.util.List;

/// Runs [HostSimulation]. With `-Dsim.trace=true`, a failure shows all events.
@Timeout(value = 1, unit = HOURS)
class HostSimulationTest {
    private static final Seeds SEEDS =
            new Seeds(
                    HostSimulation::run,
                    seed -> "-Dsim.seed=" + seed + "\n" + HostSimulation.run(seed).text());

    @Test
    void everyGroupStaysSafeUnderFaultsAndRecoversWithoutRequests() {
        SEEDS.verify(12, List.of(), 1);
    }

    @Test
    @Tag("nightly")
    void aSeedAlwaysGivesTheSameRun() {
        assertThat(HostSimulation.run(1).digest()).isEqualTo(HostSimulation.run(1).digest());
    }

    @Test
    @Tag("nightly")
    void meetsAllThatAHostDoes() {
        var situations =
                List.of(
                        "messages: Quiesce",
                        "messages: Wake",
                        "operator: move succeeded",
                        "operator: delete succeeded",
                        "host closes",
                        "checks of a move",
                        "checks of a drain",
                        "checks of a transfer",
                        "a callback blocks",
                        "a callback THROWS_CHECKED",
                        "a callback THROWS_ERROR",
                        "a callback INTERRUPTS",
                        "a callback CALLS_BACK_IN",
                        "a callback CLOSES_THE_HOST",
                        "iterations on a busy host",
                        "BIT_ROT in log",
                        "LOST_WRITE in log",
                        "MISDIRECTED_WRITE in log",
                        "BIT_ROT in snapshots",
                        "corrupt logs replaced",
                        "replicas deleted",
                        "replicas that returned to a host",
                        "snapshots installed",
                        "disks lost");
        SEEDS.verify(50, situations, 1);
    }
}
