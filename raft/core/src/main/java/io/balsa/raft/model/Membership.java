package io.balsa.raft.model;

import static java.util.Collections.unmodifiableSortedMap;
import static java.util.Collections.unmodifiableSortedSet;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;

/// The members of a group. A membership is an entry in the log, so that all members agree on it
/// (§6).
///
/// Usually there is one set of voters. Two are a joint membership, during the change from one set
/// to the other; a decision then needs a majority of each.
///
/// @param voterSets the sets of voters; a decision needs a majority of each
/// @param learners members that receive the log and do not vote
/// @param addresses the address of each member for the others, in the transport's format
/// @param promotable learners that become voters as soon as they are up to date
/// @param retired ids of removed members, which are never used again
public record Membership(
        List<SortedSet<MemberId>> voterSets,
        SortedSet<MemberId> learners,
        SortedMap<MemberId, String> addresses,
        SortedSet<MemberId> promotable,
        SortedSet<MemberId> retired) {

    /// The membership of a member that does not know its group yet. It has no voters.
    public static final Membership NONE =
            new Membership(List.of(), new TreeSet<>(), new TreeMap<>());

    public Membership {
        var sets = new ArrayList<SortedSet<MemberId>>();
        for (var set : voterSets) {
            if (set.isEmpty()) {
                throw new IllegalArgumentException("a voter set must not be empty");
            }
            sets.add(unmodifiableSortedSet(new TreeSet<>(set)));
        }
        voterSets = List.copyOf(sets);
        learners = unmodifiableSortedSet(new TreeSet<>(learners));
        addresses = unmodifiableSortedMap(new TreeMap<>(addresses));
        promotable = unmodifiableSortedSet(new TreeSet<>(promotable));
        retired = unmodifiableSortedSet(new TreeSet<>(retired));
    }

    /// A membership without promotable and retired members.
    public Membership(
            List<SortedSet<MemberId>> voterSets,
            SortedSet<MemberId> learners,
            SortedMap<MemberId, String> addresses) {
        this(voterSets, learners, addresses, new TreeSet<>(), new TreeSet<>());
    }

    /// A membership with one set of voters and their addresses.
    public static Membership ofVoters(SortedMap<MemberId, String> addresses) {
        var voters = new TreeSet<>(addresses.keySet());
        return new Membership(List.of(voters), new TreeSet<>(), addresses);
    }

    /// Whether `member` is in any voter set.
    public boolean isVoter(MemberId member) {
        for (var set : voterSets) {
            if (set.contains(member)) {
                return true;
            }
        }
        return false;
    }

    /// Whether `member` is a voter or a learner.
    public boolean isMember(MemberId member) {
        return isVoter(member) || learners.contains(member);
    }

    /// Whether there are two voter sets, during a change.
    public boolean isJoint() {
        return voterSets.size() > 1;
    }

    /// Whether there are no voters, because the group is unknown.
    public boolean isEmpty() {
        return voterSets.isEmpty();
    }

    /// All members of all sets of voters.
    public SortedSet<MemberId> voters() {
        var all = new TreeSet<MemberId>();
        voterSets.forEach(all::addAll);
        return all;
    }

    /// All voters and learners.
    public SortedSet<MemberId> members() {
        var all = voters();
        all.addAll(learners);
        return all;
    }

    /// A copy with more learners, whose addresses are in `known`.
    public Membership withLearners(SortedSet<MemberId> more, SortedMap<MemberId, String> known) {
        var all = new TreeSet<>(learners);
        all.addAll(more);
        var reached = new TreeMap<>(known);
        reached.keySet().retainAll(more);
        reached.putAll(addresses);
        return new Membership(voterSets, all, reached, promotable, retired);
    }

    /// The joint membership between this one and `target`. It contains everything that a later
    /// leader needs to finish the change: voters that stay as learners are learners already, and
    /// learners that leave are gone.
    public Membership jointWith(Membership target) {
        var reached = new TreeMap<>(addresses);
        reached.keySet().retainAll(voters());
        reached.putAll(target.addresses);
        var gone = new TreeSet<>(target.retired);
        gone.removeAll(voters());
        var sets = List.of(voterSets.getLast(), target.voterSets.getLast());
        return new Membership(sets, target.learners, reached, target.promotable, gone);
    }

    /// The final membership after a joint one. Members that are not in it are retired.
    public Membership settled() {
        var next = voterSets.getLast();
        var gone = voters();
        gone.removeAll(next);
        gone.removeAll(learners);
        var reached = new TreeMap<>(addresses);
        reached.keySet().removeAll(gone);
        gone.addAll(retired);
        return new Membership(List.of(next), learners, reached, promotable, gone);
    }

    /// The membership with `survivor` as its only member. All others are retired.
    public Membership reducedTo(MemberId survivor) {
        var gone = members();
        gone.addAll(retired);
        gone.remove(survivor);
        var reached = new TreeMap<>(addresses);
        reached.keySet().removeAll(gone);
        var alone = ofVoters(reached);
        return new Membership(alone.voterSets, alone.learners, reached, alone.promotable, gone);
    }

    /// Whether `supporters` are a majority of every voter set.
    public boolean isQuorum(Collection<MemberId> supporters) {
        return isQuorum(supporters::contains);
    }

    /// Like [#isQuorum(Collection)], for the members that `supports` accepts.
    public boolean isQuorum(Predicate<MemberId> supports) {
        for (var voters : voterSets) {
            var count = 0;
            for (var voter : voters) {
                count += supports.test(voter) ? 1 : 0;
            }
            if (count <= voters.size() / 2) {
                return false;
            }
        }
        return !isEmpty();
    }

    /// The highest value that a majority of every set of voters has reached. If `progress` returns
    /// the index that each voter has, this is the index that a quorum has (§5.3, §5.4.2).
    public long reachedByQuorum(ToLongFunction<MemberId> progress) {
        var reached = voterSets.isEmpty() ? Long.MIN_VALUE : Long.MAX_VALUE;
        for (var set : voterSets) {
            reached = Math.min(reached, reachedByMajority(set, progress));
        }
        return reached;
    }

    private static long reachedByMajority(
            SortedSet<MemberId> set, ToLongFunction<MemberId> progress) {
        var reached = new long[set.size()];
        var count = 0;
        for (var member : set) {
            reached[count++] = progress.applyAsLong(member);
        }
        Arrays.sort(reached);
        return reached[(reached.length - 1) / 2];
    }

    @Override
    public String toString() {
        var text = new StringBuilder("voters=").append(voterSets);
        if (!learners.isEmpty()) {
            text.append(" learners=").append(learners);
        }
        if (!promotable.isEmpty()) {
            text.append(" promotable=").append(promotable);
        }
        if (!retired.isEmpty()) {
            text.append(" retired=").append(retired);
        }
        return text.toString();
    }
}
