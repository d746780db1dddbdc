package io.balsa.examples.counter;

import static java.util.concurrent.TimeUnit.SECONDS;

import io.balsa.raft.RaftMember;
import io.balsa.raft.RaftMemberBuilder;
import io.balsa.raft.RaftNode;
import io.balsa.raft.RaftState;
import io.balsa.raft.StateMachine;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.model.Membership;
import io.balsa.raft.model.MembershipChange.Promote;
import io.balsa.raft.model.MembershipChange.ReplaceVoters;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/// The code of docs/embed/guide.md for operating a group.
final class Operations {
    static final Duration TIMEOUT = Duration.ofMinutes(1);

    private static final long LAG_ENTRIES_MAX = 100;

    private Operations() {}

    /// Makes `node` the only voter of a new group.
    static void found(RaftNode<?> node, String address) {
        var self = node.state().member();
        var alone = Membership.ofVoters(new TreeMap<>(Map.of(self, address)));
        node.membership().bootstrap(alone).join();
        node.await().leader(TIMEOUT).join();
    }

    /// Adds a voter as soon as it has caught up.
    static void add(RaftNode<?> leader, MemberId id, String address) {
        var membership = leader.membership();
        membership.addLearner(id, address, false).join();
        membership.awaitCaughtUp(id, LAG_ENTRIES_MAX, TIMEOUT).join();
        membership.change(new Promote(new TreeSet<>(Set.of(id)))).join();
    }

    /// Removes a member permanently. Its process can then be stopped.
    static void remove(RaftNode<?> node, MemberId id) {
        node.membership().remove(id).join();
    }

    /// Replaces a lost voter with another, unless the membership changes concurrently.
    static void replace(RaftNode<?> leader, MemberId lost, MemberId replacement, String address) {
        var seen = leader.state().effective();
        var voters = new TreeMap<>(seen.membership().addresses());
        voters.keySet().retainAll(seen.membership().voters());
        voters.remove(lost);
        voters.put(replacement, address);
        leader.membership().change(new ReplaceVoters(voters, false), seen.id()).join();
    }

    /// Whether this member has heard from a leader within the last second.
    static boolean isFresh(RaftNode<?> node, Counter counter) {
        var read = node.readLocal(counter::value).join();
        var isFresh = read.leaderContactAgeNanos() < SECONDS.toNanos(1);
        return isFresh;
    }

    /// Waits until this member has applied the entry at `index`, and two other members follow it.
    static void awaitTwoFollowers(RaftNode<?> node, long index) {
        node.await().applied(index, TIMEOUT).join();
        node.await().until("two followers that keep up", Operations::hasFollowers, TIMEOUT).join();
    }

    /// A member with lease reads, whose snapshots leave most of the bandwidth to other traffic, and
    /// which authenticates its peers and encrypts its traffic.
    static <R> RaftMemberBuilder<R> forProduction(
            StateMachine<R> machine, Path certificate, Path key, Path authority) {
        var builder = RaftMember.of(machine);
        builder.leaseReads(0.01);
        builder.snapshotAfter(50_000, 64 << 20).transferBytesPerSecondMax(10 << 20);
        builder.tls(certificate, key, authority);
        return builder;
    }

    private static boolean hasFollowers(RaftState state) {
        return state.followers().values().stream()
                        .filter(follower -> follower.matchedIndex() >= state.commitIndex())
                        .count()
                >= 2;
    }
}
