package io.balsa.raft.core;

import static io.balsa.raft.core.ExampleGroups.FOUR;
import static io.balsa.raft.core.ExampleGroups.change;
import static io.balsa.raft.core.ExampleGroups.configured;
import static io.balsa.raft.core.ExampleGroups.ids;
import static io.balsa.raft.core.ExampleGroups.leader;
import static io.balsa.raft.core.LoneMember.SELF;
import static io.balsa.raft.core.LoneMember.THREE;
import static io.balsa.raft.core.LoneMember.TIMING;
import static io.balsa.raft.core.LoneMember.TWO;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.raft.core.Message.AppendEntries;
import io.balsa.raft.core.Message.Appended;
import io.balsa.raft.core.Message.Heartbeat;
import io.balsa.raft.core.Message.HeartbeatResponse;
import io.balsa.raft.core.Message.Removed;
import io.balsa.raft.core.Message.RequestPreVote;
import io.balsa.raft.core.Message.RequestVote;
import io.balsa.raft.core.Message.TimeoutNow;
import io.balsa.raft.model.Ballot;
import io.balsa.raft.model.EntryId;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.model.MembershipChange.RemoveVoters;
import io.balsa.raft.model.MembershipStatus;
import io.balsa.raft.model.Role;

import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;

/// Checks the removal of members. One test for each sentence of §6 of the Raft paper (extended
/// version) and of §4.2.2 and §4.2.3 of the thesis that Balsa follows.
class PaperRemovalTest {
    @Nested
    class LeadersThatAreRemoved {
        /// A leader that is removed by an entry that is not committed yet.
        private static LoneMember removed() {
            var leader = leader();
            change(leader, new RemoveVoters(ids(SELF), false));
            leader.receive(TWO, new Appended(2, 3, 0));
            leader.receive(THREE, new Appended(2, 3, 0));
            assertThat(configured(leader)).hasSize(2);
            leader.forget();
            return leader;
        }

        @Test
        void section6_leadAGroupThatTheyDoNotCountThemselvesIn() {
            var leader = removed();

            leader.receive(TWO, new Appended(2, 4, leader.now()));
            assertThat(leader.raft().commitIndex()).isEqualTo(3);

            leader.receive(THREE, new Appended(2, 4, leader.now()));
            assertThat(leader.raft().commitIndex()).isEqualTo(4);
        }

        @Test
        void section6_transferOnceTheNewConfigurationIsCommitted() {
            var leader = removed();
            leader.receive(TWO, new Appended(2, 4, leader.now()));
            assertThat(leader.sentTo(TWO)).doesNotHaveAnyElementsOfTypes(TimeoutNow.class);

            leader.receive(THREE, new Appended(2, 4, leader.now()));

            assertThat(leader.sent(TWO, TimeoutNow.class)).isEqualTo(new TimeoutNow(2));
            assertThat(leader.sentTo(THREE)).doesNotHaveAnyElementsOfTypes(TimeoutNow.class);
        }

        @Test
        void section6_stepDownEvenWhenNoMemberTakesOver() {
            var leader = removed();
            leader.receive(TWO, new Appended(2, 4, leader.now()));
            leader.receive(THREE, new Appended(2, 4, leader.now()));

            leader.pass(TIMING.electionMinNanos());

            assertThat(leader.raft().role()).isEqualTo(new Role.Follower(null));
            assertThat(leader.raft().membershipStatus()).isEqualTo(MembershipStatus.REMOVED);
        }
    }

    @Nested
    class MembersThatAreRemoved {
        /// A leader that has removed member 3, which has not received that entry.
        private static LoneMember leaderWithoutThree() {
            var leader = leader();
            change(leader, new RemoveVoters(ids(THREE), false));
            leader.receive(TWO, new Appended(2, 3, 0));
            leader.receive(TWO, new Appended(2, 4, 0));
            leader.forget();
            return leader;
        }

        @Test
        void section6_learnOfTheirRemovalFromTheLog() {
            var leader = leaderWithoutThree();
            leader.receive(THREE, new HeartbeatResponse(2, 2, leader.now()));
            leader.receive(THREE, new Appended(2, 4, leader.now()));
            leader.pass(TIMING.heartbeatNanos());
            var output = leader.sent(THREE, Heartbeat.class);
            assertThat(output.commit()).isEqualTo(4);

            leader.receive(THREE, new HeartbeatResponse(2, 4, output.stamp()));
            leader.pass(TIMING.heartbeatNanos());

            assertThat(leader.sentTo(THREE)).isEmpty();
            assertThat(leader.raft().matched()).doesNotContainKey(THREE);
        }

        @Test
        void section6_areNotifiedByTheMessageThatCarriesTheCommit() {
            var leader = leader();
            change(leader, new RemoveVoters(ids(THREE), false));
            leader.receive(TWO, new Appended(2, 3, 0));
            leader.receive(THREE, new Appended(2, 4, 0));
            leader.forget();
            leader.raft().step(leader.now(), new Event.HeartbeatRequested());
            leader.receive(TWO, new Appended(2, 4, 0));
            var output = leader.sent(THREE, Heartbeat.class);
            assertThat(output.commit()).isEqualTo(4);

            leader.receive(THREE, new HeartbeatResponse(2, 4, output.stamp()));

            assertThat(leader.raft().matched()).doesNotContainKey(THREE);
        }

        @Test
        void section6_areNotNotifiedWhileTheyLackTheEntry() {
            var leader = leaderWithoutThree();
            leader.pass(TIMING.heartbeatNanos());
            var output = leader.sent(THREE, Heartbeat.class);

            leader.receive(THREE, new HeartbeatResponse(2, 3, output.stamp()));

            assertThat(leader.raft().matched()).containsEntry(THREE, 3L);
        }

        @Test
        void section6_areAbandonedWhenTheyAreSilent() {
            var leader = leaderWithoutThree();

            for (var passed = 100L; passed < TIMING.electionMaxNanos(); passed += 100) {
                leader.pass(100);
                leader.receive(TWO, new HeartbeatResponse(2, 4, leader.now()));
            }
            assertThat(leader.raft().matched()).containsKey(THREE);
            leader.pass(100);

            assertThat(leader.raft().role()).isEqualTo(new Role.Leader());
            assertThat(leader.raft().matched()).doesNotContainKey(THREE);
        }

        @Test
        void section6_delayNoCommit() {
            var leader = leaderWithoutThree();

            leader.propose(1);
            leader.receive(TWO, new Appended(2, 5, 0));

            assertThat(leader.raft().commitIndex()).isEqualTo(5);
        }

        @Test
        void seeNothingThatIsWrittenAfterTheirRemoval() {
            var leader = leader();
            change(leader, new RemoveVoters(ids(THREE), false));
            leader.receive(TWO, new Appended(2, 3, 0));
            leader.receive(THREE, new Appended(2, 4, 0));
            leader.receive(TWO, new Appended(2, 4, 0));
            leader.forget();

            leader.propose(1);

            assertThat(leader.sent(TWO, AppendEntries.class).entries().lastIndex()).isEqualTo(5);
            assertThat(leader.raft().matched()).containsEntry(THREE, 4L);
            assertThat(leader.sentTo(THREE)).doesNotHaveAnyElementsOfTypes(AppendEntries.class);
        }

        /// The snapshot contains later writes as well.
        @Test
        void areSentNoSnapshotInPlaceOfWhatWasPurged() {
            var leader = leaderWithoutThree();
            var snapshot =
                    new SnapshotMetadata(new EntryId(2, 4), leader.raft().committedMembership());
            leader.step(new Event.SnapshotSaved(snapshot));
            leader.step(new Event.PurgeRequested(4));
            assertThat(leader.raft().purged()).isEqualTo(snapshot.last());

            leader.step(new Event.Unreachable(THREE));
            leader.receive(THREE, new HeartbeatResponse(2, 2, leader.now()));
            leader.pass(TIMING.heartbeatNanos());

            assertThat(leader.raft().matched()).containsEntry(THREE, 2L);
            assertThat(leader.done(Effect.SendSnapshot.class)).isEmpty();
        }

        @Test
        void section6_areNotifiedWhenTheySendARequest() {
            var leader = leaderWithoutThree();

            leader.receive(THREE, new RequestPreVote(3, new EntryId(2, 2)));
            assertThat(leader.sent(THREE, Removed.class)).isEqualTo(new Removed(2, 4));

            leader.receive(THREE, new RequestVote(9, new EntryId(2, 2), false));
            assertThat(leader.sent(THREE, Removed.class)).isEqualTo(new Removed(2, 4));
            assertThat(leader.raft().term()).isEqualTo(2);

            leader.receive(THREE, new Message.RequestReadIndex(2, 77, false, true));
            assertThat(leader.sent(THREE, Removed.class)).isEqualTo(new Removed(2, 4));
        }

        @Test
        void section6_aNonMemberConfirmsNoRead() {
            var leader = leaderWithoutThree();
            var nonMember = MemberId.of(9);

            leader.receive(nonMember, new Message.RequestReadIndex(2, 77, false, true));

            assertThat(leader.sentTo(nonMember)).isEmpty();
        }

        @Test
        void section6_neverCampaignAgainOnceTheyAreNotified() {
            var member = new LoneMember(new Ballot(2, null), 1);
            member.campaign();
            assertThat(member.sentTo(TWO)).isNotEmpty();

            member.receive(TWO, new Removed(2, 4));
            assertThat(member.raft().role()).isEqualTo(new Role.Follower(null));
            member.campaign();
            member.campaign();

            assertThat(member.sentTo(TWO)).isEmpty();
            assertThat(member.raft().membershipStatus()).isEqualTo(MembershipStatus.REMOVED);
        }

        /// They would retry the request forever, and always get the same response.
        @Test
        void waitForNoReadOnceTheyAreNotified() {
            var member = new LoneMember(new Ballot(2, null), 1);
            member.receive(TWO, new Heartbeat(2, 0, 5));
            member.step(new Event.ReadRequested(1, false));
            member.step(new Event.ReadRequested(2, true));

            member.receive(TWO, new Removed(2, 4));

            assertThat(member.done(Effect.RejectRead.class))
                    .extracting(Effect.RejectRead::read)
                    .containsExactly(1L, 2L);
            member.forget();
            member.pass(TIMING.heartbeatNanos());
            assertThat(member.sentTo(TWO)).isEmpty();
        }

        /// Another member may know of the removal first. The leader continues until it knows of it
        /// itself.
        @Test
        void doNotStopLeadingWhenTheyAreNotified() {
            var leader = leader();

            leader.receive(TWO, new Removed(2, 4));

            assertThat(leader.raft().role()).isEqualTo(new Role.Leader());
        }

        @Test
        void section6_doNotDisruptALiveLeader() {
            var member = new LoneMember(new Ballot(2, null), 1);
            member.receive(TWO, new Heartbeat(2, 0, 5));

            member.receive(FOUR, new RequestVote(9, new EntryId(2, 9), false));

            assertThat(member.sentTo(FOUR)).isEmpty();
            assertThat(member.raft().term()).isEqualTo(2);
        }
    }
}
