package io.balsa.raft.core;

import static io.balsa.raft.core.ExampleGroups.FOUR;
import static io.balsa.raft.core.ExampleGroups.ids;
import static io.balsa.raft.core.ExampleGroups.voters;
import static io.balsa.raft.core.LoneMember.SELF;
import static io.balsa.raft.core.LoneMember.THREE;
import static io.balsa.raft.core.LoneMember.TIMING;
import static io.balsa.raft.core.LoneMember.TWO;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.raft.core.Message.AppendEntries;
import io.balsa.raft.core.Message.Heartbeat;
import io.balsa.raft.model.Ballot;
import io.balsa.raft.model.EntryId;
import io.balsa.raft.model.LogSlice;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.model.MembershipChange;
import io.balsa.raft.model.MembershipEntry;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Checks which snapshots and terms a member ignores. Member 4 is not known to it.
class MessageFilterTest {
    @ParameterizedTest
    @CsvSource({"1, 0, false", "1, 1, true", "0, 1, false"})
    void aTermIsImplausibleFarBeyondItsOwn(long own, long excess, boolean isImplausible) {
        var member = new LoneMember(new Ballot(own, null));

        assertThat(member.raft().isImplausibleTerm(own + MessageFilter.TERM_LEAD_MAX + excess))
                .isEqualTo(isImplausible);
    }

    @Test
    void discardsASnapshotWithAnImplausibleTerm() {
        assertThat(restores(follower(), TWO, 2 * MessageFilter.TERM_LEAD_MAX)).isFalse();
    }

    @Test
    void takesASnapshotFromAStrangerOnlyWithoutALeader() {
        var member = follower();
        assertThat(restores(member, FOUR, 3)).isFalse();

        member.pass(TIMING.electionMinNanos());
        assertThat(restores(member, FOUR, 3)).isTrue();
    }

    @Test
    void aRemovedMemberCannotLeadALaterTerm() {
        var removal = new MembershipChange.RemoveVoters(ids(THREE), false);
        var removed = (MembershipChange.Target) removal.appliedTo(voters(SELF, TWO, THREE));
        var member = ExampleGroups.memberWith(removed.membership());
        member.receive(TWO, new AppendEntries(2, LogSlice.empty(new EntryId(2, 2)), 2, 1));
        member.pass(TIMING.electionMinNanos());

        assertThat(restores(member, THREE, 3)).isFalse();
    }

    private static LoneMember follower() {
        var member = new LoneMember(new Ballot(2, null), 1);
        member.receive(TWO, new Heartbeat(2, 0, 1));
        return member;
    }

    private static boolean restores(LoneMember member, MemberId from, long term) {
        var last = new EntryId(2, 9);
        var snapshot =
                new SnapshotMetadata(last, new MembershipEntry(last, voters(SELF, TWO, FOUR)));
        member.forget();
        member.step(new Event.SnapshotReceived(from, term, snapshot));
        var isRestored = !member.done(Effect.Restore.class).isEmpty();
        assertThat(member.done(Effect.DiscardSnapshot.class)).hasSize(isRestored ? 0 : 1);
        return isRestored;
    }
}
