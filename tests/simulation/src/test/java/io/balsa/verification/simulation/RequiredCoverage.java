package io.balsa.verification.simulation;

import io.balsa.raft.testkit.fault.Fault;
import io.balsa.raft.testkit.simulation.Coverage;
import io.balsa.raft.testkit.simulation.FileCorruption;
import io.balsa.raft.testkit.simulation.OperatorTask;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/// What the seeds must cover, by the names in [Coverage]. It shows that faults have an effect, that
/// the operator's requests succeed, and that members reach states that only faults cause.
final class RequiredCoverage {
    /// Effects of faults.
    private static final List<String> FAULT_EFFECTS =
            List.of(
                    "members: crashes",
                    "members: loses power after a kill",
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
                    "corrupt logs replaced together");

    /// Effects of the operator's requests, and of members that fall behind.
    private static final List<String> OPERATOR_EFFECTS =
            List.of(
                    "memberships changed",
                    "learners promoted",
                    "leaderships transferred",
                    "step-downs for a faulty disk",
                    "transfers rejected",
                    "snapshots installed",
                    "snapshots merged",
                    "states restored",
                    "purges",
                    "digests of what was applied");

    /// What few seeds meet.
    private static final List<String> RARE =
            List.of(
                    "joint memberships ended by a later leader",
                    "operator: transfers rejected: TransferTimedOut",
                    "operator: transfers rejected: NotAVoter",
                    "operator: changes rejected: NotCaughtUp",
                    "removed while it was away, and still shown as VOTER",
                    "removed while it was away, and still shown as NOT_A_MEMBER",
                    "reverted members isolated",
                    "reverted members readmitted",
                    "snapshot transfers abandoned",
                    "snapshots discarded",
                    "requests: rejected: Overloaded");

    static final List<String> OF_STATE_FILES =
            List.of("chunks of files for a snapshot", "members: requests a snapshot");

    private RequiredCoverage() {}

    static List<String> common() {
        var faults = Stream.of(Fault.values()).map(fault -> "fault " + fault);
        var tasks = Stream.of(OperatorTask.values()).map(task -> "operator: " + task);
        var results = Stream.concat(FAULT_EFFECTS.stream(), OPERATOR_EFFECTS.stream());
        return Stream.concat(Stream.concat(faults, tasks), results).toList();
    }

    static List<String> all() {
        return Stream.concat(common().stream(), RARE.stream()).toList();
    }

    static List<String> ofCorruption() {
        var wanted = new ArrayList<>(List.of("members: replaces its log after random corruption"));
        for (var corruption : FileCorruption.values()) {
            for (var file : List.of("log", "ballot", "snapshot")) {
                wanted.add("members: has %s in a %s file".formatted(corruption, file));
            }
        }
        return wanted;
    }
}
