package io.balsa.raft.core;

import static io.balsa.raft.core.ExampleGroups.FOUR;
import static io.balsa.raft.core.ExampleGroups.ids;
import static io.balsa.raft.core.ExampleGroups.voters;
import static io.balsa.raft.core.LoneMember.SELF;
import static io.balsa.raft.core.LoneMember.THREE;
import static io.balsa.raft.core.LoneMember.TIMING;
import static io.balsa.raft.core.LoneMember.TWO;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.raft.model.Ballot;
import io.balsa.raft.model.EntryId;
import io.balsa.raft.model.LogSlice;
import io.balsa.raft.model.MembershipChange;
import io.balsa.raft.model.MembershipEntry;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import java.util.List;
import java.util.function.LongFunction;
import java.util.stream.Stream;

/// How each kind of message is treated before its content is read. The member is in term 2. Member
/// 3 was removed, and member 4 is not known.
class EveryMessageTest {
    private static final EntryId FIRST = new EntryId(1, 1);

    /// When it is accepted from a member that is not known.
    enum Accepted {
        ALWAYS,
        UNLESS_IT_DISRUPTS,
        IF_IT_MAY_LEAD,
        NEVER
    }

    record Row(
            LongFunction<Message> inTerm,
            boolean advancesTerm,
            boolean isRequest,
            Accepted accepted) {
        @Override
        public String toString() {
            return inTerm.apply(2).getClass().getSimpleName();
        }
    }

    static List<Row> rows() {
        return List.of(
                new Row(
                        term -> new Message.RequestPreVote(term, FIRST),
                        false,
                        true,
                        Accepted.ALWAYS),
                new Row(
                        term -> new Message.RequestVote(term, FIRST, false),
                        false,
                        true,
                        Accepted.UNLESS_IT_DISRUPTS),
                new Row(
                        term -> new Message.RequestReadIndex(term, 1, false, true),
                        true,
                        true,
                        Accepted.UNLESS_IT_DISRUPTS),
                new Row(
                        term -> new Message.PreVote(term, true, false, FIRST),
                        false,
                        false,
                        Accepted.NEVER),
                new Row(
                        term -> new Message.Vote(term, true, false, FIRST),
                        true,
                        false,
                        Accepted.NEVER),
                new Row(term -> new Message.Removed(term, 1), false, false, Accepted.NEVER),
                ofLeader(term -> new Message.AppendEntries(term, LogSlice.empty(FIRST), 1, 1)),
                ofLeader(term -> new Message.Heartbeat(term, 1, 1)),
                ofLeader(term -> new Message.CommitNotice(term, 1)),
                ofLeader(term -> new Message.ReadIndex(term, 1, 1)),
                ofLeader(Message.TimeoutNow::new),
                ofLeader(Message.Isolate::new),
                ofLeader(Message.Readmit::new),
                ofLeader(term -> new Message.Proven(term, 1)),
                toLeader(term -> new Message.Appended(term, 1, 1)),
                toLeader(term -> new Message.Buffered(term, 1, 1)),
                toLeader(term -> new Message.Conflict(term, 1, FIRST, 1)),
                toLeader(term -> new Message.HeartbeatResponse(term, 1, 1)),
                toLeader(term -> new Message.Isolated(term, FIRST)));
    }

    private static Row ofLeader(LongFunction<Message> inTerm) {
        return new Row(inTerm, true, false, Accepted.IF_IT_MAY_LEAD);
    }

    private static Row toLeader(LongFunction<Message> inTerm) {
        return new Row(inTerm, true, false, Accepted.UNLESS_IT_DISRUPTS);
    }

    @Test
    void everyKindHasARow() {
        var kinds = Stream.of(Message.class.getDeclaredClasses()).filter(Class::isRecord);

        assertThat(rows())
                .map(Row::toString)
                .hasSameElementsAs(kinds.map(Class::getSimpleName).toList());
    }

    @ParameterizedTest
    @MethodSource("rows")
    void aHigherTermIsAdoptedOrNot(Row row) {
        assertThat(Election.advancesTerm(row.inTerm.apply(3))).isEqualTo(row.advancesTerm);
    }

    @ParameterizedTest
    @MethodSource("rows")
    void onlyARequestTellsItsSenderOfItsRemoval(Row row) {
        var state = follower(false);

        var _ = new MessageFilter(state).rejects(THREE, row.inTerm.apply(2));

        var sent = state.outbox().drain(state).stream().filter(Effect.Send.class::isInstance);
        assertThat(sent.map(send -> ((Effect.Send) send).message()))
                .isEqualTo(row.isRequest ? List.of(new Message.Removed(2, 1)) : List.of());
    }

    @ParameterizedTest
    @MethodSource("rows")
    void anUnknownSenderIsHeardOrNot(Row row) {
        var withoutLeader = row.accepted != Accepted.NEVER;

        assertThat(accepts(false, row.inTerm.apply(2))).isEqualTo(withoutLeader);
        assertThat(accepts(false, row.inTerm.apply(3))).isEqualTo(withoutLeader);
        assertThat(accepts(true, row.inTerm.apply(2)))
                .isEqualTo(withoutLeader && row.accepted != Accepted.IF_IT_MAY_LEAD);
        assertThat(accepts(true, row.inTerm.apply(3))).isEqualTo(row.accepted == Accepted.ALWAYS);
    }

    private static boolean accepts(boolean hasLeader, Message message) {
        return !new MessageFilter(follower(hasLeader)).rejects(FOUR, message);
    }

    private static CoreState follower(boolean hasLeader) {
        var removal = new MembershipChange.RemoveVoters(ids(THREE), false);
        var removed = (MembershipChange.Target) removal.appliedTo(voters(SELF, TWO, THREE));
        var entry = new MembershipEntry(FIRST, removed.membership());
        var log = new LogSlice(EntryId.NONE, List.of(FIRST), 1, List.of(entry));
        var config = new RaftConfig(SELF, TIMING, Limits.DEFAULT);
        var state =
                new CoreState(
                        config,
                        new PersistedState(new Ballot(2, null), log),
                        _ -> 10,
                        TraceCluster.random(SELF));
        state.passTime(0);
        state.commit(1);
        if (hasLeader) {
            state.become(FollowerState.of(TWO, state));
        }
        return state;
    }
}
