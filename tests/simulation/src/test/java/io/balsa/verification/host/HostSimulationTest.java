package io.balsa.verification.host;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.balsa.raft.testkit.simulation.Coverage;
import io.balsa.raft.testkit.simulation.Seeds;

import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import java.util.stream.LongStream;

/// Runs [HostSimulation]. `-Dsim.seed` and `-Dsim.seeds` choose the seeds; with `-Dsim.trace=true`,
/// a failure shows all events.
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class HostSimulationTest {
    /// Few, to keep the build short.
    private static final int BUILD_SEEDS = 4;

    private final Coverage coverage = new Coverage();

    static LongStream seeds() {
        return System.getProperty("sim.seeds") == null
                ? Seeds.chosen().limit(BUILD_SEEDS)
                : Seeds.chosen();
    }

    @ParameterizedTest(name = "-Dsim.seed={0}")
    @MethodSource("seeds")
    void everyGroupStaysSafeUnderFaultsAndRecoversWithoutRequests(long seed) {
        var report = HostSimulation.run(seed);
        if (report.violation() != null) {
            throw new AssertionError(
                    "-Dsim.seed=" + seed + "\n" + report.text(), report.violation());
        }
        coverage.add(report.coverage());
    }

    @Test
    @Tag("nightly")
    void aSeedAlwaysGivesTheSameRun() {
        assertThat(HostSimulation.run(1).digest()).isEqualTo(HostSimulation.run(1).digest());
    }

    @Test
    @Order(Integer.MAX_VALUE)
    void coversWhatAHostDoes() {
        assumeTrue(coverage.of("the faults stop") >= Seeds.DEFAULT_COUNT, "too few seeds");
        assertThat(coverage.counts())
                .containsKeys(
                        "messages: Quiesce",
                        "messages: Wake",
                        "operator: move succeeded",
                        "operator: delete succeeded",
                        "host closes",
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
    }
}
