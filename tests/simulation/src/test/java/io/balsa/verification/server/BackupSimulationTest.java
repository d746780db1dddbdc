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

/// The seeds of clusters with a continuous backup. `balsa simulate --backup` runs more.
class BackupSimulationTest {
    private static SeedRunner run(int seeds) {
        var runner = new SeedRunner(Plan::ofBackup, 1, seeds);
        runner.work(() -> true);
        var failure = runner.failure();
        if (failure != null) {
            throw new AssertionError(
                    "balsa simulate --backup --seed %d%n%s"
                            .formatted(
                                    failure.plan().seed(),
                                    new Story(Shrinker.shrink(failure)).brief()),
                    failure.violation());
        }
        return runner;
    }

    @Test
    void allPropertiesHold() {
        assertThat(run(2).passed()).isEqualTo(2);
    }

    @Test
    @Tag("nightly")
    void allPropertiesHoldInTheSituationsThatMatter() {
        var coverage = run(60).coverage();

        assertThat(
                        List.of(
                                "continuous backup: an object is uploaded twice",
                                "continuous backup: restored to a time",
                                "continuous backup: a gap"))
                .allMatch(situation -> coverage.of(situation) > 0);
    }

    /// With this seed, a leader fails after an object whose name has the time of a later revision.
    @Test
    @Tag("nightly")
    void aNewLeaderDoesNotUnderstateTheAge() {
        assertThat(ServerSimulation.run(Plan.ofBackup(274_709_166_066L)).violation()).isNull();
    }

    @Test
    @Tag("nightly")
    void aSeedAlwaysGivesTheSameRun() {
        assertThat(ServerSimulation.narrate(Plan.ofBackup(1)).digest())
                .isEqualTo(ServerSimulation.run(Plan.ofBackup(1)).digest());
    }
}
