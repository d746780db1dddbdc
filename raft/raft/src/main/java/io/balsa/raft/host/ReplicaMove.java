package io.balsa.raft.host;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static java.util.concurrent.CompletableFuture.failedFuture;

import io.balsa.raft.Consistency;
import io.balsa.raft.RaftException;
import io.balsa.raft.RaftState;
import io.balsa.raft.model.ChangeRejection;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.model.Membership;
import io.balsa.raft.model.MembershipChange;
import io.balsa.raft.model.MembershipEntry;
import io.balsa.raft.model.MembershipStatus;
import io.balsa.raft.node.member.Node;

import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/// Replaces a group's voter on host `from` by one on host `to`, which is at `address`.
///
/// @param from null to remove none
/// @param to null to add none
/// @param pause the time between attempts
record ReplicaMove(
        Node<?> node,
        @Nullable MemberId from,
        @Nullable MemberId to,
        String address,
        Duration pause,
        QuorumCheck quorums) {

    private static final int ATTEMPTS_MAX = 20;

    /// Tries again if the leader changes or is busy with another change.
    CompletableFuture<Void> run() {
        return run(ATTEMPTS_MAX);
    }

    private CompletableFuture<Void> run(int attempts) {
        return attempt()
                .exceptionallyCompose(failure -> {
                    if (hasLeft()) {
                        return completedFuture(null);
                    }
                    return attempts > 1 && isTransient(failure.getCause())
                            ? afterPause().thenCompose(unused -> run(attempts - 1))
                            : failedFuture(failure);
                });
    }

    /// Uses the member's timer, which also ends when it stops.
    private CompletableFuture<RaftState> afterPause() {
        return node.await()
                .onLoop("the next attempt", unused -> false, pause)
                .exceptionally(unused -> node.state());
    }

    private static boolean isTransient(@Nullable Throwable failure) {
        if (failure instanceof RaftException.ChangeRejected rejected) {
            return !(rejected.reason() instanceof ChangeRejection.CancelledByRemoval
                    || rejected.reason() instanceof ChangeRejection.NoMajorityLeft
                    || rejected.reason() instanceof ChangeRejection.EmptyMembership);
        }
        return failure instanceof RaftException.NoLeader
                || failure instanceof RaftException.OutcomeUnknown;
    }

    /// A linearizable read first brings the local membership up to date. A replica that does not
    /// apply cannot read, so it has the leader confirm its membership instead. The change is
    /// conditional on that membership, so a host gets a new id only if its earlier ones are
    /// retired.
    private CompletableFuture<Void> attempt() {
        var state = node.state();
        CompletableFuture<?> isCurrent =
                state.apply() == RaftState.ApplyState.APPLYING
                        ? node.read(Consistency.LINEARIZABLE, () -> true)
                        : node.membership()
                                .change(
                                        new MembershipChange.Batch(List.of()),
                                        state.committed().id());
        return isCurrent.thenCompose(unused -> change(node.state().committed()));
    }

    private CompletableFuture<Void> change(MembershipEntry current) {
        var membership = current.membership();
        if (membership.isJoint()) {
            return failedFuture(
                    new RaftException.OutcomeUnknown("a membership change is in progress"));
        }
        var leaving = from == null ? null : memberOn(from, membership);
        var joining = to == null ? null : memberOn(to, membership);
        if (joining == null && leaving != null && membership.learners().contains(leaving)) {
            return node.membership().remove(leaving).thenAccept(removed -> {});
        }
        var mustLeave = leaving != null && membership.isVoter(leaving);
        var mustJoin = joining != null && !membership.isVoter(joining);
        if (!mustLeave && !mustJoin) {
            return completedFuture(null);
        }
        if (leaving != null && joining != null && mustLeave != mustJoin) {
            throw new IllegalStateException(
                    "cannot move a voter from host %s to host %s: the voters are on the hosts %s"
                            .formatted(
                                    from,
                                    to,
                                    membership.voters().stream().map(ReplicaIds::hostOf).toList()));
        }
        var voters = new TreeMap<>(membership.addresses());
        voters.keySet().removeIf(member -> !membership.isVoter(member) || member.equals(leaving));
        if (joining != null) {
            voters.put(joining, address);
        }
        var change = new MembershipChange.ReplaceVoters(voters, false);
        if (joining == null) {
            return checkMajority(voters.keySet())
                    .thenCompose(unused -> node.membership().change(change, current.id()))
                    .thenAccept(reached -> {});
        }
        return node.membership()
                .change(change, current.id())
                .thenAccept(reached -> {})
                .exceptionallyCompose(failure -> rollBack(joining, failure));
    }

    /// Without a majority of the remaining voters, the group could neither finish nor undo a
    /// removal. The leader rejects the removal of the last one itself.
    private CompletableFuture<Void> checkMajority(Set<MemberId> remaining) {
        if (remaining.isEmpty()) {
            return completedFuture(null);
        }
        var message =
                "no majority of the remaining voters %s works on a host that is not drained"
                        .formatted(remaining);
        var reason = new ChangeRejection.NoMajorityLeft(remaining.size() / 2, remaining.size());
        return quorums.hasMajority(node.state(), remaining, afterPause())
                .thenCompose(hasMajority ->
                        hasMajority
                                ? completedFuture(null)
                                : failedFuture(new RaftException.ChangeRejected(reason, message)));
    }

    /// Removes a learner that does not respond. The next move to its host uses a new id.
    private CompletableFuture<Void> rollBack(MemberId learner, Throwable failure) {
        if (!(failure.getCause() instanceof RaftException.ChangeRejected rejected
                && rejected.reason() instanceof ChangeRejection.NotCaughtUp)) {
            return failedFuture(failure);
        }
        var unresponsive =
                new RaftException.TimedOut(
                        ("the new replica on host %s has failed or does not respond:"
                                        + " see that host's log, then retry")
                                .formatted(to));
        return node.membership()
                .change(new MembershipChange.RemoveLearners(new TreeSet<>(Set.of(learner))))
                .exceptionally(unused -> node.state().committed())
                .thenCompose(unused -> failedFuture(unresponsive));
    }

    /// The id that the host has in the group, or would get.
    private static MemberId memberOn(MemberId host, Membership membership) {
        return idsOn(host, membership.members())
                .min(MemberId::compareTo)
                .or(() ->
                        idsOn(host, membership.retired())
                                .map(ReplicaIds::next)
                                .max(MemberId::compareTo))
                .orElse(host);
    }

    private static Stream<MemberId> idsOn(MemberId host, Set<MemberId> ids) {
        return ids.stream().filter(id -> ReplicaIds.hostOf(id).equals(host));
    }

    /// The replica that leaves may be deleted before the leader's response arrives. Another move
    /// may have removed it too.
    private boolean hasLeft() {
        var state = node.state();
        return ReplicaIds.hostOf(state.member()).equals(from)
                && state.membershipStatus() == MembershipStatus.REMOVED
                && (to == null || state.membership().isVoter(memberOn(to, state.membership())));
    }
}
