package io.balsa.raft.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.raft.model.Ballot;
import io.balsa.raft.model.EntryId;
import io.balsa.raft.model.LogSlice;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.model.Membership;
import io.balsa.raft.model.MembershipChange;
import io.balsa.raft.model.MembershipEntry;
import io.balsa.raft.model.Role;

import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.LongStream;

/// Groups for tests of a [LoneMember], and helpers for such tests.
final class ExampleGroups {
    static final MemberId FOUR = MemberId.of(4);
    static final MemberId FIVE = MemberId.of(5);

    private ExampleGroups() {}

    /// The address of member 1 is m1, and so on.
    static SortedMap<MemberId, String> at(MemberId... members) {
        var addresses = new TreeMap<MemberId, String>();
        for (var member : members) {
            addresses.put(member, "m" + member);
        }
        return addresses;
    }

    static SortedMap<MemberId, String> at(long... members) {
        return at(LongStream.of(members).mapToObj(MemberId::of).toArray(MemberId[]::new));
    }

    static SortedSet<MemberId> ids(long... members) {
        return new TreeSet<>(at(members).keySet());
    }

    static SortedSet<MemberId> ids(MemberId... members) {
        return new TreeSet<>(at(members).keySet());
    }

    static Membership voters(MemberId... members) {
        return Membership.ofVoters(at(members));
    }

    /// A leader of term 2 with a log of two entries, which all three members have.
    static LoneMember leader() {
        var leader = LoneMember.leading(2, 1);
        leader.receive(LoneMember.TWO, new Message.Appended(2, 2, leader.now()));
        leader.receive(LoneMember.THREE, new Message.Appended(2, 2, leader.now()));
        leader.forget();
        return leader;
    }

    /// The same, with learners that have caught up. Entry 2/3 added them.
    static LoneMember leaderWith(MemberId... learners) {
        var leader = leader();
        change(leader, new MembershipChange.AddLearners(at(learners), false));
        leader.receive(LoneMember.TWO, new Message.Appended(2, 3, leader.now()));
        leader.receive(LoneMember.THREE, new Message.Appended(2, 3, leader.now()));
        for (var learner : learners) {
            respond(leader, learner, 3);
        }
        leader.forget();
        return leader;
    }

    /// A leader that waits for member 4 to catch up and then makes it a voter: change 8.
    static LoneMember leaderThatWaitsForFour() {
        var leader = leader();
        change(leader, new MembershipChange.AddVoters(at(FOUR)));
        leader.receive(LoneMember.TWO, new Message.Appended(2, 3, leader.now() + 50));
        leader.forget();
        return leader;
    }

    /// A leader of term 2 that may serve lease reads and has committed its blank entry. All clocks
    /// run at the same rate.
    static LoneMember leaderByLease(MemberId... voters) {
        var leader = elected(0, voters);
        if (voters.length > 1) {
            leader.receive(LoneMember.TWO, new Message.Appended(2, 2, leader.now()));
        }
        leader.forget();
        return leader;
    }

    /// A leader of term 2 whose blank entry is on no other member yet.
    static LoneMember elected(double clockDriftMax, MemberId... voters) {
        var options =
                new ProtocolOptions(100, clockDriftMax, ProtocolOptions.DEFAULT.retention(), 0);
        var leader = memberOf(options, voters);
        leader.campaign();
        if (voters.length > 1) {
            leader.receive(LoneMember.TWO, new Message.PreVote(2, true, false, EntryId.NONE));
            leader.receive(LoneMember.TWO, new Message.Vote(2, true, false, EntryId.NONE));
        }
        return leader;
    }

    /// `follower` responds to the leader's latest message: its disk has everything up to `matched`.
    static void respond(LoneMember leader, MemberId follower, long matched) {
        var stamp = leader.now() + 50; // Later than every stamp sent so far.
        leader.receive(follower, new Message.Appended(2, matched, stamp));
    }

    /// A member in term 2 with a log of two entries. The last one holds this membership.
    static LoneMember memberWith(Membership membership) {
        var entry = new MembershipEntry(new EntryId(2, 2), membership);
        var log =
                new LogSlice(
                        EntryId.NONE,
                        List.of(new EntryId(1, 1), new EntryId(2, 2)),
                        2,
                        List.of(entry));
        return new LoneMember(
                ProtocolOptions.DEFAULT, new PersistedState(new Ballot(2, null), log));
    }

    /// A member in term 1 whose only entry, 1/1, holds these voters.
    static LoneMember memberOf(ProtocolOptions options, MemberId... voters) {
        var first = new EntryId(1, 1);
        var membership = new MembershipEntry(first, voters(voters));
        var log = new LogSlice(EntryId.NONE, List.of(first), 1, List.of(membership));
        return new LoneMember(options, new PersistedState(new Ballot(1, null), log));
    }

    /// Makes `member` the leader of `term` with the vote of member 2.
    static void elect(LoneMember member, long term) {
        member.campaign();
        member.receive(LoneMember.TWO, new Message.PreVote(term, true, false, EntryId.NONE));
        member.receive(LoneMember.TWO, new Message.Vote(term, true, false, EntryId.NONE));
        assertThat(member.raft().role()).isEqualTo(new Role.Leader());
    }

    static void change(LoneMember member, MembershipChange change) {
        member.step(new Event.MembershipChangeRequested(8, change, null));
    }

    /// The memberships that the member has appended to its log.
    static List<Membership> configured(LoneMember member) {
        return member.done(Effect.Configure.class).stream()
                .map(Effect.Configure::membership)
                .toList();
    }
}
