package io.balsa.raft.testkit.property;

import io.balsa.raft.model.EntryId;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.testkit.checker.GroupLogs;
import io.balsa.raft.testkit.checker.Property;
import io.balsa.raft.testkit.checker.Violation;

/// A member never drops a committed entry (§5.4).
public final class CommittedStays implements Property {
    private final GroupLogs groupLogs;

    public CommittedStays(GroupLogs groupLogs) {
        this.groupLogs = groupLogs;
    }

    @Override
    public void onDropped(MemberId member, EntryId entry) {
        if (groupLogs.committed().contains(entry)) {
            throw new Violation(getClass(), member + " drops " + entry + ", which is committed");
        }
    }
}
