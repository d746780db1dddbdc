package io.balsa.raft.testkit.property;

import io.balsa.raft.core.Message;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.testkit.checker.GroupLogs;
import io.balsa.raft.testkit.checker.Property;
import io.balsa.raft.testkit.checker.Violation;

/// A leader transfers leadership only to a member that has its whole log on disk (Raft thesis
/// §3.10). A local property: its violation leads to transfers after which another member wins the
/// election.
public final class TransferTargetIsUpToDate implements Property {
    private final GroupLogs groupLogs;

    public TransferTargetIsUpToDate(GroupLogs groupLogs) {
        this.groupLogs = groupLogs;
    }

    @Override
    public void onSent(MemberId from, MemberId to, Message message) {
        if (!(message instanceof Message.TimeoutNow)) {
            return;
        }
        var leader = groupLogs.of(from);
        var next = groupLogs.of(to);
        var last = leader.inMemory().idAt(leader.inMemory().lastIndex());
        if (next.term() <= message.term() && !next.hasHeld(last)) {
            throw new Violation(
                    getClass(),
                    "%s, whose log ends with %s, tells %s to take over, which lacks that"
                            .formatted(from, last, to));
        }
    }
}
