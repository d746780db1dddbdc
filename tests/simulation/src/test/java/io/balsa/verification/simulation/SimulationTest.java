package io.balsa.verification.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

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
import org.junit.jupiter.params.provider.MethodSource;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.LongStream;

/// Complete members with the real key-value store, during faults and after them.
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class SimulationTest {
    private static final SystemUnderTest<?> BALSA = SystemUnderTest.onDisk(KvRegisters::new);
    private static final Path TRACES = Path.of("target", "simulation");

    /// The coverage of all successful runs.
    private final Coverage coverage = new Coverage();

    @ParameterizedTest(name = "-Dsim.seed={0}")
    @MethodSource("io.balsa.raft.testkit.simulation.Seeds#chosen")
    void staysSafeUnderFaultsAndRecoversOnceTheyEnd(long seed) throws IOException {
        coverage.add(Seeds.verify(seed, BALSA, TRACES));
    }

    /// Otherwise faults without any effect would let every test pass.
    @Test
    @Order(Integer.MAX_VALUE)
    void reachesTheRequiredCoverageInTheSeedsOfABuild() {
        assumeTrue(coverage.of("seeds") >= Seeds.DEFAULT_COUNT, "fewer seeds than in a build");

        assertThat(RequiredCoverage.uncovered(coverage)).as(coverage.toString()).isEmpty();
    }

    static List<PinnedSeed> pinned() {
        return PinnedSeed.ALL;
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("pinned")
    void eachPinnedSeedCoversItsSituation(PinnedSeed pinned) throws IOException {
        assumeTrue(Long.getLong("sim.seed") == null, "only one seed is wanted");

        var coverageHere = Seeds.verify(pinned.seed(), BALSA, TRACES);

        assertThat(coverageHere.of(pinned.covers())).as(pinned.covers()).isPositive();
        coverage.add(coverageHere);
    }

    @Test
    void reproducesARunExactly() {
        for (var seed = 1; seed <= 5; seed++) {
            var first = Simulation.trace(seed, BALSA);
            var second = Simulation.trace(seed, BALSA);

            assertThat(second.text()).isEqualTo(first.text());
            assertThat(second.digest()).isEqualTo(first.digest());
        }
    }

    @Test
    void hasTheSameDigestWhenTraced() {
        assertThat(Simulation.run(7, BALSA).digest())
                .isEqualTo(Simulation.trace(7, BALSA).digest());
    }

    @Test
    void hasADifferentDigestWithEachSeed() {
        var digests =
                LongStream.rangeClosed(1, 5).map(seed -> Simulation.run(seed, BALSA).digest());

        assertThat(digests.distinct().count()).isEqualTo(5);
    }

    /// Salted collections and identity hash codes differ between processes, but not within one.
    @Test
    void reproducesARunInAnotherProcess() throws IOException, InterruptedException {
        var java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        var other =
                new ProcessBuilder(
                                java,
                                "-XX:TieredStopAtLevel=1",
                                "-cp",
                                System.getProperty("java.class.path"),
                                PrintDigests.class.getName())
                        .redirectError(ProcessBuilder.Redirect.DISCARD)
                        .start();
        String printed;
        try (var output = other.inputReader(StandardCharsets.UTF_8)) {
            printed = output.lines().collect(Collectors.joining("\n"));
        }

        assertThat(other.waitFor()).isZero();
        assertThat(printed).isEqualTo(PrintDigests.digests());
    }

    /// The main class of the other process.
    static final class PrintDigests {
        private PrintDigests() {}

        public static void main(String[] arguments) {
            System.out.print(digests());
        }

        static String digests() {
            return LongStream.rangeClosed(1, 10)
                    .mapToObj(seed -> Long.toHexString(Simulation.run(seed, BALSA).digest()))
                    .collect(Collectors.joining("\n"));
        }
    }
}
