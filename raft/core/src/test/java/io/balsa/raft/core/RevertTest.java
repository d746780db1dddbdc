package io.balsa.raft.core;

import static io.balsa.raft.core.LoneMember.THREE;
import static io.balsa.raft.core.LoneMember.TIMING;
import static io.balsa.raft.core.LoneMember.TWO;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.raft.core.Message.AppendEntries;
import io.balsa.raft.core.Message.Appended;
import io.balsa.raft.core.Message.Conflict;
import io.balsa.raft.core.Message.Heartbeat;
import io.balsa.raft.core.Message.HeartbeatResponse;
import io.balsa.raft.core.Message.Isolate;
import io.balsa.raft.core.Message.Isolated;
import io.balsa.raft.core.Message.Readmit;
import io.balsa.raft.model.Ballot;
import io.balsa.raft.model.ChangeRejection;
import io.balsa.raft.model.EntryId;
import io.balsa.raft.model.MemberId;

import org.junit.jupiter.api.Test;

/// Checks that a member that lost acknowledged entries is only isolated when that is proven, and
/// then counts for nothing until an operator readmits it.
class RevertTest {
    /// A leader of term 2 whose followers have its log of two entries.
    private static LoneMember leader() {
        var leader = LoneMember.leading(2, 1);
        leader.receive(TWO, new Appended(2, 2, leader.now()));
        leader.receive(THREE, new Appended(2, 2, leader.now()));
        leader.forget();
        return leader;
    }

    /// The probe that member 2 gets when it seems not to know the last common entry.
    private static AppendEntries probeOfTwo(LoneMember leader) {
        leader.receive(TWO, new HeartbeatResponse(2, 0, leader.now()));
        return leader.sent(TWO, AppendEntries.class);
    }

    private static void isolateTwo(LoneMember leader) {
        leader.receive(TWO, new Conflict(2, 2, EntryId.NONE, probeOfTwo(leader).stamp()));
        assertThat(leader.done(Effect.ReportRevert.class)).hasSize(1);
        leader.forget();
    }

    @Test
    void reportsAMemberThatDeniesWhatItHadAcknowledged() {
        var leader = leader();
        var probe = probeOfTwo(leader);

        leader.receive(TWO, new Conflict(2, 2, new EntryId(1, 1), probe.stamp()));

        assertThat(leader.done(Effect.ReportRevert.class))
                .containsExactly(new Effect.ReportRevert(TWO, 2, new EntryId(1, 1)));
        assertThat(leader.sentTo(TWO)).containsExactly(new Isolate(2));
    }

    /// The conflict may have been sent before the acknowledgement and have arrived after it.
    @Test
    void ignoresAConflictOfWhatWasSentBeforeTheAcknowledgementCame() {
        var leader = LoneMember.leading(2, 1);
        var probe = leader.sent(TWO, AppendEntries.class);
        leader.receive(TWO, new Appended(2, 2, probe.stamp()));

        leader.receive(TWO, new Conflict(2, 1, EntryId.NONE, probe.stamp()));
        leader.receive(TWO, new Conflict(2, 2, EntryId.NONE, probe.stamp()));

        assertThat(leader.done(Effect.ReportRevert.class)).isEmpty();
        assertThat(leader.raft().matched()).containsEntry(TWO, 2L);
    }

    @Test
    void reportsItAlsoWhenTheOldAcknowledgementArrivesOnceMore() {
        var leader = leader();
        leader.propose(1);
        var entries = leader.sent(TWO, AppendEntries.class);

        leader.receive(TWO, new Appended(2, 2, Message.NO_STAMP));
        leader.receive(TWO, new Conflict(2, 2, EntryId.NONE, entries.stamp()));

        assertThat(leader.done(Effect.ReportRevert.class)).hasSize(1);
    }

    @Test
    void ignoresAConflictOfWhatWasSentLastBeforeTheAcknowledgementCame() {
        var leader = leader();
        var probe = probeOfTwo(leader);
        leader.receive(TWO, new Appended(2, 2, probe.stamp()));

        leader.receive(TWO, new Conflict(2, 2, EntryId.NONE, probe.stamp()));

        assertThat(leader.done(Effect.ReportRevert.class)).isEmpty();
    }

    /// Entries that all members have need not be kept for them, until a member loses its own.
    @Test
    void knowsWhatAllHoldUntilOneOfThemLosesIt() {
        assertThat(new LoneMember(new Ballot(2, null), 1).raft().matchedByAll())
                .isEqualTo(Long.MAX_VALUE);
        var leader = LoneMember.leading(2, 1);
        leader.receive(TWO, new Appended(2, 2, leader.now()));
        assertThat(leader.raft().matchedByAll()).isZero();
        leader.receive(THREE, new Appended(2, 2, leader.now()));
        assertThat(leader.raft().matchedByAll()).isEqualTo(2);
        leader.forget();

        isolateTwo(leader);

        assertThat(leader.raft().matchedByAll()).isZero();
    }

    @Test
    void sendsAnIsolatedMemberOnlyTheIsolationNotice() {
        var leader = leader();
        isolateTwo(leader);

        leader.propose(1);
        leader.pass(TIMING.heartbeatNanos());

        assertThat(leader.sentTo(TWO)).containsOnly(new Isolate(2));
    }

    @Test
    void commitsNothingWithAnIsolatedMember() {
        var leader = leader();
        isolateTwo(leader);

        leader.propose(1);
        leader.receive(TWO, new Appended(2, 3, leader.now()));
        leader.receive(TWO, new HeartbeatResponse(2, 3, leader.now()));
        assertThat(leader.raft().commitIndex()).isEqualTo(2);

        leader.receive(THREE, new Appended(2, 3, leader.now()));
        assertThat(leader.raft().commitIndex()).isEqualTo(3);
    }

    @Test
    void doesNotCountAnIsolatedMemberTowardsAQuorum() {
        var leader = leader();
        isolateTwo(leader);

        leader.step(new Event.ReadRequested(1, false));
        var round = leader.sent(THREE, Heartbeat.class);
        leader.receive(TWO, new HeartbeatResponse(2, 0, round.stamp()));
        assertThat(leader.done(Effect.ReadAt.class)).isEmpty();
    }

    /// What it acknowledged before it lost its disk does not tell what it has now.
    @Test
    void ignoresWhatAReadmittedMemberHadAcknowledgedBefore() {
        var leader = leader();
        leader.propose(1);
        var entries = leader.sent(TWO, AppendEntries.class);
        leader.receive(TWO, new Conflict(2, 2, EntryId.NONE, entries.stamp()));
        leader.step(new Event.RevertAllowed(9, TWO, true));
        assertThat(leader.sentTo(TWO)).contains(new Readmit(2));

        leader.receive(TWO, new Appended(2, 3, entries.stamp()));
        leader.receive(TWO, new Appended(2, 3, Message.NO_STAMP));
        assertThat(leader.raft().commitIndex()).isEqualTo(2);
        assertThat(leader.raft().matched()).containsEntry(TWO, 0L);

        leader.pass(TIMING.heartbeatNanos());
        var later = leader.sent(TWO, Heartbeat.class);
        leader.receive(TWO, new HeartbeatResponse(2, 3, later.stamp()));
        assertThat(leader.raft().commitIndex()).isEqualTo(3);
    }

    @Test
    void ignoresAlsoALateResponseToWhatWasSentLastBeforeTheReadmission() {
        var leader = leader();
        var probe = probeOfTwo(leader);
        leader.receive(TWO, new Conflict(2, 2, EntryId.NONE, probe.stamp()));
        leader.step(new Event.RevertAllowed(9, TWO, true));

        leader.receive(TWO, new HeartbeatResponse(2, 2, probe.stamp()));

        assertThat(leader.raft().matched()).containsEntry(TWO, 0L);
    }

    @Test
    void repeatsTheReadmissionUntilTheMemberKnows() {
        var leader = leader();
        isolateTwo(leader);
        leader.step(new Event.RevertAllowed(9, TWO, true));
        leader.forget();

        leader.receive(TWO, new Isolated(2, EntryId.NONE));

        assertThat(leader.sentTo(TWO)).containsExactly(new Readmit(2));
        assertThat(leader.done(Effect.ReportRevert.class)).isEmpty();
    }

    @Test
    void isolatesAMemberThatAnEarlierLeaderHadIsolated() {
        var leader = leader();

        leader.receive(THREE, new Isolated(2, new EntryId(1, 1)));

        assertThat(leader.done(Effect.ReportRevert.class))
                .containsExactly(new Effect.ReportRevert(THREE, 2, new EntryId(1, 1)));
    }

    @Test
    void letsAMemberBackThatAnEarlierLeaderHadIsolatedWhenThatIsAllowed() {
        var leader = leader();
        leader.step(new Event.RevertAllowed(9, THREE, true));

        leader.receive(THREE, new Isolated(2, new EntryId(1, 1)));

        assertThat(leader.sentTo(THREE)).contains(new Readmit(2));
        assertThat(leader.done(Effect.ReportRevert.class)).isEmpty();
    }

    @Test
    void letsAMemberBackOnceForEachPermission() {
        var leader = leader();
        isolateTwo(leader);
        leader.step(new Event.RevertAllowed(9, TWO, true));
        leader.pass(TIMING.heartbeatNanos());
        leader.receive(TWO, new Appended(2, 2, leader.now()));

        isolateTwo(leader);
    }

    @Test
    void ignoresAnIsolationReportFromANonMember() {
        var leader = leader();

        leader.receive(MemberId.of(9), new Isolated(2, EntryId.NONE));

        assertThat(leader.done(Effect.ReportRevert.class)).isEmpty();
    }

    @Test
    void revokesAnUnusedPermission() {
        var leader = leader();
        leader.step(new Event.RevertAllowed(9, TWO, true));
        leader.step(new Event.RevertAllowed(9, TWO, false));

        isolateTwo(leader);
    }

    @Test
    void rejectsAMeaninglessPermission() {
        var leader = leader();
        leader.step(new Event.RevertAllowed(5, MemberId.of(9), true));
        var follower = new LoneMember(new Ballot(2, null), 1);
        follower.receive(TWO, new Isolate(2));
        follower.step(new Event.RevertAllowed(6, THREE, true));
        follower.step(new Event.RevertAllowed(7, LoneMember.SELF, true));

        assertThat(leader.done(Effect.RejectChange.class))
                .containsExactly(
                        new Effect.RejectChange(
                                5, new ChangeRejection.UnknownMember(MemberId.of(9))));
        assertThat(follower.done(Effect.RejectChange.class))
                .containsExactly(
                        new Effect.RejectChange(6, new ChangeRejection.NotLeader(null)),
                        new Effect.RejectChange(7, new ChangeRejection.NotLeader(null)));
    }
}
