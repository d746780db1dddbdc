package io.balsa.raft.core;

import static io.balsa.raft.core.LoneMember.THREE;
import static io.balsa.raft.core.LoneMember.TIMING;
import static io.balsa.raft.core.LoneMember.TWO;
import static io.balsa.raft.core.LoneMember.slice;

import static org.assertj.core.api.Assertions.assertThat;

import static java.util.Objects.requireNonNull;

import io.balsa.raft.core.Message.AppendEntries;
import io.balsa.raft.core.Message.Appended;
import io.balsa.raft.core.Message.Conflict;
import io.balsa.raft.core.Message.HeartbeatResponse;
import io.balsa.raft.model.DiskState;
import io.balsa.raft.model.EntryId;
import io.balsa.raft.model.FollowerProgress;
import io.balsa.raft.model.FollowerProgress.Phase;
import io.balsa.raft.model.MemberId;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Checks what a leader sends to a follower next, depending on its responses.
class ProgressTest {
    private static FollowerProgress two(LoneMember leader) {
        return progress(leader, TWO);
    }

    private static FollowerProgress progress(LoneMember leader, MemberId follower) {
        return requireNonNull(leader.raft().followers().get(follower));
    }

    @ParameterizedTest
    @CsvSource({
        "true, true, REPLICATING, WRITABLE, true",
        "false, true, REPLICATING, WRITABLE, false",
        "true, false, REPLICATING, WRITABLE, false",
        "true, true, PROBING, WRITABLE, false",
        "true, true, REPLICATING, STALLED, false"
    })
    void aFollowerCanLeadOnlyIfNothingIsWrongWithIt(
            boolean counts, boolean applies, Phase phase, DiskState disk, boolean canLead) {
        var progress = new FollowerProgress(2, phase, 0, 0, 5, counts, disk, applies, 1);

        assertThat(progress.canLead()).isEqualTo(canLead);
    }

    @Test
    void startsAfterTheMatchIndexInAHeartbeatResponse() {
        var leader = LoneMember.leading(2, 1, 1, 1);
        leader.forget();

        leader.receive(TWO, new HeartbeatResponse(2, 1, leader.now()));

        assertThat(leader.sent(TWO, AppendEntries.class).entries())
                .isEqualTo(slice(new EntryId(1, 1), 1, 1, 2));
    }

    @Test
    void resumesPipeliningOnceAReturningFollowerMatches() {
        var leader = ExampleGroups.leader();
        leader.step(new Event.Unreachable(TWO));
        assertThat(two(leader).phase()).isEqualTo(Phase.PROBING);

        leader.receive(TWO, new HeartbeatResponse(2, 2, leader.now()));
        leader.receive(TWO, new Appended(2, 2, leader.now()));

        assertThat(two(leader).phase()).isEqualTo(Phase.REPLICATING);
    }

    @Test
    void sendsNothingAgainThatALaterResponseOfTheSameBatchCovers() {
        var leader = ExampleGroups.leader();
        leader.propose(3);
        leader.step(new Event.Unreachable(TWO));
        leader.forget();

        var late = new Event.Received(TWO, new Appended(2, 3, leader.now()));
        leader.raft().step(leader.now(), late);
        leader.receive(TWO, new Appended(2, 5, leader.now()));

        assertThat(leader.sentTo(TWO)).noneMatch(AppendEntries.class::isInstance);
    }

    /// Whatever the follower claims to have, the same probe would get the same response.
    @Test
    void goesBackByOneEntryAtLeast() {
        var leader = LoneMember.leading(4, 1, 2, 3);
        leader.forget();

        leader.receive(TWO, new Conflict(4, 3, new EntryId(3, 3), leader.now()));

        assertThat(leader.sent(TWO, AppendEntries.class).entries().previous())
                .isEqualTo(new EntryId(2, 2));
    }

    @Test
    void goesBackOnceForAConflictThatArrivesTwice() {
        var leader = LoneMember.leading(4, 1, 2, 3);
        var denial = new Conflict(4, 3, new EntryId(1, 1), leader.now());
        leader.receive(TWO, denial);
        leader.forget();

        leader.receive(TWO, denial);

        assertThat(leader.sentTo(TWO)).isEmpty();
    }

    @Test
    void countsAFollowerFromItsFirstResponseUntilItMayHaveForgottenSomething() {
        var leader = LoneMember.leading(2, 1);
        assertThat(two(leader).counts()).isFalse();

        leader.receive(TWO, new Appended(2, 2, leader.now()));
        assertThat(two(leader).counts()).isTrue();

        leader.receive(TWO, new HeartbeatResponse(2, 0, leader.now() + 50, 77));
        assertThat(two(leader).counts()).isFalse();
    }

    @Test
    void forgetsAllThatAnIsolatedFollowerHasSaid() {
        var leader = ExampleGroups.leader();
        leader.receive(TWO, new HeartbeatResponse(2, 2, leader.now()));

        leader.receive(TWO, new Message.Isolated(2, EntryId.NONE));

        assertThat(two(leader))
                .isEqualTo(
                        new FollowerProgress(
                                0,
                                Phase.ISOLATED,
                                0,
                                0,
                                Message.NO_STAMP,
                                false,
                                DiskState.WRITABLE,
                                true,
                                100));
    }

    /// It returns with the same number, and without the entries that it had.
    @Test
    void doesNotProveAReadmittedFollowerByWhatItHeldBefore() {
        var follower = new Progress(3, 0);
        follower.onStamp(10);
        follower.onResponse(new Appended(2, 2, 10, 77), 2, 0);
        assertThat(follower.unproven().hasCaughtUp()).isTrue();

        follower.isolate();
        follower.readmit(3);
        follower.onResponse(new Appended(2, 0, 11, 77), 2, 0);

        assertThat(follower.isUnproven()).isTrue();
        assertThat(follower.unproven().hasCaughtUp()).isFalse();
    }

    /// Commits both entries with member 2, and then purges them because a snapshot covers them.
    private static void purgeAll(LoneMember leader) {
        leader.receive(TWO, new Appended(2, 2, leader.now()));
        var snapshot = new SnapshotMetadata(new EntryId(2, 2), leader.raft().committedMembership());
        leader.step(new Event.SnapshotSaved(snapshot));
        leader.step(new Event.PurgeRequested(2));
    }

    @Test
    void sendsASnapshotAlsoWhereOnlyTheLastPurgedEntryIsMissing() {
        var leader = LoneMember.leading(2, 1);
        leader.receive(THREE, new Appended(2, 1, leader.now()));
        purgeAll(leader);
        leader.step(new Event.Unreachable(THREE));
        assertThat(leader.done(Effect.SendSnapshot.class)).isEmpty();

        leader.receive(THREE, new HeartbeatResponse(2, 1, leader.now()));

        assertThat(leader.done(Effect.SendSnapshot.class))
                .containsExactly(new Effect.SendSnapshot(THREE, 2));
    }

    /// A leader whose log begins after entry 2, which member 3 does not have.
    private static LoneMember leaderThatSendsASnapshotToThree() {
        var leader = LoneMember.leading(2, 1);
        purgeAll(leader);
        leader.receive(THREE, new Conflict(2, 1, EntryId.NONE, leader.now()));
        assertThat(leader.done(Effect.SendSnapshot.class)).hasSize(1);
        leader.forget();
        return leader;
    }

    @Test
    void continuesWithASnapshotWhenALateConflictArrives() {
        var leader = leaderThatSendsASnapshotToThree();

        leader.receive(THREE, new Conflict(2, 1, EntryId.NONE, leader.now()));

        assertThat(progress(leader, THREE).phase()).isEqualTo(Phase.SNAPSHOT);
        assertThat(leader.done(Effect.SendSnapshot.class)).isEmpty();
    }

    /// Earlier failures do not matter once a snapshot has arrived.
    @Test
    void resetsItsBackoffOnceASnapshotHasArrived() {
        var follower = new Progress(1, 0);
        follower.onStuck();
        follower.onStuck();
        follower.awaitSnapshot();
        follower.onMatched(5, 10);
        follower.onCaughtUpWithPurged();

        follower.onSent(6, 10, 20);

        assertThat(follower.isStuck(119, 100)).isFalse();
        assertThat(follower.isStuck(120, 100)).isTrue();
    }

    @Test
    void pausesAfterASnapshotThatDidNotGetThrough() {
        var leader = leaderThatSendsASnapshotToThree();
        leader.pass(TIMING.electionMinNanos() - 100);
        leader.receive(TWO, new HeartbeatResponse(2, 2, leader.now()));

        leader.step(new Event.SnapshotFailed(THREE));
        leader.receive(THREE, new HeartbeatResponse(2, 0, leader.now()));
        assertThat(leader.done(Effect.SendSnapshot.class)).isEmpty();

        leader.pass(TIMING.electionMinNanos() / 2);
        leader.receive(THREE, new HeartbeatResponse(2, 0, leader.now()));
        assertThat(leader.done(Effect.SendSnapshot.class)).hasSize(1);
    }
}
