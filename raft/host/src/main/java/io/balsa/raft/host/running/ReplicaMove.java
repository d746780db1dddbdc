package io.balsa.raft.host.running;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static java.util.concurrent.CompletableFuture.failedFuture;

import io.balsa.raft.core.MemberId;
import io.balsa.raft.core.Membership;
import io.balsa.raft.core.MembershipChange;
import io.balsa.raft.core.MembershipEntry;
import io.balsa.raft.core.MembershipStatus;
import io.balsa.raft.node.Consistency;
import io.balsa.raft.node.RaftNode;

import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;

/// Replaces a group's voter on host `from` by one on host `to`, which is at `address`.
record ReplicaMove(RaftNode<?> node, MemberId from, MemberId to, String address) {

    /// A linearizable read first brings the local membership up to date. The change is conditional
    /// on that membership, so a host gets a new id only if its earlier ones are retired.
    CompletableFuture<Void> run() {
        return node.read(Consistency.LINEARIZABLE, () -> true)
                .thenCompose(_ -> change(node.state().committed()));
    }

    private CompletableFuture<Void> change(MembershipEntry current) {
        var membership = current.membership();
        var leaving = memberOn(from, membership);
        var joining = memberOn(to, membership);
        if (!membership.isVoter(leaving) && membership.isVoter(joining)) {
            return completedFuture(null);
        }
        if (!membership.isVoter(leaving) || membership.isVoter(joining)) {
            throw new IllegalStateException(
                    "cannot move a voter from host %s to host %s: the voters are %s"
                            .formatted(from, to, membership.voters()));
        }
        var voters = new TreeMap<>(membership.addresses());
        voters.keySet().retainAll(membership.voters());
        voters.remove(leaving);
        voters.put(joining, address);
        return node.membership()
                .change(new MembershipChange.ReplaceVoters(voters, false), current.id())
                .<Void>thenApply(_ -> null)
                .exceptionallyCompose(failure ->
                        isRemoved(leaving) ? completedFuture(null) : failedFuture(failure));
    }

    /// The id that the host has in the group, or would get.
    private static MemberId memberOn(MemberId host, Membership membership) {
        var member = host;
        while (membership.retired().contains(member)) {
            member = ReplicaIds.next(member);
        }
        return member;
    }

    /// The replica that leaves may be deleted before the leader's response arrives.
    private boolean isRemoved(MemberId leaving) {
        var state = node.state();
        return state.member().equals(leaving)
                && state.membershipStatus() == MembershipStatus.REMOVED;
    }
}
