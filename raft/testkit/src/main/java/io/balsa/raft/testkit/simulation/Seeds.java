package io.balsa.raft.testkit.simulation;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.LongStream;

/// The seeds that a test should run: `-Dsim.seed=42` selects one, `-Dsim.seeds=1000` the first
/// thousand.
public final class Seeds {
    /// The number of seeds in every build.
    public static final int DEFAULT_COUNT = 150;

    private Seeds() {}

    public static LongStream chosen() {
        var chosen = Long.getLong("sim.seed");
        return chosen != null
                ? LongStream.of(chosen)
                : LongStream.rangeClosed(1, Integer.getInteger("sim.seeds", DEFAULT_COUNT));
    }

    /// Runs a seed, and throws the violation that it finds. In that case, or with `-Dsim.trace`,
    /// all events are written to a file in `directory`.
    ///
    /// @return the coverage, if there was no violation
    public static <R> Coverage verify(long seed, SystemUnderTest<R> systemUnderTest, Path directory)
            throws IOException {
        var report = Simulation.run(seed, systemUnderTest);
        var violation = report.violation();
        var file = directory.resolve("sim-%d.txt".formatted(seed));
        if (violation != null || Boolean.getBoolean("sim.trace")) {
            Files.createDirectories(directory);
            Files.writeString(file, Simulation.trace(seed, systemUnderTest).text());
        }
        if (violation != null) {
            throw new AssertionError(
                    "-Dsim.seed=%d: %s%nsee %s".formatted(seed, violation.getMessage(), file),
                    violation);
        }
        return report.coverage();
    }
}
