package io.balsa.verification.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import static java.util.concurrent.TimeUnit.HOURS;

import io.balsa.raft.testkit.simulation.Seeds;
import io.balsa.raft.testkit.simulation.Simulation;
import io.balsa.raft.testkit.simulation.SystemUnderTest;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.LongStream;

/// Complete members with the real key-value store, during faults and after them.
class SimulationTest {
    private static final SystemUnderTest<?> BALSA = SystemUnderTest.onDisk(KvRegisters::new);

    @Test
    @Timeout(value = 1, unit = HOURS)
    void staysSafeUnderFaultsAndRecoversOnceTheyEnd() {
        seeds(BALSA, "faults").verify(60, List.of(), 1);
    }

    @Test
    @Tag("extended")
    @Timeout(value = 1, unit = HOURS)
    void meetsTheCommonSituations() {
        seeds(BALSA, "faults").verify(90, RequiredCoverage.common(), 1);
    }

    @Test
    @Tag("nightly")
    @Timeout(value = 1, unit = HOURS)
    void meetsEvenTheRareSituationsSeveralTimes() {
        seeds(BALSA, "faults").verify(1_000, RequiredCoverage.all(), 5);
    }

    /// Bit rot and lost and misdirected writes at random positions, in addition to all other
    /// faults.
    @Test
    @Timeout(value = 1, unit = HOURS)
    void losesNothingToCorruption() {
        seeds(BALSA.withFileCorruption(), "corruption")
                .verify(40, RequiredCoverage.ofCorruption(), 1);
    }

    @Test
    @Timeout(value = 1, unit = HOURS)
    void sendsTheFilesOfAStateMachineForSnapshots() {
        seeds(SystemUnderTest.registersInFiles(), "files")
                .verify(50, RequiredCoverage.OF_STATE_FILES, 1);
    }

    /// All events of a failed seed are written to a file.
    private static Seeds seeds(SystemUnderTest<?> system, String name) {
        return new Seeds(
                seed -> Simulation.run(seed, system),
                seed -> {
                    var file = Path.of("target", "simulation-%s-%d.txt".formatted(name, seed));
                    try {
                        Files.writeString(file, Simulation.trace(seed, system).text());
                    } catch (IOException e) {
                        throw new UncheckedIOException(e);
                    }
                    return "-Dsim.seed=%d: see %s".formatted(seed, file.toAbsolutePath());
                });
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
    @Tag("extended")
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
