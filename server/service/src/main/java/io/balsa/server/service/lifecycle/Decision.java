package io.balsa.server.service.lifecycle;

import io.balsa.raft.model.EntryId;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.transport.Identity;
import io.balsa.server.service.membership.Address;
import io.balsa.wire.v1.JoinRequest;

import java.util.Collection;
import java.util.Collections;
import java.util.SortedMap;

/// The next step in a member's life. Each `reason` is for the operator.
sealed interface Decision {
    /// Send a request, and decide again with the responses.
    record Ask(Collection<Address> addresses, JoinRequest request) implements Decision {}

    /// Start the member, with the data that it has or with none.
    ///
    /// @param initialMembers empty unless it bootstraps their cluster
    /// @param reason empty if there is nothing to say
    record Start(Identity identity, SortedMap<MemberId, Address> initialMembers, String reason)
            implements Decision {
        Start(Identity identity, String reason) {
            this(identity, Collections.emptySortedMap(), reason);
        }
    }

    /// Fill the empty directory from the configured backup.
    record Restore(Identity identity) implements Decision {}

    /// Make the member the only one of a new cluster.
    record Force() implements Decision {}

    /// Quarantine what is damaged.
    record Repair() implements Decision {}

    /// Restore the damaged log or snapshot from what is intact on any member.
    record Assemble(LogPlan plan) implements Decision {}

    /// Change nothing, and decide again soon.
    record Wait(String reason) implements Decision {}

    /// Change nothing, and end.
    record Refuse(String reason) implements Decision {}

    /// Let the member run.
    ///
    /// @param committed what any leader must have
    /// @param problem what keeps it from serving; empty if nothing is known
    record Resume(EntryId committed, String problem) implements Decision {}

    /// Raise an alarm until an operator has seen `reason`, and decide again.
    record ReportLoss(long member, String reason) implements Decision {}

    /// Stop the member, delete its data, and begin again.
    ///
    /// @param isReplaced whether a quorum has added it under a new id. Otherwise it must still be
    ///   blank once it has stopped
    record Discard(String reason, boolean isReplaced) implements Decision {}

    /// Stop the member permanently, and keep its data.
    record Yield(String reason) implements Decision {}
}
