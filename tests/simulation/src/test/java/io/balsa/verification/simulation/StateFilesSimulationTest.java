package io.balsa.verification.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.balsa.raft.testkit.simulation.Coverage;
import io.balsa.raft.testkit.simulation.Seeds;
import io.balsa.raft.testkit.simulation.SystemUnderTest;

import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import java.io.IOException;
import java.nio.file.Path;
import java.util.stream.LongStream;

/// Members whose snapshots refer to files, with all faults of [SimulationTest].
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class StateFilesSimulationTest {
    private static final Path TRACES = Path.of("target", "simulation", "files");

    /// Only every third seed, to keep the build short.
    private static final int STRIDE = 3;

    private final Coverage coverage = new Coverage();

    static LongStream seeds() {
        return Seeds.chosen()
                .filter(seed -> seed % STRIDE == 0 || Long.getLong("sim.seed") != null);
    }

    @ParameterizedTest(name = "-Dsim.seed={0}")
    @MethodSource("seeds")
    void staysSafeUnderFaultsAndRecoversOnceTheyEnd(long seed) throws IOException {
        coverage.add(Seeds.verify(seed, SystemUnderTest.registersInFiles(), TRACES));
    }

    @Test
    @Order(Integer.MAX_VALUE)
    void sendsFilesForSnapshotsAndForRepairs() {
        assumeTrue(
                coverage.of("seeds") >= Seeds.DEFAULT_COUNT / STRIDE,
                "fewer seeds than in a build");

        assertThat(coverage.of("chunks of files for a snapshot")).isPositive();
        assertThat(coverage.of("chunks of files for a repair")).isPositive();
        assertThat(coverage.of("members: fetches files")).isPositive();
        assertThat(coverage.of("members: cannot fetch files")).isPositive();
    }
}
