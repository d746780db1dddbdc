package io.balsa.raft.testkit.property;

import io.balsa.raft.model.EntryId;
import io.balsa.raft.testkit.checker.GroupLogs;
import io.balsa.raft.testkit.checker.Property;
import io.balsa.raft.testkit.checker.Violation;

import java.util.ArrayList;
import java.util.List;

/// An acknowledged write is committed and on the disks of a majority of the voters. Eventually,
/// every member has it.
public final class DurabilityOfAcknowledgedWrites implements Property {
    private final GroupLogs groupLogs;
    private final List<EntryId> acknowledged = new ArrayList<>();

    public DurabilityOfAcknowledgedWrites(GroupLogs groupLogs) {
        this.groupLogs = groupLogs;
    }

    @Override
    public void onAcknowledged(EntryId entry) {
        acknowledged.add(entry);
        var voters = groupLogs.membership().voterSets();
        if (!groupLogs.committed().contains(entry)
                || !groupLogs.isOnMajority(entry, voters.getLast())) {
            throw new Violation(
                    getClass(), entry + " was acknowledged without being on the disks of a quorum");
        }
    }

    /// Checks that every member has all of them. Call this when all members are up to date.
    public void checkEveryoneHasAll() {
        for (var member : groupLogs.membership().members()) {
            for (var entry : acknowledged) {
                if (!groupLogs.of(member).onDisk().contains(entry)) {
                    throw new Violation(
                            getClass(), "%s lacks the acknowledged %s".formatted(member, entry));
                }
            }
        }
    }

    public int count() {
        return acknowledged.size();
    }
}
