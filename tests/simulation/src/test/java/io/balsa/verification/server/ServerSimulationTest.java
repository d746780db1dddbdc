package io.balsa.verification.server;

import static org.assertj.core.api.Assertions.assertThat;

import static java.util.concurrent.TimeUnit.HOURS;

import io.balsa.raft.testkit.simulation.Seeds;
import io.balsa.simulator.Plan;
import io.balsa.simulator.ServerSimulation;
import io.balsa.simulator.Shrinker;
import io.balsa.simulator.Story;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.util.List;
import java.util.function.LongFunction;

/// The seeds of the whole server that tests run. `./balsa simulate` runs more.
@Timeout(value = 1, unit = HOURS)
class ServerSimulationTest {
    private static final Seeds AUTOPILOT = seeds(Plan::ofAutopilot, "--autopilot ");
    private static final Seeds BACKUP = seeds(Plan::ofBackup, "--backup ");
    private static final Seeds RECOVERY = seeds(Plan::ofRecovery, "--recovery ");

    private static Seeds seeds(LongFunction<Plan> plans, String option) {
        return new Seeds(
                seed -> ServerSimulation.run(plans.apply(seed)).summary(),
                seed -> {
                    var shrunk = Shrinker.shrink(ServerSimulation.run(plans.apply(seed)));
                    return "./balsa simulate %s--seed %d%n%s"
                            .formatted(option, seed, new Story(shrunk).brief());
                });
    }

    @Test
    void allPropertiesHold() {
        seeds(Plan::of, "").verify(60, List.of(), 1);
    }

    @Test
    @Tag("extended")
    void allPropertiesHoldInTheSituationsThatMatter() {
        seeds(Plan::of, "").verify(140, RequiredSituations.all().toList(), 1);
    }

    @Test
    void allPropertiesHoldWithAutopilot() {
        AUTOPILOT.verify(16, List.of(), 1);
    }

    @Test
    void allPropertiesHoldWithAContinuousBackup() {
        BACKUP.verify(10, List.of(), 1);
    }

    @Test
    void recoveryNeverMakesItWorse() {
        var situations =
                List.of(
                        "recovery: the cluster heals",
                        "recovery: it cannot heal",
                        "recovery: a member with another history stops",
                        "recovery: acknowledged writes are lost");
        RECOVERY.verify(30, situations, 1);
    }

    @Test
    @Tag("nightly")
    void autopilotMeetsTheSituationsThatMatter() {
        var situations =
                List.of(
                        "a member loses its disk",
                        "a member loses its disk while its cluster forms",
                        "a member gets an older copy of its data",
                        "a member is scaled down",
                        "a member discards its data",
                        "autopilot: a member is replaced",
                        "autopilot: a dead voter is removed");
        AUTOPILOT.verify(20, situations, 1);
    }

    @Test
    @Tag("nightly")
    void aContinuousBackupMeetsTheSituationsThatMatter() {
        var situations =
                List.of(
                        "continuous backup: an object is uploaded twice",
                        "continuous backup: restored to a time",
                        "continuous backup: damaged",
                        "continuous backup: a clone writes",
                        "continuous backup: restored partially",
                        "continuous backup: a gap");
        BACKUP.verify(20, situations, 1);
    }

    /// Otherwise a failed seed could not be debugged.
    @Test
    @Tag("extended")
    void aSeedAlwaysGivesTheSameRunWhetherOrNotItIsNarrated() {
        for (var seed = 1; seed <= 10; seed++) {
            assertIsDeterministic(Plan.of(seed));
        }
    }

    @Test
    @Tag("nightly")
    void soDoesOneOfEachOtherKind() {
        assertIsDeterministic(Plan.ofRecovery(1));
        assertIsDeterministic(Plan.ofAutopilot(1));
        assertIsDeterministic(Plan.ofBackup(1));
    }

    private static void assertIsDeterministic(Plan plan) {
        var plain = ServerSimulation.run(plan);
        var narrated = ServerSimulation.narrate(plan);

        assertThat(narrated.digest()).as("seed %d", plan.seed()).isEqualTo(plain.digest());
        assertThat(narrated.coverage()).hasToString(plain.coverage().toString());
        assertThat(narrated.story()).contains("the faults end");
    }
}
