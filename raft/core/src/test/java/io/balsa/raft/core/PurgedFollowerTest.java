package io.balsa.raft.core;

import static io.balsa.raft.core.ExampleGroups.change;
import static io.balsa.raft.core.ExampleGroups.elect;
import static io.balsa.raft.core.ExampleGroups.ids;
import static io.balsa.raft.core.ExampleGroups.memberOf;
import static io.balsa.raft.core.ExampleGroups.respond;
import static io.balsa.raft.core.ExampleGroups.voters;
import static io.balsa.raft.core.LoneMember.SELF;
import static io.balsa.raft.core.LoneMember.THREE;
import static io.balsa.raft.core.LoneMember.TIMING;
import static io.balsa.raft.core.LoneMember.TWO;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.raft.core.Message.Appended;
import io.balsa.raft.core.Message.HeartbeatResponse;
import io.balsa.raft.model.DiskState;
import io.balsa.raft.model.EntryId;
import io.balsa.raft.model.MembershipChange;
import io.balsa.raft.model.MembershipEntry;

import org.junit.jupiter.api.Test;

/// Checks what a leader does for member 3, which needs entries that were purged.
class PurgedFollowerTest {
    private final LoneMember leader =
            memberOf(
                    new ProtocolOptions(
                            100, ProtocolOptions.NO_LEASE, new ProtocolOptions.Retention(0, 0), 0),
                    SELF,
                    TWO,
                    THREE);

    PurgedFollowerTest() {
        elect(leader, 2);
        respond(leader, TWO, 2);
        respond(leader, THREE, 2);
    }

    @Test
    void getsASnapshotEvenIfEntriesAreInFlight() {
        for (var i = 0; i <= Limits.DEFAULT.inFlightMessagesMax(); i++) {
            commit();
        }

        purge(leader.raft().lastEntry().index());

        assertThat(leader.done(Effect.SendSnapshot.class))
                .containsExactly(new Effect.SendSnapshot(THREE, 2));
    }

    @Test
    void getsNoSnapshotAndDelaysNoPurgeWhileItsDiskIsFull() {
        leader.step(new Event.Unreachable(THREE));
        commit();
        purge(3);
        leader.receive(THREE, new Appended(2, 2, leader.now()));
        leader.receive(THREE, new HeartbeatResponse(2, 2, leader.now(), 0, DiskState.FULL));
        leader.forget();

        commit();
        purge(4);
        for (var i = 0; i < 50; i++) {
            leader.pass(TIMING.heartbeatNanos());
            respond(leader, TWO, 4);
            leader.receive(THREE, new HeartbeatResponse(2, 2, leader.now(), 0, DiskState.FULL));
        }

        assertThat(leader.done(Effect.Purge.class))
                .containsExactly(new Effect.Purge(new EntryId(2, 4)));
        assertThat(leader.done(Effect.SendSnapshot.class)).isEmpty();
    }

    /// The transfer may have ended. Only the failure of another one lets the leader purge again.
    @Test
    void isOfferedTheSnapshotAgainIfItDiesBeforeItHasInstalledIt() {
        leader.step(new Event.Unreachable(THREE));
        commit();
        purge(3);
        leader.receive(THREE, new Appended(2, 2, leader.now()));
        leader.forget();

        leader.step(new Event.Unreachable(THREE));

        assertThat(leader.done(Effect.SendSnapshot.class))
                .containsExactly(new Effect.SendSnapshot(THREE, 2));
    }

    @Test
    void getsNothingOnceItIsRemoved() {
        leader.step(new Event.Unreachable(THREE));
        change(leader, new MembershipChange.RemoveVoters(ids(THREE), false));
        respond(leader, TWO, 3);
        respond(leader, TWO, 4);
        purge(3);
        leader.forget();

        leader.receive(THREE, new Appended(2, 2, leader.now()));

        assertThat(leader.sentTo(THREE)).noneMatch(Message.AppendEntries.class::isInstance);
        assertThat(leader.done(Effect.SendSnapshot.class)).isEmpty();
    }

    private void commit() {
        leader.propose(1);
        respond(leader, TWO, leader.raft().lastEntry().index());
    }

    private void purge(long index) {
        var membership = new MembershipEntry(new EntryId(1, 1), voters(SELF, TWO, THREE));
        leader.step(
                new Event.SnapshotSaved(new SnapshotMetadata(new EntryId(2, index), membership)));
    }
}
