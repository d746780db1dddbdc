package io.balsa.raft.node;

import static io.balsa.raft.node.ManualClockGroup.TIMING;

import static org.assertj.core.api.Assertions.assertThat;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.balsa.raft.Applied;
import io.balsa.raft.Consistency;
import io.balsa.raft.RaftException;
import io.balsa.raft.RequestOptions;
import io.balsa.raft.core.Message;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.net.PeerMessage;
import io.balsa.raft.node.options.NodeLimits;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/// A request waits for a leader within its timeout.
class LeaderWaitTest {
    private static final int LEARNER = 4;
    private static final long ELECTION_NANOS = 2 * TIMING.electionMaxNanos();

    private final ManualClockGroup group = new ManualClockGroup(3, LEARNER);

    @AfterEach
    void close() {
        group.close();
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void requestsWithoutALeaderCompleteInOrderOnceThereIsOne(int member) {
        loseTheLeader();

        var first = propose(member, "a");
        var batch = group.node(member).proposeAll(List.of(UTF_8.encode("b"), UTF_8.encode("c")));
        var read = group.read(member, Consistency.LINEARIZABLE);
        group.pass(TIMING.electionMinNanos());
        var last = propose(member, "d");
        assertThat(List.of(first, batch.getFirst(), read, last)).noneMatch(it -> it.isDone());
        group.reconnect(1, 2, 3);
        group.pass(ELECTION_NANOS);

        assertThat(read).isCompleted();
        assertThat(last).isCompleted();
        assertThat(words(member)).containsExactly("a", "b", "c", "d");
    }

    @Test
    void aRequestThatTimesOutSaysThatThereWasNoLeaderAndIsNeverApplied() {
        loseTheLeader();
        var brief = RequestOptions.DEFAULT.withTimeout(Duration.ofSeconds(1));

        var command = group.node(2).propose(UTF_8.encode("late"), brief);
        var read = group.node(2).read(Consistency.LINEARIZABLE, () -> true, brief);
        var waiting = propose(2, "waiting");
        group.pass(Duration.ofMillis(999).toNanos());
        assertThat(List.of(command, read)).noneMatch(it -> it.isDone());
        group.pass(Duration.ofMillis(1).toNanos());

        assertThat(command.exceptionNow()).isInstanceOf(RaftException.NoLeader.class);
        assertThat(read.exceptionNow()).isInstanceOf(RaftException.NoLeader.class);
        group.reconnect(1, 2, 3);
        group.pass(ELECTION_NANOS);
        assertThat(waiting).isCompleted();
        assertThat(words(2)).containsExactly("waiting");
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, LEARNER})
    void aCommandDuringALeadershipTransferGoesToTheNextLeader(int member) {
        beginATransferThatStalls();

        var command = propose(member, "a");
        assertThat(command).isNotDone();
        group.lose(_ -> false);
        group.pass(TIMING.electionMinNanos() / 2);

        assertThat(group.leaderOtherThan(1)).isEqualTo(2);

        assertThat(command).isCompleted();
        assertThat(words(member)).containsExactly("a");
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, LEARNER})
    void aCommandDuringATransferThatTimesOutGoesToTheSameLeader(int member) {
        beginATransferThatStalls();

        var command = propose(member, "a");
        group.pass(ELECTION_NANOS);

        assertThat(group.leaderOtherThan(1)).isZero();
        assertThat(command).isCompleted();
        assertThat(words(member)).containsExactly("a");
    }

    @Test
    void aCommandThatTheFormerLeaderRejectsOnlyAfterTheTransferGoesToTheNextLeader() {
        var rejections = new ArrayList<PeerMessage>();
        beginATransferThatStalls();
        group.lose(message ->
                message instanceof PeerMessage.ProposalRejected && rejections.add(message));
        var command = propose(3, "a");
        group.pass(TIMING.electionMinNanos() / 2);
        assertThat(group.node(3).state().leader()).isEqualTo(MemberId.of(2));

        group.lose(_ -> false);
        group.send(1, 3, rejections.getFirst());

        assertThat(command).isCompleted();
        assertThat(words(3)).containsExactly("a");
    }

    /// The leader rejects the first of two commands in flight, and accepts the second.
    @Test
    void aCommandFailsRatherThanBeAppliedAfterALaterOne() {
        var rejected = new ArrayList<Long>();
        group.alter((_, _, message) -> {
            if (message instanceof PeerMessage.Proposal proposal && rejected.isEmpty()) {
                rejected.add(proposal.proposal());
                return new PeerMessage.Proposal(
                        proposal.proposal(), proposal.term() + 1, proposal.commands());
            }
            return message;
        });

        var first = group.node(2).proposeAll(List.of(UTF_8.encode("a"))).getFirst();
        var second = propose(2, "b");
        group.pass(ELECTION_NANOS);

        assertThat(first.exceptionNow()).isInstanceOf(RaftException.NoLeader.class);
        assertThat(second).isCompleted();
        assertThat(words(2)).containsExactly("b");
    }

    @Test
    void aCancelledCommandIsNotProposedAgain() {
        loseTheLeader();

        propose(2, "a").cancel(false);
        group.reconnect(1, 2, 3);
        group.pass(ELECTION_NANOS);

        assertThat(words(2)).isEmpty();
    }

    @Test
    void theBytesThatWaitAreLimitedAndFreedByTimeouts() {
        loseTheLeader();
        var limits = NodeLimits.DEFAULT;
        var command = ByteBuffer.allocate(limits.commandBytesMax());
        var options = RequestOptions.DEFAULT.uncopied();
        for (var round = 0; round < 2; round++) {
            for (var i = 0; i < limits.inboxRequestBytesMax() / command.capacity(); i++) {
                var waiting = group.node(2).propose(command, options);
                group.run();
                assertThat(waiting).isNotDone();
            }

            var excess = group.node(2).propose(command, options);
            group.run();

            assertThat(excess.exceptionNow()).isInstanceOf(RaftException.Overloaded.class);
            group.pass(limits.requestTimeoutNanos() + TIMING.heartbeatNanos());
        }
    }

    @Test
    void aCommandThatWaitsWhileItsMemberStopsWasNotApplied() {
        loseTheLeader();
        var command = propose(2, "a");

        group.node(2).close();
        group.run();

        assertThat(command.exceptionNow())
                .isInstanceOfSatisfying(
                        RaftException.Stopped.class,
                        stopped -> assertThat(stopped.mayHaveBeenApplied()).isFalse());
    }

    private void loseTheLeader() {
        group.cut(1, 2, 3);
        group.pass(ELECTION_NANOS);
    }

    private void beginATransferThatStalls() {
        group.lose(message -> message instanceof PeerMessage.Protocol(Message.TimeoutNow _, _));
        var _ = group.node(1).membership().transferLeadership(MemberId.of(2));
        group.run();
    }

    private CompletableFuture<Applied<Integer>> propose(int member, String word) {
        var response = group.node(member).propose(UTF_8.encode(word));
        group.run();
        return response;
    }

    private List<String> words(int member) {
        return group.read(member, Consistency.LINEARIZABLE).resultNow();
    }
}
