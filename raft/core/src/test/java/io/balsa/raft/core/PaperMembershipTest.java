package io.balsa.raft.core;

import static io.balsa.raft.core.ExampleGroups.FIVE;
import static io.balsa.raft.core.ExampleGroups.FOUR;
import static io.balsa.raft.core.ExampleGroups.at;
import static io.balsa.raft.core.ExampleGroups.change;
import static io.balsa.raft.core.ExampleGroups.configured;
import static io.balsa.raft.core.ExampleGroups.elect;
import static io.balsa.raft.core.ExampleGroups.ids;
import static io.balsa.raft.core.ExampleGroups.leader;
import static io.balsa.raft.core.ExampleGroups.leaderWith;
import static io.balsa.raft.core.ExampleGroups.memberWith;
import static io.balsa.raft.core.ExampleGroups.voters;
import static io.balsa.raft.core.LoneMember.SELF;
import static io.balsa.raft.core.LoneMember.THREE;
import static io.balsa.raft.core.LoneMember.TWO;
import static io.balsa.raft.core.LoneMember.slice;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.raft.core.Message.AppendEntries;
import io.balsa.raft.core.Message.Appended;
import io.balsa.raft.core.Message.Heartbeat;
import io.balsa.raft.core.Message.HeartbeatResponse;
import io.balsa.raft.core.Message.PreVote;
import io.balsa.raft.core.Message.RequestPreVote;
import io.balsa.raft.model.Ballot;
import io.balsa.raft.model.ChangeRejection;
import io.balsa.raft.model.EntryId;
import io.balsa.raft.model.LogSlice;
import io.balsa.raft.model.MembershipChange;
import io.balsa.raft.model.MembershipChange.AddLearners;
import io.balsa.raft.model.MembershipChange.AddVoters;
import io.balsa.raft.model.MembershipChange.RemoveVoters;
import io.balsa.raft.model.MembershipEntry;
import io.balsa.raft.model.Role;

import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;

import java.util.List;

/// Checks changes of the voters. One test for each sentence of §6 of the Raft paper (extended
/// version) and of §4.1 and §4.3 of the thesis that Balsa follows.
class PaperMembershipTest {
    @Nested
    class JointConsensus {
        @Test
        void section6_entriesAreReplicatedToAllServersInBothConfigurations() {
            var leader = leaderWith(FOUR, FIVE);

            change(leader, new MembershipChange.ReplaceVoters(at(SELF, FOUR, FIVE), false));

            assertThat(leader.raft().membership().voterSets())
                    .containsExactly(ids(SELF, TWO, THREE), ids(SELF, FOUR, FIVE));
            for (var member : List.of(TWO, THREE, FOUR, FIVE)) {
                assertThat(leader.sentTo(member)).anyMatch(AppendEntries.class::isInstance);
            }
        }

        @Test
        void section6_agreementRequiresSeparateMajoritiesOfTheOldAndTheNew() {
            var leader = leaderWith(FOUR, FIVE);
            change(leader, new MembershipChange.ReplaceVoters(at(SELF, FOUR, FIVE), false));

            leader.receive(TWO, new Appended(2, 4, 0));
            leader.receive(THREE, new Appended(2, 4, 0));
            assertThat(leader.raft().commitIndex()).isEqualTo(3);

            leader.receive(FOUR, new Appended(2, 4, 0));
            assertThat(leader.raft().commitIndex()).isEqualTo(4);
        }

        @Test
        void section6_electionsRequireSeparateMajoritiesOfTheOldAndTheNew() {
            var member = memberWith(voters(SELF, TWO, THREE).jointWith(voters(SELF, FOUR, FIVE)));
            member.campaign();

            member.receive(TWO, new PreVote(3, true, false, EntryId.NONE));
            member.receive(THREE, new PreVote(3, true, false, EntryId.NONE));
            assertThat(member.raft().role()).isEqualTo(new Role.PreCandidate());

            member.receive(FIVE, new PreVote(3, true, false, EntryId.NONE));
            assertThat(member.raft().role()).isEqualTo(new Role.Candidate());
        }

        @Test
        void section6_anyServerFromEitherConfigurationMayServeAsLeader() {
            var formerVoter = memberWith(voters(SELF, TWO).jointWith(voters(FOUR, FIVE)));
            var newVoter = memberWith(voters(TWO, THREE).jointWith(voters(SELF)));

            formerVoter.campaign();
            newVoter.campaign();

            assertThat(formerVoter.sentTo(FOUR)).anyMatch(RequestPreVote.class::isInstance);
            assertThat(newVoter.sentTo(TWO)).anyMatch(RequestPreVote.class::isInstance);
        }

        @Test
        void section6_aServerUsesTheLatestConfigurationInItsLogCommittedOrNot() {
            var member = new LoneMember(new Ballot(2, null), 1);
            var entry = new MembershipEntry(new EntryId(2, 2), voters(SELF, FOUR));

            member.receive(TWO, appendOf(new EntryId(1, 1), entry));

            assertThat(member.raft().commitIndex()).isZero();
            assertThat(member.raft().membership()).isEqualTo(voters(SELF, FOUR));
            assertThat(member.raft().committedMembership().membership())
                    .isEqualTo(voters(SELF, TWO, THREE));
        }

        @Test
        void section6_anOverwrittenConfigurationIsRolledBack() {
            var member = new LoneMember(new Ballot(2, null), 1);
            var entry = new MembershipEntry(new EntryId(2, 2), voters(SELF, FOUR));
            member.receive(TWO, appendOf(new EntryId(1, 1), entry));

            member.receive(THREE, new AppendEntries(3, slice(new EntryId(1, 1), 3), 1, 0));

            assertThat(member.raft().membership()).isEqualTo(voters(SELF, TWO, THREE));
        }

        @Test
        void section6_theNewConfigurationIsAppendedOnceTheJointOneIsCommitted() {
            var leader = leader();
            change(leader, new RemoveVoters(ids(THREE), false));
            assertThat(configured(leader)).hasSize(1);

            leader.receive(TWO, new Appended(2, 3, 0));

            assertThat(configured(leader)).hasSize(2);
            assertThat(configured(leader).getLast().voterSets()).containsExactly(ids(SELF, TWO));
            assertThat(leader.done(Effect.ChangeDone.class)).isEmpty();
        }

        @Test
        void isGivenUpWhileTheNewVotersHaveNoMajority() {
            var leader = LoneMember.leading(2, 1);
            leader.receive(TWO, new Appended(2, 2, leader.now()));
            change(leader, new RemoveVoters(ids(TWO), false));

            for (var passed = 0;
                    passed < 10 * LoneMember.TIMING.electionMaxNanos();
                    passed += 100) {
                assertThat(leader.done(Effect.RejectChange.class)).isEmpty();
                leader.pass(100);
                leader.receive(TWO, new Message.HeartbeatResponse(2, 2, leader.now()));
            }

            assertThat(configured(leader)).isEmpty();
            assertThat(leader.done(Effect.RejectChange.class))
                    .extracting(Effect.RejectChange::reason)
                    .containsExactly(new ChangeRejection.NoMajorityLeft(1, 2));
        }

        @Test
        void section6_theChangeIsCompleteOnceTheNewConfigurationIsCommitted() {
            var leader = leader();
            change(leader, new RemoveVoters(ids(THREE), false));
            leader.receive(TWO, new Appended(2, 3, 0));

            leader.receive(THREE, new Appended(2, 4, 0));
            assertThat(leader.done(Effect.ChangeDone.class)).isEmpty();

            leader.receive(TWO, new Appended(2, 4, 0));
            assertThat(leader.done(Effect.ChangeDone.class))
                    .containsExactly(
                            new Effect.ChangeDone(
                                    8, new EntryId(2, 4), leader.raft().membership()));
        }

        @Test
        void section6_aChangeThatKeepsTheVotersNeedsNoJointConfiguration() {
            var leader = leader();

            change(leader, new AddLearners(at(FOUR), false));
            leader.receive(TWO, new Appended(2, 3, 0));

            assertThat(configured(leader)).hasSize(1);
            assertThat(leader.done(Effect.ChangeDone.class)).hasSize(1);
        }

        @Test
        void section6_theNextLeaderFinishesACommittedJointConfiguration() {
            var joint = voters(SELF, TWO, THREE).jointWith(voters(SELF, TWO));
            var member = memberWith(joint);
            elect(member, 3);
            member.forget();

            member.receive(TWO, new Appended(3, 3, 0));

            assertThat(configured(member)).containsExactly(joint.settled());
            assertThat(joint.settled().retired()).isEqualTo(ids(THREE));
        }
    }

    @Nested
    class OneChangeAtATime {
        private static ChangeRejection rejection(LoneMember member) {
            return member.done(Effect.RejectChange.class).getLast().reason();
        }

        @Test
        void thesis41_notBeforeTheLeaderHasCommittedAnEntryOfItsTerm() {
            var leader = LoneMember.leading(2, 1);

            change(leader, new AddVoters(at(FOUR)));

            assertThat(rejection(leader)).isEqualTo(new ChangeRejection.NotReady());
        }

        @Test
        void thesis41_notBeforeTheLastOneIsCommitted() {
            var leader = leader();
            change(leader, new AddLearners(at(FOUR), false));

            change(leader, new AddVoters(at(FIVE)));

            assertThat(rejection(leader))
                    .isEqualTo(new ChangeRejection.InProgress(new EntryId(2, 3)));
        }

        @Test
        void notBetweenTheStepsOfOne() {
            var leader = leaderWith(FOUR);
            change(leader, new AddVoters(at(FOUR)));
            leader.receive(TWO, new Appended(2, 4, 0));
            leader.receive(FOUR, new Appended(2, 4, 0));

            change(leader, new AddVoters(at(FIVE)));

            assertThat(rejection(leader))
                    .isEqualTo(new ChangeRejection.InProgress(new EntryId(2, 5)));
        }

        @Test
        void onlyFromTheMembershipThatItIsMeantFor() {
            var leader = leader();
            var change = new AddLearners(at(FOUR), false);

            leader.step(new Event.MembershipChangeRequested(8, change, new EntryId(1, 2)));
            assertThat(rejection(leader))
                    .isEqualTo(new ChangeRejection.MembershipMismatch(new EntryId(1, 1)));

            leader.step(new Event.MembershipChangeRequested(9, change, new EntryId(1, 1)));
            assertThat(configured(leader)).hasSize(1);
        }

        @Test
        void onlyOnTheLeader() {
            var follower = new LoneMember(new Ballot(2, null), 1);
            follower.receive(TWO, new Heartbeat(2, 0, 5));

            change(follower, new AddVoters(at(FOUR)));

            assertThat(rejection(follower)).isEqualTo(new ChangeRejection.NotLeader(TWO));
        }

        @Test
        void aPendingChangeFailsWhenLeadershipIsLost() {
            var leader = leader();
            change(leader, new AddVoters(at(FOUR)));

            leader.receive(TWO, new HeartbeatResponse(3, 0, 0));

            assertThat(leader.done(Effect.RejectChange.class))
                    .containsExactly(
                            new Effect.RejectChange(8, new ChangeRejection.LeadershipLost()));
        }
    }

    /// A new voter that has not responded yet must not count as having confirmed the leader for a
    /// read.
    @Test
    void aNewVoterConfirmsNothingBeforeItHasResponded() {
        var leader = leaderWith(FOUR);
        leader.pass(70);
        leader.step(new Event.ReadRequested(5, false));
        change(leader, new MembershipChange.ReplaceVoters(at(SELF, FOUR), false));

        leader.receive(TWO, new HeartbeatResponse(2, 3, leader.now() + 10));

        assertThat(leader.done(Effect.ReadAt.class)).isEmpty();
    }

    private static AppendEntries appendOf(EntryId previous, MembershipEntry entry) {
        var slice = new LogSlice(previous, List.of(entry.id()), entry.index(), List.of(entry));
        return new AppendEntries(2, slice, 0, 0);
    }
}
