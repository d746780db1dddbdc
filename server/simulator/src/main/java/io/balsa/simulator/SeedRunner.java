package io.balsa.simulator;

import io.balsa.raft.testkit.simulation.Coverage;

import org.jspecify.annotations.Nullable;

import java.util.OptionalLong;
import java.util.function.BooleanSupplier;
import java.util.function.LongFunction;

/// Runs consecutive seeds on several threads, until one fails or there were enough.
public final class SeedRunner {
    private final LongFunction<Plan> plans;
    private final long firstSeed;
    private final long seedsMax;

    // Guarded by this.
    private final Coverage coverage = new Coverage();
    private long started;
    private long passed;
    private @Nullable SeedReport failure;

    public SeedRunner(LongFunction<Plan> plans, long firstSeed, long seedsMax) {
        this.plans = plans;
        this.firstSeed = firstSeed;
        this.seedsMax = seedsMax;
    }

    /// Runs seeds on the calling thread. Any number of threads may call this at once.
    ///
    /// @param mayContinue is asked before each seed
    public void work(BooleanSupplier mayContinue) {
        while (mayContinue.getAsBoolean()) {
            var seed = nextSeed();
            if (seed.isEmpty()) {
                return;
            }
            record(ServerSimulation.run(plans.apply(seed.getAsLong())));
        }
    }

    private synchronized OptionalLong nextSeed() {
        return failure != null || started == seedsMax
                ? OptionalLong.empty()
                : OptionalLong.of(firstSeed + started++);
    }

    private synchronized void record(SeedReport report) {
        coverage.add(report.coverage());
        if (report.violation() == null) {
            passed++;
        } else if (failure == null || report.plan().seed() < failure.plan().seed()) {
            failure = report;
        }
    }

    /// How many seeds have passed so far.
    public synchronized long passed() {
        return passed;
    }

    /// The situations of all seeds so far.
    public synchronized Coverage coverage() {
        var copy = new Coverage();
        copy.add(coverage);
        return copy;
    }

    /// The lowest seed that has failed; null if there is none.
    public synchronized @Nullable SeedReport failure() {
        return failure;
    }
}
