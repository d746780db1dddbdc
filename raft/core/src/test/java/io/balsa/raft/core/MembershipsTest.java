package io.balsa.raft.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.raft.model.EntryId;
import io.balsa.raft.model.LogSlice;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.model.Membership;
import io.balsa.raft.model.MembershipEntry;

import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.TreeMap;

/// Checks the memberships of a log while its entries are purged.
class MembershipsTest {
    private static final MembershipEntry FIRST =
            new MembershipEntry(new EntryId(1, 1), Membership.ofVoters(ExampleGroups.at(1, 2, 3)));
    private static final MembershipEntry SECOND =
            new MembershipEntry(new EntryId(2, 5), Membership.ofVoters(ExampleGroups.at(1, 2)));

    @Test
    void forgetsWhoWasAMemberOnlyBeforeTheLogBegins() {
        var memberships = new Memberships(List.of(FIRST, SECOND));

        memberships.forgetBefore(4);
        assertThat(memberships.addresses()).isEqualTo(ExampleGroups.at(1, 2, 3));

        memberships.forgetBefore(5);
        assertThat(memberships.addresses()).isEqualTo(ExampleGroups.at(1, 2));
        assertThat(memberships.effective()).isEqualTo(SECOND);
    }

    @Test
    void dropsAnAddressThatAnotherMemberHasTaken() {
        var successor = new TreeMap<>(ExampleGroups.at(1, 2));
        successor.put(MemberId.of(4), ExampleGroups.at(3).get(MemberId.of(3)));
        var third = new MembershipEntry(new EntryId(2, 6), Membership.ofVoters(successor));

        assertThat(new Memberships(List.of(FIRST, SECOND, third)).addresses()).isEqualTo(successor);
    }

    @Test
    void aRangeExcludesItsPreviousIndexAndIncludesItsLast() {
        var memberships = new Memberships(List.of(FIRST, SECOND));

        assertThat(memberships.between(0, 4)).containsExactly(FIRST);
        assertThat(memberships.between(1, 5)).containsExactly(SECOND);
    }

    private static Memberships found(LogSlice log, MembershipEntry inSnapshot) {
        return Memberships.of(log, new SnapshotMetadata(new EntryId(2, 5), inSnapshot));
    }

    @Test
    void knowsTheOneThatWasPurgedLastFromTheSnapshot() {
        assertThat(found(LogSlice.empty(SECOND.id()), SECOND).effective()).isEqualTo(SECOND);
    }

    @Test
    void takesNoneFromTheSnapshotThatTheLogHolds() {
        var log =
                new LogSlice(
                        EntryId.NONE,
                        List.of(new EntryId(1, 1), new EntryId(2, 5)),
                        5,
                        List.of(FIRST, SECOND));

        assertThat(found(log, SECOND).between(0, 5)).containsExactly(FIRST, SECOND);
    }

    @Test
    void knowsNoneFromBeforeAnInstalledSnapshot() {
        var memberships = new Memberships(List.of(FIRST));

        memberships.reset(SECOND);

        assertThat(memberships.between(0, 5)).containsExactly(SECOND);
    }
}
