package io.balsa.verification.server;

import io.balsa.simulator.WorkloadKind;
import io.balsa.simulator.fault.FaultKind;

import java.util.stream.Stream;

/// What must occur in the seeds of a build, because a check that nothing challenges always passes.
final class RequiredSituations {
    /// One per line, by workload.
    private static final String OF_WORKLOADS =
            """
            leases: renewed
            leases: expired
            leases: reported as expired
            leases: a renewal overtakes an expiry
            leases: due under a new leader
            leases: a key vanishes
            locks: granted after waiting
            locks: a waiter gives up
            locks: a waiter sends a second request
            locks: a waiter's member shuts down
            locks: a contender crashes
            elections: a leader is observed
            a member starts and quarantines corrupt data
            a member cannot start because of its disk
            a member is readmitted by the operator
            """;

    private RequiredSituations() {}

    static Stream<String> all() {
        var faults = Stream.of(FaultKind.values()).map(kind -> "fault " + kind);
        var workloads = Stream.of(WorkloadKind.values()).map(kind -> "workload " + kind);
        return Stream.of(faults, workloads, OF_WORKLOADS.lines().filter(line -> !line.isBlank()))
                .flatMap(each -> each);
    }
}
