package io.balsa.verification.exhaustive;

import io.balsa.raft.model.EntryId;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.model.Membership;

import java.util.SortedSet;

/// Counts majorities independently of the core under test.
final class Quorum {
    private Quorum() {}

    /// Whether `entry` is on the disks of a quorum. The membership is the one in effect when
    /// `committed` is the last committed entry. An unproven voter counts as a holder.
    static boolean holds(EntryId entry, EntryId committed, ExploredMemberState[] members) {
        for (var member : members) {
            var disk = member.outside.disk();
            if (disk.holds(committed)) {
                var membership = Membership.NONE;
                for (var configured : disk.memberships()) {
                    if (configured.index() <= committed.index()) {
                        membership = configured.membership();
                    }
                }
                return !membership.voterSets().isEmpty()
                        && membership.voterSets().stream()
                                .allMatch(voters -> isMajority(voters, entry, members));
            }
        }
        return false;
    }

    private static boolean isMajority(
            SortedSet<MemberId> voters, EntryId entry, ExploredMemberState[] members) {
        var holders = 0;
        for (var member : members) {
            var disk = member.outside.disk();
            if (voters.contains(member.started.self())
                    && (disk.holds(entry) || disk.ballot().unproven())) {
                holders++;
            }
        }
        return 2 * holders > voters.size();
    }
}
