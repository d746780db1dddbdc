package io.balsa.raft.core;

import static io.balsa.raft.core.LoneMember.THREE;
import static io.balsa.raft.core.LoneMember.TIMING;
import static io.balsa.raft.core.LoneMember.TWO;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.raft.core.Effect.ReadAt;
import io.balsa.raft.core.Effect.RejectRead;
import io.balsa.raft.core.Message.Heartbeat;
import io.balsa.raft.core.Message.ReadIndex;
import io.balsa.raft.core.Message.Removed;
import io.balsa.raft.core.Message.RequestReadIndex;
import io.balsa.raft.model.Ballot;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// Checks that each read that a follower forwards to its leader, member 2, completes exactly once.
class FollowerReadsTest {
    private static final Rejection NO_LEADER = new Rejection.NotLeader(null);

    private final LoneMember follower = new LoneMember(new Ballot(2, null), 1);

    @BeforeEach
    void hearTheLeader() {
        follower.receive(TWO, new Heartbeat(2, 0, 3));
        follower.forget();
    }

    private long requestRead(long read, boolean lease) {
        follower.step(new Event.ReadRequested(read, lease));
        return follower.sent(TWO, RequestReadIndex.class).read();
    }

    private void collect(long read) {
        follower.raft().step(follower.now(), new Event.ReadRequested(read, false));
    }

    @Test
    void completeWithAllEarlierReadsAndNoLaterOnes() {
        requestRead(5, false);
        var second = requestRead(6, false);
        var third = requestRead(7, false);
        assertThat(third).isEqualTo(second + 1);

        follower.receive(TWO, new ReadIndex(2, second, 9));

        assertThat(follower.done(ReadAt.class)).containsExactly(new ReadAt(5, 9), new ReadAt(6, 9));
    }

    @Test
    void completeEvenWhereALeaseWouldSuffice() {
        requestRead(5, true);
        var requestId = requestRead(6, false);

        follower.receive(TWO, new ReadIndex(2, requestId, 9));

        assertThat(follower.done(ReadAt.class))
                .containsExactlyInAnyOrder(new ReadAt(5, 9), new ReadAt(6, 9));
    }

    /// The leader may have permanently lost the follower, and with it the writes that the reads had
    /// to see.
    @Test
    void areNotServedByALeaseWhenAQuorumIsRequired() {
        requestRead(5, false);
        var requestId = requestRead(6, true);

        follower.receive(TWO, new ReadIndex(2, requestId, 9));

        assertThat(follower.done(ReadAt.class)).containsExactly(new ReadAt(6, 9));
    }

    @Test
    void areRejectedOnALeaderChangeWhetherSentOrNot() {
        requestRead(5, false);
        collect(6);

        follower.receive(THREE, new Heartbeat(3, 0, 1));

        assertThat(follower.done(RejectRead.class))
                .containsExactlyInAnyOrder(
                        new RejectRead(5, NO_LEADER), new RejectRead(6, NO_LEADER));
    }

    @Test
    void areRejectedOnceWhenTheMemberHearsThatItWasRemoved() {
        var requestId = requestRead(5, false);
        collect(6);

        follower.receive(TWO, new Removed(2, 4));
        follower.receive(TWO, new ReadIndex(2, requestId, 9));
        follower.pass(TIMING.heartbeatNanos());
        follower.receive(THREE, new Heartbeat(3, 0, 1));

        assertThat(follower.done(RejectRead.class))
                .containsExactlyInAnyOrder(
                        new RejectRead(5, NO_LEADER), new RejectRead(6, NO_LEADER));
        assertThat(follower.done(ReadAt.class)).isEmpty();
        assertThat(follower.sentTo(TWO)).isEmpty();
    }
}
