package io.balsa.raft.node;

import static io.balsa.raft.node.ManualClockGroup.TIMING;

import static org.assertj.core.api.Assertions.assertThat;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.balsa.raft.RaftException;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.net.PeerMessage;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.concurrent.CompletableFuture;

/// The outcome of commands that the leader does not respond to.
class LostResponsesTest {
    private final ManualClockGroup group = new ManualClockGroup(3, 4);

    @AfterEach
    void close() {
        group.close();
    }

    @Test
    void aCommandThatTheLostLeaderNeverAppendedCanBeRetried() {
        group.lose(PeerMessage.Proposal.class::isInstance);
        var lost = propose(3, "lost");
        group.write(1, "of another caller");

        group.disconnect(1);
        assertThat(lost).isNotDone();
        passHeartbeats(22); // The lease, and a failover.

        assertThat(lost.exceptionNow()).isInstanceOf(RaftException.Superseded.class);
    }

    @Test
    void aCommandThatTheLostLeaderAppendedStaysInDoubt() {
        group.lose(PeerMessage.ProposalAccepted.class::isInstance);
        var appended = propose(3, "appended");

        group.disconnect(1);
        passHeartbeats(22);

        assertThat(appended.exceptionNow()).isInstanceOf(RaftException.OutcomeUnknown.class);
    }

    @Test
    void aCommandDoesNotWaitForAnElectionIfOnlyTheConnectionBroke() {
        group.cut(3);
        var lost = propose(3, "lost");
        group.reconnect(3);

        passHeartbeats(3);

        assertThat(lost.exceptionNow()).isInstanceOf(RaftException.OutcomeUnknown.class);
    }

    @Test
    void aCommandDoesNotWaitLongForALeaderThatCannotBeElected() {
        group.cut(3);
        var lost = propose(3, "lost");

        passHeartbeats(3 * TIMING.electionMaxNanos() / TIMING.heartbeatNanos());

        assertThat(lost.exceptionNow()).isInstanceOf(RaftException.OutcomeUnknown.class);
    }

    @Test
    void aDuplicateFromAMemberThatWasRemovedSinceIsNotRejected() {
        var sent = new ArrayList<PeerMessage>();
        group.lose(message ->
                (message instanceof PeerMessage.Proposal && !sent.add(message))
                        || message instanceof PeerMessage.ProposalAccepted);
        var written = propose(4, "once");
        group.cut(4);
        var removal = group.node(1).membership().remove(MemberId.of(4));
        passHeartbeats(2);
        assertThat(removal).isCompleted();

        group.reconnect(4);
        group.alter((_, _, message) ->
                message instanceof PeerMessage.Proposal ? sent.getFirst() : message);
        var _ = propose(4, "replaced by the duplicate");
        passHeartbeats(10 * TIMING.electionMaxNanos() / TIMING.heartbeatNanos());

        assertThat(written.exceptionNow()).isInstanceOf(RaftException.OutcomeUnknown.class);
    }

    private CompletableFuture<?> propose(int member, String word) {
        var response = group.node(member).propose(UTF_8.encode(word));
        group.run();
        return response;
    }

    private void passHeartbeats(long count) {
        for (var step = 0; step < 10 * count; step++) {
            group.pass(TIMING.heartbeatNanos() / 10);
        }
    }
}
