package io.balsa.verification.simulation;

import io.balsa.raft.testkit.fault.Fault;
import io.balsa.raft.testkit.simulation.Coverage;
import io.balsa.raft.testkit.simulation.OperatorTask;

import java.util.List;
import java.util.stream.Stream;

/// What the seeds of a build must cover, by the names in [Coverage]. It shows that faults have an
/// effect, that the operator's requests succeed, and that members reach states that only faults
/// cause.
final class RequiredCoverage {
    /// The rarest of these happens three times as often, so a smaller number is not chance.
    private static final long TIMES_MIN = 5;

    /// Effects of faults.
    private static final List<String> FAULT_EFFECTS =
            List.of(
                    "members: crashes",
                    "members: fails while it starts",
                    "members: loses its disk",
                    "members: is paused",
                    "members: stops because of its disk",
                    "members: cannot start because of its disk",
                    "requests: rejected: DiskFull",
                    "requests: outcome unknown",
                    "failovers without a timeout",
                    "torn writes",
                    "truncations",
                    "reverted members isolated",
                    "corrupt logs replaced together");

    /// Effects of the operator's requests, and of members that fall behind.
    private static final List<String> OPERATOR_EFFECTS =
            List.of(
                    "memberships changed",
                    "learners promoted",
                    "joint memberships ended by a later leader",
                    "leaderships transferred",
                    "step-downs for a faulty disk",
                    "transfers rejected",
                    "reverted members readmitted",
                    "snapshots installed",
                    "snapshots merged",
                    "states restored",
                    "purges",
                    "digests of what was applied");

    private RequiredCoverage() {}

    /// What the seeds covered too rarely.
    static List<String> uncovered(Coverage coverage) {
        var faults = Stream.of(Fault.values()).map(fault -> "fault " + fault);
        var tasks = Stream.of(OperatorTask.values()).map(task -> "operator: " + task);
        var results = Stream.concat(FAULT_EFFECTS.stream(), OPERATOR_EFFECTS.stream());
        return Stream.concat(Stream.concat(faults, tasks), results)
                .filter(what -> coverage.of(what) < TIMES_MIN)
                .toList();
    }
}
