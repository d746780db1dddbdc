package io.balsa.raft.testkit.property;

import io.balsa.raft.model.EntryId;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.testkit.checker.GroupLogs;
import io.balsa.raft.testkit.checker.Property;
import io.balsa.raft.testkit.checker.Violation;

import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/// A change request is applied exactly once, however often its message arrives. The operator never
/// reuses an address, so a member that returns to an earlier one was moved twice by the same
/// request.
public final class ChangesAreMadeOnce implements Property {
    private final GroupLogs groupLogs;
    private final Map<MemberId, String> present = new TreeMap<>();
    private final Map<MemberId, Set<String>> left = new TreeMap<>();

    public ChangesAreMadeOnce(GroupLogs groupLogs) {
        this.groupLogs = groupLogs;
    }

    @Override
    public void onCommitted(MemberId by, EntryId entry, long inTerm) {
        var memberships = groupLogs.committedMemberships();
        if (!memberships.isEmpty() && memberships.getLast().id().equals(entry)) {
            memberships.getLast().membership().addresses().forEach(this::check);
        }
    }

    private void check(MemberId member, String address) {
        var before = present.put(member, address);
        if (before == null || before.equals(address)) {
            return;
        }
        var earlier = left.computeIfAbsent(member, unused -> new HashSet<>());
        earlier.add(before);
        if (earlier.contains(address)) {
            throw new Violation(
                    getClass(),
                    "member %s moved from %s back to %s without a request"
                            .formatted(member, before, address));
        }
    }
}
