package io.balsa.client.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.balsa.kv.store.model.KvResult;
import io.balsa.raft.testkit.simulation.Coverage;
import io.balsa.raft.testkit.simulation.Seeds;
import io.balsa.raft.testkit.simulation.Simulation;
import io.balsa.raft.testkit.simulation.SystemUnderTest;

import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.stream.LongStream;

/// The recipes of the real Java client in simulated time, during faults and after them.
/// `-Dsim.seeds=1000` runs more.
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class RecipesSimulationTest {
    /// In every build.
    private static final int SEEDS = 10;

    private static final int TIMES_MIN = 5;

    private static final Path TRACES = Path.of("target", "recipes-simulation");

    private final Coverage met = new Coverage();

    private static SystemUnderTest<KvResult> with(PlantedBug bug) {
        return SystemUnderTest.<KvResult>of(StoreRegisters::new)
                .with(world -> new SimulatedRecipes(world, bug));
    }

    static LongStream seeds() {
        return Long.getLong("sim.seed") == null && Integer.getInteger("sim.seeds") == null
                ? LongStream.rangeClosed(1, SEEDS)
                : Seeds.chosen();
    }

    @ParameterizedTest(name = "-Dsim.seed={0}")
    @MethodSource("seeds")
    void recipesAreSafeAndLive(long seed) throws IOException {
        met.add(Seeds.verify(seed, with(PlantedBug.NONE), TRACES));
    }

    @Test
    @Order(Integer.MAX_VALUE)
    void coversAllRequiredSituations() {
        assumeTrue(met.of("seeds") >= SEEDS, "fewer seeds than in a build");

        assertThat(SimulatedRecipes.required().filter(what -> met.of(what) < TIMES_MIN))
                .as(met.toString())
                .isEmpty();
    }

    /// Otherwise a failed seed could not be debugged.
    @Test
    void isDeterministic() {
        var first = Simulation.run(3, with(PlantedBug.NONE));
        var second = Simulation.run(3, with(PlantedBug.NONE));

        assertThat(second.coverage()).hasToString(first.coverage().toString());
    }

    /// @param firstSeed finds it quickly. After a change of the simulator, a later one may have to
    @ParameterizedTest
    @CsvSource({
        "TOKENS_ARE_IGNORED, OneHolderWrites, 4",
        "CLOCKS_ARE_IGNORED, HoldersKnow, 1",
        "SESSIONS_ARE_IGNORED, AddsCountOnce, 8",
        "READS_ARE_LOCAL, BarriersHold, 6",
        "COMPACTION_IS_HIDDEN, CachesAreExact, 4",
        "PROGRESS_IS_HIDDEN, NoStarvation, 24"
    })
    void findsAPlantedBug(PlantedBug bug, String property, int firstSeed) {
        var found = new ArrayList<String>();
        for (var seed = firstSeed; seed < firstSeed + 3 * SEEDS && found.isEmpty(); seed++) {
            var violation = Simulation.run(seed, with(bug)).violation();
            if (violation != null) {
                found.add("" + violation.getMessage());
            }
        }

        assertThat(found).singleElement().asString().contains(property);
    }
}
