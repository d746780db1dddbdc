package io.balsa.raft.testkit.checker;

import static java.util.Collections.unmodifiableList;

import io.balsa.raft.model.EntryId;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.model.Membership;
import io.balsa.raft.model.MembershipEntry;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/// The history of each member's log, and the entries that are known to be committed.
public final class GroupLogs {
    private final Map<MemberId, MemberLog> memberLogs = new TreeMap<>();
    private final EntryTerms committed = new EntryTerms();
    private final List<MembershipEntry> committedMemberships = new ArrayList<>();

    /// The log of `member`, even if nothing has happened to it yet.
    public MemberLog of(MemberId member) {
        return memberLogs.computeIfAbsent(member, unused -> new MemberLog());
    }

    /// The entries that some member knows to be committed.
    public EntryTerms committed() {
        return committed;
    }

    /// The committed memberships, in order.
    public List<MembershipEntry> committedMemberships() {
        return unmodifiableList(committedMemberships);
    }

    /// The last membership that is known to be committed.
    public Membership membership() {
        return committedMemberships.isEmpty()
                ? Membership.NONE
                : committedMemberships.getLast().membership();
    }

    /// The last membership in the committed entries up to `index`.
    public MembershipEntry membershipAt(long index) {
        var latest = new MembershipEntry(EntryId.NONE, Membership.NONE);
        for (var known : committedMemberships) {
            if (known.index() <= index) {
                latest = known;
            }
        }
        return latest;
    }

    /// A log with all committed entries up to `last`, inclusive. This is what a snapshot of `last`,
    /// or a log that was purged up to there, contains.
    public EntryTerms logThrough(EntryId last) {
        if (!committed.contains(last)) {
            throw new Violation(
                    "SnapshotsAreCommitted",
                    "a snapshot or a purged log ends with %s, which is not committed"
                            .formatted(last));
        }
        return committed.through(last.index());
    }

    /// The committed memberships up to `index`.
    List<MembershipEntry> membershipsThrough(long index) {
        return committedMemberships.stream().filter(known -> known.index() <= index).toList();
    }

    void commit(EntryId entry, MemberLog memberLog) {
        committed.append(entry.term());
        for (var known : memberLog.memberships().entries()) {
            if (known.id().equals(entry)) {
                committedMemberships.add(known);
            }
        }
    }

    /// Whether `entry` can no longer be lost. The leader that commits it may not have announced
    /// that: it may crash in the same step.
    public boolean isCommitted(MembershipEntry entry) {
        return committed.contains(entry.id()) || isOnQuorum(entry.id(), entry.membership());
    }

    /// Whether `entry` is on the disks of a majority of each voter set (§6). This does not use the
    /// code under test.
    public boolean isOnQuorum(EntryId entry, Membership membership) {
        return !membership.isEmpty()
                && membership.voterSets().stream().allMatch(voters -> isOnMajority(entry, voters));
    }

    /// Whether `entry` is on the disks of a majority of these voters, or was before a disk was
    /// lost.
    public boolean isOnMajority(EntryId entry, Set<MemberId> voters) {
        var holders = voters.stream().filter(voter -> of(voter).hasHeld(entry)).count();
        return 2 * holders > voters.size();
    }
}
