package io.balsa.raft.testkit.property;

import io.balsa.raft.model.EntryId;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.testkit.checker.GroupLogs;
import io.balsa.raft.testkit.checker.Property;
import io.balsa.raft.testkit.checker.Violation;

/// A committed entry is on the disks of a majority of each set of voters in the leader's current
/// membership, whether that membership is committed or not (§5.3, §6; TLA+ `Quorum`).
///
/// A leader may append the next membership in the same step in which it commits by the previous
/// one. So either may be the right one.
public final class JointConsensus implements Property {
    private final GroupLogs groupLogs;

    public JointConsensus(GroupLogs groupLogs) {
        this.groupLogs = groupLogs;
    }

    @Override
    public void onCommitted(MemberId by, EntryId entry, long inTerm) {
        var memberships = groupLogs.of(by).memberships();
        if (!groupLogs.isOnQuorum(entry, memberships.latest())
                && !groupLogs.isOnQuorum(entry, memberships.beforeLatestEffects())) {
            throw new Violation(
                    getClass(),
                    "%s is committed without being on the disks of a quorum of %s"
                            .formatted(entry, memberships.latest()));
        }
    }
}
