package io.balsa.raft.testkit.simulation;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongFunction;
import java.util.function.LongPredicate;

/// Runs consecutive seeds of any simulation on several threads, until one fails or there were
/// enough. Thread-safe.
public final class SeedRunner {
    private final LongFunction<Report> simulation;
    private final long firstSeed;

    // Guarded by this.
    private final Coverage coverage = new Coverage();
    private final Set<Long> running = new TreeSet<>();
    private long started;
    private long passed;
    private @Nullable Report failure;

    /// @param simulation runs a seed; called on several threads at once
    public SeedRunner(LongFunction<Report> simulation, long firstSeed) {
        this.simulation = simulation;
        this.firstSeed = firstSeed;
    }

    /// Runs further seeds on all CPUs, and returns when they have ended. See [#start].
    public void run(LongPredicate mayContinue) {
        start(Runtime.getRuntime().availableProcessors(), mayContinue).join();
    }

    /// Runs further seeds on new threads. Completes when they have ended.
    ///
    /// @param mayContinue is asked before each seed, with the number of seeds so far
    public CompletableFuture<Void> start(int threads, LongPredicate mayContinue) {
        var workers = new CompletableFuture<?>[threads];
        for (var i = 0; i < threads; i++) {
            workers[i] =
                    CompletableFuture.runAsync(
                            () -> work(mayContinue), Thread.ofPlatform().daemon()::start);
        }
        return CompletableFuture.allOf(workers);
    }

    private void work(LongPredicate mayContinue) {
        for (var seed = next(mayContinue); seed.isPresent(); seed = next(mayContinue)) {
            record(simulation.apply(seed.getAsLong()));
        }
    }

    private synchronized OptionalLong next(LongPredicate mayContinue) {
        if (failure != null || !mayContinue.test(started)) {
            return OptionalLong.empty();
        }
        var seed = firstSeed + started++;
        running.add(seed);
        return OptionalLong.of(seed);
    }

    private synchronized void record(Report report) {
        running.remove(report.seed());
        coverage.add(report.coverage());
        if (report.violation() == null) {
            passed++;
        } else if (failure == null || report.seed() < failure.seed()) {
            failure = report;
        }
    }

    /// How many seeds have passed so far.
    public synchronized long passed() {
        return passed;
    }

    /// The seeds that have started and not ended, in order. One that stays here hangs.
    public synchronized List<Long> running() {
        return List.copyOf(running);
    }

    /// The situations of all seeds so far.
    public synchronized Coverage coverage() {
        var copy = new Coverage();
        copy.add(coverage);
        return copy;
    }

    /// The lowest seed that has failed; null if there is none.
    public synchronized @Nullable Report failure() {
        return failure;
    }
}
