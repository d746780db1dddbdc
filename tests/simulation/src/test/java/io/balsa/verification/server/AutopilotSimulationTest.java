package io.balsa.verification.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.simulator.Plan;
import io.balsa.simulator.SeedRunner;
import io.balsa.simulator.ServerSimulation;
import io.balsa.simulator.Shrinker;
import io.balsa.simulator.Story;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.util.List;

/// The seeds of clusters that run themselves. `balsa simulate --autopilot` runs more.
class AutopilotSimulationTest {
    private static SeedRunner run(int seeds) {
        var runner = new SeedRunner(Plan::ofAutopilot, 1, seeds);
        runner.work(() -> true);
        var failure = runner.failure();
        if (failure != null) {
            throw new AssertionError(
                    "balsa simulate --autopilot --seed %d%n%s"
                            .formatted(
                                    failure.plan().seed(),
                                    new Story(Shrinker.shrink(failure)).brief()),
                    failure.violation());
        }
        return runner;
    }

    @Test
    void allPropertiesHold() {
        assertThat(run(4).passed()).isEqualTo(4);
    }

    @Test
    @Tag("nightly")
    void allPropertiesHoldInTheSituationsThatMatter() {
        var coverage = run(60).coverage();

        assertThat(
                        List.of(
                                "a member loses its disk",
                                "a member loses its disk while its cluster forms",
                                "a member gets an older copy of its data",
                                "a member is scaled down",
                                "a member discards its data",
                                "autopilot: a member is replaced",
                                "autopilot: a dead voter is removed"))
                .allMatch(situation -> coverage.of(situation) > 0);
    }

    @Test
    @Tag("nightly")
    void twoRemovalsWithinMillisecondsAreSeparateChanges() {
        assertThat(ServerSimulation.run(Plan.ofAutopilot(977)).violation()).isNull();
    }

    @Test
    @Tag("nightly")
    void aSeedAlwaysGivesTheSameRun() {
        assertThat(ServerSimulation.narrate(Plan.ofAutopilot(1)).digest())
                .isEqualTo(ServerSimulation.run(Plan.ofAutopilot(1)).digest());
    }
}
