package io.balsa.verification.server;

import io.balsa.simulator.WorkloadKind;
import io.balsa.simulator.fault.Incident;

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
            leases: the remaining TTL is read again
            leases: a key is left for the next step
            locks: granted after waiting
            locks: a waiter gives up
            locks: a waiter sends a second request
            locks: a waiter's member shuts down
            locks: a contender crashes
            elections: a leader is observed
            a member starts and quarantines corrupt data
            a member cannot start because of its disk
            a member loses power after a kill
            a member is readmitted by the operator
            membership: addition
            membership: promotion
            membership: demotion
            membership: removal
            membership: rejected
            membership: the leader was removed
            membership: leadership was transferred
            membership: a change took effect without an acknowledgement
            upgrade: the cluster version rose
            upgrade: the new feature was rejected
            upgrade: requested at a member that knows no others
            health: ready
            health: SERVING
            a member has a stuck apply thread
            continuous backup: restored to a time
            backups: a truncated one was rejected
            backups: of a compacted store
            backups: restored with users
            backups: requested from a removed member
            backups: a download ended with CANCELLED
            keys: a write is acknowledged
            keys: a write is reported as not applied
            keys: a serializable read is stale
            keys: a request fails at a paused member without a leader
            keys: a range is streamed in several chunks
            keys: a read at a member without data
            keys: reads while two members lead
            idempotent writes: reported as not applied
            idempotent writes: the outcome stays unknown
            idempotent writes: a late copy gets the first response
            idempotent writes: a late copy finds its session evicted
            compaction: a read of a compacted revision fails
            compaction: the oldest revision is read
            alarms: a put is rejected
            alarms: the store reaches its quota
            alarms: raised with authentication enabled
            storage: a call fails for an unreadable value
            storage: a damaged file is replaced
            storage: a slow reader holds cleaned files
            storage: a start finds a damaged file
            storage: all members are damaged
            storage: files are cleaned
            storage: the retention compacts
            watches: compacted
            watches: delivered by the Java client
            watches: periodic progress
            watches: requested progress
            watches: several events of one revision
            watches: several revisions in one response
            watches: started ahead of the member
            recipes: LOCK held
            recipes: SEVERAL_LOCKS held
            recipes: LEADERSHIP held
            recipes: WRITE_LOCK held
            recipes: READ_LOCK held
            recipes: PERMIT held
            recipes: locks lost
            recipes: waits given up
            recipes: stale tokens rejected
            recipes: an addition
            recipes: a wait at the barrier
            recipes: a wait for a revision
            recipes: a change of the settings
            recipes: a compaction
            recipes: a configuration
            recipes: a registration
            recipes: a late registration is applied
            recipes: a discovery
            recipes: an application is killed
            recipes: an application is suspended
            recipes: an application sees its clock jump
            users: a login
            users: the login queue is full
            users: logins are lost
            users: the admin token is accepted again
            users: a permission is denied
            users: a permission is revoked
            users: a command is denied when it is applied
            users: an open watch loses its permission
            users: a response under rules that were since replaced
            users: a call to a member that has not caught up
            audit: an entry is required
            """;

    private RequiredSituations() {}

    static Stream<String> all() {
        var faults = Incident.KINDS.stream().map(kind -> "fault " + kind);
        var workloads =
                Stream.of(WorkloadKind.values())
                        .filter(kind -> kind != WorkloadKind.AUTOPILOT)
                        .filter(kind -> kind != WorkloadKind.CONTINUOUS_BACKUP)
                        .filter(kind -> kind != WorkloadKind.RECOVERY)
                        .map(kind -> "workload " + kind);
        return Stream.of(faults, workloads, OF_WORKLOADS.lines().filter(line -> !line.isBlank()))
                .flatMap(each -> each);
    }
}
