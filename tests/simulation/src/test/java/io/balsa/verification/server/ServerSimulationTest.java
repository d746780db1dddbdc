package io.balsa.verification.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.simulator.Plan;
import io.balsa.simulator.SeedRunner;
import io.balsa.simulator.ServerSimulation;
import io.balsa.simulator.Shrinker;
import io.balsa.simulator.Story;
import io.balsa.verification.mutation.ServerSeeds;

import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.RepetitionInfo;
import org.junit.jupiter.api.Test;

/// The seeds of the whole server that every build runs. `balsa simulate` runs more.
class ServerSimulationTest {
    private static final int PARTS = 10;

    private static final SeedRunner RUNNER = new SeedRunner(Plan::of, 1, ServerSeeds.IN_A_BUILD);

    /// In parts, because the timeout of a test is meant for a hang, not for the sum of all seeds.
    @RepeatedTest(value = PARTS, failureThreshold = 1)
    void allPropertiesHoldInTheSituationsThatMatter(RepetitionInfo part) {
        var seeds = (long) ServerSeeds.IN_A_BUILD * part.getCurrentRepetition() / PARTS;

        RUNNER.work(() -> RUNNER.passed() < seeds);

        var failure = RUNNER.failure();
        if (failure != null) {
            var story = new Story(Shrinker.shrink(failure)).brief();
            throw new AssertionError(
                    "balsa simulate --seed %d%n%s".formatted(failure.plan().seed(), story),
                    failure.violation());
        }
        if (seeds == ServerSeeds.IN_A_BUILD) {
            var coverage = RUNNER.coverage();
            assertThat(RequiredSituations.all().filter(situation -> coverage.of(situation) == 0))
                    .as("situations that no seed has met")
                    .isEmpty();
        }
    }

    /// Otherwise a failed seed could not be debugged.
    @Test
    void aSeedAlwaysGivesTheSameRunWhetherOrNotItIsNarrated() {
        for (var seed = 1; seed <= 10; seed++) {
            var plain = ServerSimulation.run(Plan.of(seed));
            var narrated = ServerSimulation.narrate(Plan.of(seed));

            assertThat(narrated.digest()).as("seed %d", seed).isEqualTo(plain.digest());
            assertThat(narrated.coverage()).hasToString(plain.coverage().toString());
            assertThat(narrated.story()).contains("the faults end");
        }
    }
}
