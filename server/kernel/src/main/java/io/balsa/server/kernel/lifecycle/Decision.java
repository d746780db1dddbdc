package io.balsa.server.kernel.lifecycle;

import io.balsa.raft.data.Remedy;
import io.balsa.raft.model.EntryId;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.peer.Identity;
import io.balsa.server.kernel.membership.Address;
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

    /// Let a member that was just restored start from now on.
    record ConfirmRestore() implements Decision {}

    /// Delete the data that was just restored, and begin again.
    record DiscardCopy(String reason) implements Decision {}

    /// Read the destination of the backup, and decide again.
    record ReadBackups() implements Decision {}

    /// Quarantine what is damaged.
    record Repair() implements Decision {}

    /// Restore the damaged log or snapshot from what is intact on any member.
    record Assemble(Remedy.Plan plan) implements Decision {}

    /// Change nothing, and decide again soon.
    ///
    /// @param isUsual whether a start normally includes this wait
    /// @param restartsClock whether [Survey#waitedNanos] counts from now on
    record Wait(String reason, boolean isUsual, boolean restartsClock) implements Decision {
        Wait(String reason, boolean isUsual) {
            this(reason, isUsual, false);
        }

        Wait(String reason) {
            this(reason, false);
        }
    }

    /// Change nothing, and end.
    record Refuse(String reason) implements Decision {}

    /// Let the member run.
    ///
    /// @param committed what any leader must have
    /// @param problem what keeps it from serving; empty if nothing is known
    /// @param isSeparate whether it is a sole member whose contacts serve another cluster
    record Resume(EntryId committed, String problem, boolean isSeparate) implements Decision {
        Resume(EntryId committed, String problem) {
            this(committed, problem, false);
        }
    }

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
