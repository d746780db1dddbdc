package io.balsa.simulator;

import io.balsa.raft.testkit.checker.Violation;
import io.balsa.raft.testkit.simulation.Coverage;
import io.balsa.raft.testkit.simulation.Report;

import org.jspecify.annotations.Nullable;

/// The result of one simulation.
///
/// @param digest equal for two runs only if the same things happened at the same times
/// @param endNanos the virtual time at which the run ended
/// @param violation null if all properties held
/// @param story what happened, one line per event; empty unless it was requested
public record SeedReport(
        Plan plan,
        long digest,
        long endNanos,
        Coverage coverage,
        @Nullable Violation violation,
        String story) {

    /// The same for a [io.balsa.raft.testkit.simulation.SeedRunner].
    public Report summary() {
        return new Report(plan.seed(), digest, coverage, violation, story);
    }
}
