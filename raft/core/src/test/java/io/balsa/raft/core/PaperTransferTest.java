package io.balsa.raft.core;

import static io.balsa.raft.core.LoneMember.SELF;
import static io.balsa.raft.core.LoneMember.THREE;
import static io.balsa.raft.core.LoneMember.TIMING;
import static io.balsa.raft.core.LoneMember.TWO;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.raft.core.Message.Appended;
import io.balsa.raft.core.Message.Heartbeat;
import io.balsa.raft.core.Message.HeartbeatResponse;
import io.balsa.raft.core.Message.RequestPreVote;
import io.balsa.raft.core.Message.RequestVote;
import io.balsa.raft.core.Message.TimeoutNow;
import io.balsa.raft.core.Message.Vote;
import io.balsa.raft.model.Ballot;
import io.balsa.raft.model.ChangeRejection;
import io.balsa.raft.model.EntryId;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.model.Role;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;

/// Checks leadership transfers. One test for each sentence of §3.10 of the Raft thesis.
class PaperTransferTest {
    private static final EntryId FIRST = new EntryId(1, 1);

    /// A leader of term 2 with three entries. The last one is on no other member.
    private static LoneMember leader() {
        var leader = LoneMember.leading(2, 1);
        leader.receive(TWO, new Appended(2, 2, leader.now()));
        leader.receive(THREE, new Appended(2, 2, leader.now()));
        leader.propose(1);
        leader.forget();
        return leader;
    }

    private static void transfer(LoneMember leader, @Nullable MemberId to) {
        leader.step(new Event.TransferRequested(6, to));
    }

    private static boolean isTold(LoneMember leader, MemberId member) {
        return leader.sentTo(member).stream().anyMatch(TimeoutNow.class::isInstance);
    }

    @Nested
    class TheLeader {
        @Test
        void thesis310_stopsAcceptingProposals() {
            var leader = leader();

            transfer(leader, TWO);
            leader.propose(1);

            assertThat(leader.done(Effect.Reject.class))
                    .containsExactly(new Effect.Reject(7, new Rejection.Transferring(TWO)));
        }

        @Test
        void thesis310_catchesTheTargetUpBeforeSendingTimeoutNow() {
            var leader = leader();

            transfer(leader, TWO);
            assertThat(isTold(leader, TWO)).isFalse();
            leader.receive(THREE, new Appended(2, 3, leader.now()));
            assertThat(isTold(leader, TWO)).isFalse();

            leader.receive(TWO, new Appended(2, 3, leader.now()));
            assertThat(isTold(leader, TWO)).isTrue();
        }

        @Test
        void resendsTimeoutNow() {
            var leader = leader();
            leader.step(new Event.SwitchesSet(new Switches(true, false)));
            transfer(leader, TWO);
            leader.receive(TWO, new Appended(2, 3, leader.now()));
            assertThat(isTold(leader, TWO)).isTrue();
            assertThat(leader.raft().deadline()).isEqualTo(leader.now() + TIMING.heartbeatNanos());

            leader.pass(TIMING.heartbeatNanos() / 2);
            assertThat(isTold(leader, TWO)).isFalse();
            leader.pass(TIMING.heartbeatNanos() / 2);
            assertThat(isTold(leader, TWO)).isTrue();
        }

        @Test
        void thesis310_resumesWhenTheTransferDoesNotCompleteInAnElectionTimeout() {
            var leader = leader();
            transfer(leader, TWO);

            for (var i = 0; i < 10; i++) {
                leader.pass(TIMING.electionMinNanos() / 10);
                leader.receive(THREE, new HeartbeatResponse(2, 2, leader.now()));
            }
            leader.propose(1);

            assertThat(leader.done(Effect.RejectTransfer.class))
                    .containsExactly(
                            new Effect.RejectTransfer(
                                    6, new ChangeRejection.TransferTimedOut(TWO)));
            assertThat(leader.done(Effect.Accept.class)).hasSize(1);
            leader.receive(TWO, new Appended(2, 4, leader.now()));
            assertThat(isTold(leader, TWO)).isFalse();
        }

        /// The last target may have received the request just before the transfer was aborted.
        @Test
        void sendsTimeoutNowImmediatelyAfterAnAbortedTransfer() {
            var leader = leader();
            leader.receive(TWO, new Appended(2, 3, leader.now()));
            leader.receive(THREE, new Appended(2, 3, leader.now()));
            transfer(leader, TWO);
            leader.pass(TIMING.electionMinNanos() - 1);
            leader.receive(THREE, new HeartbeatResponse(2, 3, leader.now()));
            leader.pass(1);
            assertThat(leader.done(Effect.RejectTransfer.class)).hasSize(1);

            transfer(leader, THREE);

            assertThat(isTold(leader, THREE)).isTrue();
        }

        /// Otherwise writes would stop during the catch-up without need.
        @Test
        void acceptsProposalsUntilTheTargetHasNearlyCaughtUp() {
            var leader = leader();
            leader.pass(TIMING.electionMinNanos() / 2);
            leader.receive(THREE, new HeartbeatResponse(2, 3, leader.now()));
            leader.pass(TIMING.electionMinNanos() / 2);

            transfer(leader, TWO);
            leader.propose(1);
            assertThat(leader.done(Effect.Accept.class)).hasSize(1);

            leader.receive(TWO, new Appended(2, 3, leader.now()));
            leader.propose(1);
            assertThat(leader.done(Effect.Reject.class))
                    .containsExactly(new Effect.Reject(7, new Rejection.Transferring(TWO)));
        }

        @Test
        void reportsATargetThatNeverCaughtUpAsTooFarBehind() {
            var leader = leader();
            leader.pass(TIMING.electionMinNanos() / 2);
            leader.receive(THREE, new HeartbeatResponse(2, 3, leader.now()));
            leader.pass(TIMING.electionMinNanos() / 2);
            transfer(leader, TWO);
            leader.pass(TIMING.electionMinNanos() / 2);
            leader.receive(THREE, new HeartbeatResponse(2, 3, leader.now()));

            leader.pass(TIMING.electionMinNanos() / 2);

            assertThat(leader.done(Effect.RejectTransfer.class))
                    .containsExactly(
                            new Effect.RejectTransfer(6, new ChangeRejection.TooFarBehind(TWO)));
        }

        @Test
        void isDoneWhenItStepsDownForALaterTerm() {
            var leader = leader();
            transfer(leader, TWO);
            leader.receive(TWO, new Appended(2, 3, leader.now()));

            leader.receive(TWO, new RequestVote(3, new EntryId(2, 3), true));

            assertThat(leader.done(Effect.TransferDone.class))
                    .containsExactly(new Effect.TransferDone(6));
            assertThat(leader.sent(TWO, Vote.class).granted()).isTrue();
        }

        @Test
        void failsWhenItStepsDownWithoutASuccessor() {
            var leader = leader();
            leader.pass(TIMING.electionMinNanos() / 2);
            transfer(leader, TWO);

            leader.pass(TIMING.electionMinNanos() / 2 + 1);

            assertThat(leader.raft().role()).isEqualTo(new Role.Follower(null));
            assertThat(leader.done(Effect.RejectTransfer.class))
                    .containsExactly(
                            new Effect.RejectTransfer(6, new ChangeRejection.LeadershipLost()));
        }

        @Test
        void choosesTheResponsiveVoterWithTheLongestLog() {
            var leader = leader();
            leader.receive(THREE, new Appended(2, 3, leader.now()));

            transfer(leader, null);

            assertThat(isTold(leader, THREE)).isTrue();
            assertThat(isTold(leader, TWO)).isFalse();
        }

        @Test
        void keepsLeadershipWhenItIsTheTarget() {
            var leader = leader();

            transfer(leader, SELF);
            leader.propose(1);

            assertThat(leader.done(Effect.TransferDone.class)).hasSize(1);
            assertThat(leader.done(Effect.Accept.class)).hasSize(1);
        }

        @Test
        void keepsLeadershipAsTheOnlyVoter() {
            var leader = ExampleGroups.leaderByLease(SELF);

            transfer(leader, null);

            assertThat(leader.done(Effect.RejectTransfer.class))
                    .containsExactly(
                            new Effect.RejectTransfer(6, new ChangeRejection.EmptyMembership()));
        }

        @Test
        void transfersToVotersOnly() {
            var leader = leader();

            transfer(leader, MemberId.of(4));

            assertThat(leader.done(Effect.RejectTransfer.class).getFirst().reason())
                    .isEqualTo(new ChangeRejection.NotAVoter(MemberId.of(4)));
        }

        @Test
        void transfersOnlyAsTheLeader() {
            var follower = new LoneMember(new Ballot(2, null), 1);
            follower.receive(TWO, new Heartbeat(2, 0, 5));

            transfer(follower, THREE);

            assertThat(follower.done(Effect.RejectTransfer.class).getFirst().reason())
                    .isEqualTo(new ChangeRejection.NotLeader(TWO));
        }
    }

    @Nested
    class TheTarget {
        private static LoneMember follower() {
            var member = new LoneMember(new Ballot(2, null), 1);
            member.receive(TWO, new Heartbeat(2, 0, 5));
            member.forget();
            return member;
        }

        @Test
        void thesis310_campaignsImmediatelyWithoutAPreVote() {
            var member = follower();

            member.receive(TWO, new TimeoutNow(2));

            assertThat(member.raft().role()).isEqualTo(new Role.Candidate());
            assertThat(member.sentTo(THREE)).containsExactly(new RequestVote(3, FIRST, true));
        }

        @Test
        void campaignsOnceDespiteDuplicates() {
            var member = follower();
            member.receive(TWO, new TimeoutNow(2));
            member.forget();

            member.receive(TWO, new TimeoutNow(2));

            assertThat(member.raft().term()).isEqualTo(3);
            assertThat(member.sentTo(THREE)).isEmpty();
        }

        @Test
        void ignoresTimeoutNowOfAnEarlierTerm() {
            var member = follower();

            member.receive(THREE, new TimeoutNow(1));

            assertThat(member.raft().role()).isEqualTo(new Role.Follower(TWO));
        }

        @Test
        void campaignsEvenWithElectionsDisabled() {
            var member = follower();
            member.step(new Event.SwitchesSet(new Switches(false, true)));

            member.receive(TWO, new TimeoutNow(2));

            assertThat(member.raft().role()).isEqualTo(new Role.Candidate());
        }

        @Test
        void returnsToPreVotesWhenItIsNotElected() {
            var member = follower();
            member.receive(TWO, new TimeoutNow(2));
            member.forget();

            member.campaign();

            assertThat(member.sentTo(THREE)).containsExactly(new RequestPreVote(4, FIRST));
        }
    }

    @Nested
    class TheVoters {
        @Test
        void thesis423_ignoreLeaderStickinessInATransfer() {
            var voter = new LoneMember(new Ballot(2, null), 1);
            voter.receive(TWO, new Heartbeat(2, 0, 5));
            voter.forget();

            voter.receive(THREE, new RequestVote(3, FIRST, true));

            assertThat(voter.sent(THREE, Vote.class)).isEqualTo(new Vote(3, true, false, FIRST));
        }

        @Test
        void stillVoteOnceAndOnlyForAnUpToDateLog() {
            var voter = new LoneMember(new Ballot(2, null), 1, 2);
            voter.receive(TWO, new Heartbeat(2, 0, 5));
            voter.forget();

            voter.receive(THREE, new RequestVote(3, FIRST, true));
            assertThat(voter.sent(THREE, Vote.class).granted()).isFalse();

            voter.receive(TWO, new RequestVote(3, new EntryId(2, 2), true));
            voter.receive(THREE, new RequestVote(3, new EntryId(2, 2), true));
            assertThat(voter.sent(TWO, Vote.class).granted()).isTrue();
            assertThat(voter.sent(THREE, Vote.class).granted()).isFalse();
        }
    }
}
