package io.balsa.verification.mutation;

import io.balsa.simulator.Plan;
import io.balsa.simulator.ServerSimulation;
import io.balsa.simulator.Shrinker;
import io.balsa.simulator.Story;

import java.util.function.LongFunction;
import java.util.stream.LongStream;

/// Shrinks the first failing seed from a given one on, with the copy of Balsa that this class was
/// loaded with. Returns the original plan, and then the story of the shrunk one.
public final class ShrunkStory implements LongFunction<String> {
    // Something to remove, but little: a large plan takes minutes to shrink.
    private static final int WORKLOADS = 2;
    private static final int FAULTS = 3;

    private static final int SEEDS_MAX = 5_000;

    @Override
    public String apply(long firstSeed) {
        var failure =
                LongStream.range(firstSeed, firstSeed + SEEDS_MAX)
                        .mapToObj(Plan::of)
                        .filter(plan -> plan.workloads().size() == WORKLOADS)
                        .filter(plan -> plan.incidents().size() == FAULTS)
                        .map(ServerSimulation::run)
                        .filter(report -> report.violation() != null)
                        .findFirst()
                        .orElseThrow();
        return failure.plan() + "\n" + new Story(Shrinker.shrink(failure)).brief();
    }
}
