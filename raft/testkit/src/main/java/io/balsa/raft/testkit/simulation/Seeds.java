package io.balsa.raft.testkit.simulation;

import java.util.Collection;
import java.util.List;
import java.util.function.LongFunction;

/// Runs a simulation as a test. `-Dsim.seed=42` selects one seed, `-Dsim.seeds=1000` their number,
/// and `-Dsim.first=5000` where they begin.
///
/// @param simulation runs a seed
/// @param explanation says how to reproduce a failed seed, and what has happened in it
public record Seeds(LongFunction<Report> simulation, LongFunction<String> explanation) {
    /// How many times the usual number of seeds may be needed to meet all situations.
    private static final int SEARCH_FACTOR = 10;

    /// The seed to begin with.
    public static long first() {
        return Long.getLong("sim.seed", Long.getLong("sim.first", 1));
    }

    /// Runs `count` seeds, unless the options say otherwise, and fails at the first violation.
    ///
    /// Faults without an effect would let every seed pass. So it goes on until each of `situations`
    /// has occurred `times` times, and fails if that takes ten times as many seeds. No seed is
    /// pinned, because any change to the code shifts what a seed does. With fewer seeds than
    /// `count`, the situations are not required.
    ///
    /// @param situations by their names in [Coverage]
    public void verify(long count, Collection<String> situations, int times) {
        var chosen = Long.getLong("sim.seed") != null ? 1 : Long.getLong("sim.seeds", count);
        var required = chosen < count ? List.<String>of() : situations;
        var runner = new SeedRunner(simulation, first());
        runner.run(seeds ->
                seeds < chosen
                        || (seeds < SEARCH_FACTOR * count
                                && !missing(required, times, runner.coverage()).isEmpty()));

        var failure = runner.failure();
        if (failure != null) {
            throw new AssertionError(explanation.apply(failure.seed()), failure.violation());
        }
        System.out.printf(
                "%,d seeds from %d on have passed:%n%s",
                runner.passed(), first(), runner.coverage());
        var missing = missing(required, times, runner.coverage());
        if (!missing.isEmpty()) {
            throw new AssertionError(
                    "%,d seeds have met these situations less than %d times: %s"
                            .formatted(runner.passed(), times, missing));
        }
    }

    private static List<String> missing(Collection<String> required, int times, Coverage coverage) {
        return required.stream().filter(situation -> coverage.of(situation) < times).toList();
    }
}
