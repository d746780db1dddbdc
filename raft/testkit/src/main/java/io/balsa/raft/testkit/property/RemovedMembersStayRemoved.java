package io.balsa.raft.testkit.property;

import io.balsa.raft.model.EntryId;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.testkit.checker.GroupLogs;
import io.balsa.raft.testkit.checker.Property;
import io.balsa.raft.testkit.checker.Violation;

import java.util.SortedSet;
import java.util.TreeSet;

/// A removed member never becomes a member again, because its old votes and acknowledgements must
/// not count for another. Every removed member is listed as retired (Raft thesis §4.1 leaves this
/// open; it is our rule).
public final class RemovedMembersStayRemoved implements Property {
    private final GroupLogs groupLogs;
    private final SortedSet<MemberId> retired = new TreeSet<>();
    private final SortedSet<MemberId> known = new TreeSet<>();

    public RemovedMembersStayRemoved(GroupLogs groupLogs) {
        this.groupLogs = groupLogs;
    }

    @Override
    public void onCommitted(MemberId by, EntryId entry, long inTerm) {
        var memberships = groupLogs.committedMemberships();
        if (memberships.isEmpty() || !memberships.getLast().id().equals(entry)) {
            return;
        }
        var membership = memberships.getLast().membership();
        known.addAll(membership.members());
        retired.addAll(membership.retired());
        var gone = new TreeSet<>(known);
        gone.removeAll(membership.members());
        if (!gone.equals(retired)) {
            throw new Violation(
                    getClass(),
                    "of the members so far %s are gone, and %s were retired: %s"
                            .formatted(gone, retired, membership));
        }
    }
}
