package io.balsa.verification.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.raft.testkit.simulation.Coverage;
import io.balsa.raft.testkit.simulation.Seeds;
import io.balsa.raft.testkit.simulation.SystemUnderTest;

import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/// Bit rot and lost and misdirected writes at random positions, in addition to all other faults.
class CorruptionSimulationTest {
    private static final SystemUnderTest<?> BALSA =
            SystemUnderTest.onDisk(KvRegisters::new).withFileCorruption();
    private static final Path TRACES = Path.of("target", "corruption-simulation");
    private static final int SEEDS = 40;

    @Test
    void losesNothingAndRecovers() throws IOException {
        var coverage = new Coverage();
        var seeds = Seeds.chosen().limit(Integer.getInteger("sim.seeds", SEEDS)).toArray();
        for (var seed : seeds) {
            coverage.add(Seeds.verify(seed, BALSA, TRACES));
        }
        if (seeds.length >= SEEDS) {
            assertThat(wanted())
                    .filteredOn(what -> coverage.of(what) == 0)
                    .as(coverage.toString())
                    .isEmpty();
        }
    }

    /// Deltas are hit, too, but too rarely to count on it in so few seeds.
    private static List<String> wanted() {
        var wanted = new ArrayList<>(List.of("members: replaces its log after random corruption"));
        for (var corruption : List.of("BIT_ROT", "LOST_WRITE", "MISDIRECTED_WRITE")) {
            for (var file : List.of("log", "ballot", "snapshot")) {
                wanted.add("members: has %s in a %s file".formatted(corruption, file));
            }
        }
        return wanted;
    }
}
