package io.balsa.server.kernel.membership;

import static java.util.Collections.unmodifiableSortedMap;
import static java.util.Collections.unmodifiableSortedSet;
import static java.util.Objects.requireNonNull;
import static java.util.concurrent.CompletableFuture.completedFuture;
import static java.util.concurrent.CompletableFuture.failedFuture;
import static java.util.concurrent.TimeUnit.SECONDS;

import io.balsa.raft.Consistency;
import io.balsa.raft.RaftException;
import io.balsa.raft.RaftState;
import io.balsa.raft.RequestOptions;
import io.balsa.raft.Subscription;
import io.balsa.raft.managed.ManagedMember;
import io.balsa.raft.metrics.RaftCounter;
import io.balsa.raft.model.ChangeRejection;
import io.balsa.raft.model.EntryId;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.model.Membership;
import io.balsa.raft.model.MembershipEntry;
import io.balsa.raft.model.Role;
import io.balsa.server.kernel.membership.ClusterAdmin.ClusterChange.AddLearner;
import io.balsa.server.kernel.membership.ClusterAdmin.ClusterChange.Conditional;
import io.balsa.server.kernel.membership.ClusterAdmin.ClusterChange.Transfer;
import io.balsa.server.kernel.request.FailureCauses;
import io.balsa.server.kernel.request.NotAMember;
import io.balsa.server.kernel.request.RequestDeadlines;
import io.balsa.server.kernel.request.RequestFailure;
import io.balsa.server.kernel.request.RetryingRequest;
import io.balsa.wire.v1.Reason;

import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/// Administers the cluster through this member: its membership, leadership and state.
///
/// Futures fail with a [RequestFailure]. While there is no leader or another change is in progress,
/// a request is retried until it times out. Nothing here blocks.
public final class ClusterAdmin {
    private final ManagedMember<?> node;
    private final RequestDeadlines deadlines;

    /// The cluster of `node`.
    public ClusterAdmin(ManagedMember<?> node, RequestDeadlines deadlines) {
        this.node = node;
        this.deadlines = deadlines;
    }

    /// The state of the cluster, as this member knows it.
    public RaftState state() {
        return node.state();
    }

    /// Passes the state to `listener`, now and after every change, one at a time, until the
    /// subscription is closed. The listener must be fast.
    public Subscription watch(Consumer<RaftState> listener) {
        return node.watch(listener);
    }

    /// Whether this member has received a Raft message since startup.
    public boolean wasContacted() {
        return node.counters().of(RaftCounter.MESSAGES_RECEIVED) > 0;
    }

    /// Bootstraps a cluster. Completes when this member has persisted the membership and, if it is
    /// the only voter, has become the leader.
    ///
    /// @param first the initial voters with their addresses, including this member
    public CompletableFuture<MembershipEntry> bootstrap(SortedMap<MemberId, String> first) {
        try {
            MemberAddressCheck.check(first);
        } catch (RequestFailure wrong) {
            return failedFuture(wrong);
        }
        var started = node.membership().bootstrap(Membership.ofVoters(first));
        var settled =
                first.size() == 1
                        ? started.thenCompose(_ ->
                                node.await().leader(Duration.ofNanos(deadlines.timeoutNanos())))
                        : started;
        return explained(settled.thenApply(RaftState::effective));
    }

    /// Changes the cluster. Completes with the new membership.
    ///
    /// @param isCancelled stops the retries
    public CompletableFuture<MembershipEntry> submit(
            Conditional requested, BooleanSupplier isCancelled) {
        var changed =
                new RetryingRequest<MembershipEntry, MembershipEntry>(
                                deadlines,
                                () ->
                                        isCancelled.getAsBoolean()
                                                ? failedFuture(RequestFailure.cancelled())
                                                : attempt(requested),
                                (entry, response) -> response.complete(entry),
                                requested.expected() == null
                                        ? RetryingRequest.Kind.MEMBERSHIP_CHANGE
                                        : RetryingRequest.Kind.CONDITIONAL_CHANGE,
                                UnaryOperator.identity())
                        .start();
        if (requested.request() instanceof AddLearner learner && learner.timeoutNanos() > 0) {
            return changed.thenCompose(entry -> caughtUp(learner, entry));
        }
        return changed;
    }

    private CompletableFuture<MembershipEntry> attempt(Conditional requested) {
        var state = node.state();
        var rejection = state.leader() == null ? NotAMember.rejectionReason(state) : null;
        if (rejection != null) {
            return failedFuture(RequestFailure.rejected(Reason.NO_LEADER, rejection));
        }
        if (requested.request() instanceof Transfer(var to)) {
            return transfer(to, state);
        }
        if (state.role() instanceof Role.Leader) {
            return change(requested, state.effective());
        }
        // This member's state may be stale, so it catches up first.
        return node.read(
                        Consistency.LINEARIZABLE, node::state, RequestOptions.DEFAULT.failingFast())
                .thenCompose(now -> change(requested, now.effective()));
    }

    /// Proposes the change from `present` to the requested membership.
    private CompletableFuture<MembershipEntry> change(
            Conditional requested, MembershipEntry present) {
        var expected = requested.expected();
        if (expected != null && expected.index() > present.index()) {
            var reason = new ChangeRejection.InProgress(expected);
            return failedFuture(
                    new RaftException.ChangeRejected(
                            reason, "this member has not received entry " + expected + " yet"));
        }
        try {
            var change = MembershipChanges.of(requested.request(), present.membership());
            return node.membership().change(change, expected == null ? present.id() : expected);
        } catch (RequestFailure wrong) {
            return failedFuture(wrong);
        }
    }

    /// Completes when this member knows the new leader. The old one steps down before the election,
    /// which its successor can still lose. The transfer is then rejected as transient, and retried.
    private CompletableFuture<MembershipEntry> transfer(@Nullable MemberId to, RaftState before) {
        var steppedDown =
                to == null
                        ? node.membership().transferLeadership()
                        : node.membership().transferLeadership(to);
        return steppedDown
                .thenCompose(_ -> awaitElection(to, before.term()))
                .thenCompose(after -> {
                    var winner = requireNonNull(after.leader());
                    if (to == null ? !winner.equals(before.leader()) : winner.equals(to)) {
                        return completedFuture(after.effective());
                    }
                    return failedFuture(
                            new RaftException.ChangeRejected(
                                    new ChangeRejection.Transferring(winner),
                                    "the leader stepped down, but member %s won the election"
                                            .formatted(winner)));
                });
    }

    /// Waits for the leader of a later term, unless `to` is the leader already.
    private CompletableFuture<RaftState> awaitElection(@Nullable MemberId to, long term) {
        return node.await()
                .until(
                        "the new leader",
                        state ->
                                state.leader() != null
                                        && (state.term() > term || state.leader().equals(to)),
                        Duration.ofNanos(deadlines.timeoutNanos()));
    }

    /// The learner has been added, even if the wait fails.
    private CompletableFuture<MembershipEntry> caughtUp(AddLearner learner, MembershipEntry entry) {
        var timeout = Duration.ofNanos(learner.timeoutNanos());
        return explained(
                        node.membership()
                                .awaitCaughtUp(learner.member(), 0, timeout)
                                .thenApply(_ -> entry))
                .exceptionallyCompose(failure -> failedFuture(RequestFailure.afterWrite(failure)));
    }

    /// Takes a snapshot of this member now. Completes with its last entry.
    public CompletableFuture<EntryId> snapshot() {
        return explained(node.trigger().snapshot());
    }

    private static <T> CompletableFuture<T> explained(CompletionStage<T> response) {
        return response.toCompletableFuture()
                .exceptionallyCompose(failure -> {
                    var cause = FailureCauses.of(failure);
                    return failedFuture(
                            cause instanceof RaftException known
                                    ? RequestFailure.ofChange(known)
                                    : cause);
                });
    }

    /// A request to change the cluster's membership or leader. Requesting a state that already
    /// holds is not an error.
    public sealed interface ClusterChange {
        /// Adds a learner, or changes the address of an existing one.
        ///
        /// @param address its peer address, as `host:port`
        /// @param autoPromote whether to promote it to voter once it has caught up
        /// @param timeoutNanos how long to wait for it to catch up before responding; 0 responds as
        ///   soon as it is a member
        record AddLearner(MemberId member, String address, boolean autoPromote, long timeoutNanos)
                implements ClusterChange {
            /// The default time to wait for the learner to catch up.
            public static final long DEFAULT_TIMEOUT_NANOS = SECONDS.toNanos(60);
        }

        /// Adds a learner with a new, never used id.
        ///
        /// @param address its peer address, as `host:port`
        /// @param autoPromote whether to promote it to voter once it has caught up
        record AddNewMember(String address, boolean autoPromote) implements ClusterChange {}

        /// Promotes learners to voters, each once it has caught up.
        record Promote(SortedSet<MemberId> learners) implements ClusterChange {
            public Promote {
                learners = unmodifiableSortedSet(learners);
            }
        }

        /// Replaces the set of voters. It waits only if there are new ones.
        ///
        /// @param voters the voters with their addresses; an address may be empty for an existing
        ///   member
        /// @param retain whether to keep the former voters as learners
        record ReplaceVoters(SortedMap<MemberId, String> voters, boolean retain)
                implements ClusterChange {
            public ReplaceVoters {
                voters = unmodifiableSortedMap(voters);
            }
        }

        /// Removes voters and learners. Their ids are never used again.
        ///
        /// @param waits whether the leader waits for a majority of the remaining voters, instead of
        ///   rejecting the request at once. It never removes a member without one
        record Remove(SortedSet<MemberId> members, boolean waits) implements ClusterChange {
            public Remove {
                members = unmodifiableSortedSet(members);
            }
        }

        /// Changes the addresses of members.
        ///
        /// @param addresses the new addresses, as `host:port`
        record Move(SortedMap<MemberId, String> addresses) implements ClusterChange {
            public Move {
                addresses = unmodifiableSortedMap(addresses);
            }
        }

        /// Transfers leadership.
        ///
        /// @param to the next leader; null for the voter with the longest log
        record Transfer(@Nullable MemberId to) implements ClusterChange {}

        /// Executes `request`, or rejects it if it would have to wait for a member.
        record Immediate(ClusterChange request) implements ClusterChange {}

        /// A request, optionally conditional on the current membership.
        ///
        /// @param expected the entry of the expected membership; if another is in effect, the
        ///   request is rejected. Null for any
        record Conditional(ClusterChange request, @Nullable EntryId expected) {}

        /// The request without a condition.
        default Conditional unconditional() {
            return new Conditional(this, null);
        }
    }

    /// Validates peer addresses before they enter the log, where a wrong one is hard to correct.
    static final class MemberAddressCheck {
        private MemberAddressCheck() {}

        static void check(SortedMap<MemberId, String> members) throws RequestFailure {
            for (var entry : members.entrySet()) {
                check(entry.getKey(), entry.getValue());
            }
        }

        /// Checks that no other member has one of these addresses. Two members at one address would
        /// shadow each other.
        static void checkFree(SortedMap<MemberId, String> moved, Membership membership)
                throws RequestFailure {
            var all = new TreeMap<>(membership.addresses());
            all.putAll(moved);
            for (var entry : moved.entrySet()) {
                for (var other : all.entrySet()) {
                    if (!other.getKey().equals(entry.getKey())
                            && other.getValue().equals(entry.getValue())) {
                        throw RequestFailure.ofChange(
                                new RaftException.ChangeRejected(
                                        new ChangeRejection.MemberExists(other.getKey()),
                                        ("member %s already has the address %s; remove or"
                                                        + " move it first")
                                                .formatted(other.getKey(), other.getValue())));
                    }
                }
            }
        }

        static void check(MemberId member, String text) throws RequestFailure {
            String problem;
            try {
                var address = Address.parse(text);
                if (address.port() != 0 && !address.isWildcard()) {
                    return;
                }
                problem = "\"%s\" is not an address that peers can connect to".formatted(text);
            } catch (IllegalArgumentException broken) {
                problem = String.valueOf(broken.getMessage());
            }
            throw RequestFailure.rejected(
                    Reason.INVALID, "invalid address for member %s: %s".formatted(member, problem));
        }
    }
}
