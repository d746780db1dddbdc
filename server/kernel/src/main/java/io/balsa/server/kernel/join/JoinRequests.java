package io.balsa.server.kernel.join;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static java.util.concurrent.CompletableFuture.failedFuture;

import io.balsa.kv.store.command.Command.PublishMember;
import io.balsa.kv.store.model.MemberAttributes;
import io.balsa.raft.Consistency;
import io.balsa.raft.RaftState;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.model.Membership;
import io.balsa.raft.model.Role;
import io.balsa.server.kernel.health.HealthMonitor;
import io.balsa.server.kernel.membership.ClusterAdmin;
import io.balsa.server.kernel.membership.ClusterAdmin.ClusterChange.AddNewMember;
import io.balsa.server.kernel.membership.ClusterAdmin.ClusterChange.Conditional;
import io.balsa.server.kernel.request.FailureCauses;
import io.balsa.server.kernel.request.RequestFailure;
import io.balsa.server.kernel.runtime.Scheduler;
import io.balsa.server.kernel.store.ReplicatedStore;
import io.balsa.wire.v1.JoinRequest;
import io.balsa.wire.v1.JoinResponse;
import io.balsa.wire.v1.Reason;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.function.Predicate;
import java.util.function.Supplier;

/// Serves processes that want to join the cluster, or to learn the id under which they were added.
/// Their requests arrive on the peer port. Thread-safe; never blocks.
public final class JoinRequests {
    /// The peer port may be open to everyone.
    private static final int IN_FLIGHT_MAX = 16;

    private static final Logger LOG = LoggerFactory.getLogger(JoinRequests.class);

    private final long cluster;
    private final ReplicatedStore store;
    private final ClusterAdmin admin;
    private final HealthMonitor health;
    private final Scheduler clock;
    private final Policy policy;
    private final JoinAudit audit;
    private final Semaphore capacity = new Semaphore(IN_FLIGHT_MAX);
    private final Semaphore adding = new Semaphore(1);
    private volatile @Nullable Replacer replacer;

    /// Who may add itself to the cluster.
    ///
    /// @param allowsSelfJoin false if only an administrator may add members
    /// @param authenticatesPeers whether the peer port admits only callers with a trusted
    ///   certificate or the shared secret, which is sufficient
    /// @param requiresCertificates whether clients need a certificate to change the membership
    /// @param adminToken whether a token is the admin token; null if there is none
    public record Policy(
            boolean allowsSelfJoin,
            boolean authenticatesPeers,
            boolean requiresCertificates,
            @Nullable Predicate<String> adminToken) {
        /// An open peer port must not allow what the client port forbids.
        private boolean permits(JoinRequest request, boolean isAuthEnabled) {
            if (!allowsSelfJoin || authenticatesPeers) {
                return allowsSelfJoin;
            }
            return !isAuthEnabled
                    && !requiresCertificates
                    && (adminToken == null || adminToken.test(request.getAdminToken()));
        }
    }

    public JoinRequests(
            long cluster,
            ReplicatedStore store,
            ClusterAdmin admin,
            HealthMonitor health,
            Scheduler clock,
            Policy policy,
            JoinAudit audit) {
        this.audit = audit;
        this.cluster = cluster;
        this.store = store;
        this.admin = admin;
        this.health = health;
        this.clock = clock;
        this.policy = policy;
    }

    /// Lets `other` remove the members that keep a joining one out.
    public void replaceMembersWith(Replacer other) {
        replacer = other;
    }

    /// Never fails: errors are a part of the response.
    ///
    /// @param caller its certificate and address, for the audit log
    /// @param growth fails with the remedy if the cluster of this sole voter must not grow
    public CompletableFuture<JoinResponse> serve(
            JoinRequest request, String caller, Supplier<CompletableFuture<?>> growth) {
        if (!capacity.tryAcquire()) {
            var busy = RequestFailure.rejected(Reason.OVERLOADED, "too many join requests");
            return completedFuture(error(busy));
        }
        CompletableFuture<JoinResponse> response =
                switch (request.getAction()) {
                    case LIST -> current().thenApply(state -> list(state.membership()));
                    case ADD -> addExclusively(request, caller, growth);
                    case DESCRIBE, READ, UNRECOGNIZED ->
                            failedFuture(RequestFailure.invalid("unknown request: upgrade Balsa"));
                };
        return response.exceptionally(JoinRequests::error)
                .whenComplete((_, _) -> capacity.release());
    }

    /// The members as of now. An uncommitted membership may be lost, and its new id given again.
    private CompletableFuture<RaftState> current() {
        return store.queryAsCluster(_ -> store.state(), Consistency.LINEARIZABLE)
                .thenCompose(state ->
                        state.committed().equals(state.effective())
                                        && state.lastEntry().index() >= state.appliedIndex()
                                ? completedFuture(state)
                                : failedFuture(retryable("the membership is changing")));
    }

    /// Requests are served one at a time, so that each sees the name of the one before.
    private CompletableFuture<JoinResponse> addExclusively(
            JoinRequest request, String caller, Supplier<CompletableFuture<?>> growth) {
        if (request.getCluster() != cluster) {
            return failedFuture(retryable("it is a member of another cluster"));
        }
        if (!MemberAttributes.isValidName(request.getName())) {
            return failedFuture(RequestFailure.invalid("invalid member name"));
        }
        if (!adding.tryAcquire()) {
            return failedFuture(retryable("another member is joining"));
        }
        return permitGrowth(growth)
                .thenCompose(_ -> add(request, caller))
                .thenApply(id ->
                        JoinResponse.newBuilder()
                                .setCluster(cluster)
                                .setMemberId(id.value())
                                .build())
                .whenComplete((_, _) -> adding.release());
    }

    private CompletableFuture<?> permitGrowth(Supplier<CompletableFuture<?>> growth) {
        return !policy.allowsSelfJoin || store.state().membership().voters().size() > 1
                ? completedFuture(true)
                : growth.get();
    }

    private CompletableFuture<MemberId> add(JoinRequest request, String caller) {
        return current().thenComposeAsync(state -> add(request, state, caller), clock);
    }

    private CompletableFuture<MemberId> add(JoinRequest request, RaftState state, String caller) {
        var replacing = replacer;
        var replaces = replacing != null;
        if (replaces && !(state.role() instanceof Role.Leader)) {
            return failedFuture(retryable("it is not the leader"));
        }
        var admission =
                new JoinCheck(request, state.membership(), store.members(), health, replaces);
        var own = admission.unusedId();
        var isPermitted = policy.permits(request, store.auth().isEnabled());
        if (own != null && (!isPermitted || !replaces) && admission.isUnnamed(own)) {
            return completedFuture(own); // An operator has added it.
        }
        if (!isPermitted) {
            return audited(failedFuture(denied()), request, caller);
        }
        var obstacles = admission.obstacles();
        if (!obstacles.isEmpty()) {
            return replacing != null
                    ? replacing.removeFirst(obstacles, state).thenCompose(_ -> add(request, caller))
                    : audited(failedFuture(admission.rejection()), request, caller);
        }
        var added =
                own != null
                        ? completedFuture(own)
                        : audited(submit(request, state), request, caller);
        return replaces ? added.thenCompose(id -> reserveName(id, request.getName())) : added;
    }

    private <T> CompletableFuture<T> audited(
            CompletableFuture<T> addition, JoinRequest request, String caller) {
        return addition.whenComplete(
                (_, failure) -> audit.record(caller, request.getPeerAddress(), failure));
    }

    /// The change is conditional, so that concurrent requests cannot all pass the checks.
    private CompletableFuture<MemberId> submit(JoinRequest request, RaftState state) {
        var change = new AddNewMember(request.getPeerAddress(), true);
        return admin.submit(new Conditional(change, state.effective().id()), () -> false)
                .thenApply(entry -> {
                    var id = entry.membership().members().last();
                    LOG.info(
                            "added member {} at {} as a learner, at its own request",
                            id,
                            request.getPeerAddress());
                    return id;
                });
    }

    /// A member publishes its name only once it is a voter. Until then, another could take it.
    private CompletableFuture<MemberId> reserveName(MemberId id, String name) {
        var isNamed = store.members().getOrDefault(id, MemberAttributes.NONE).hasStarted();
        return isNamed || name.isEmpty()
                ? completedFuture(id)
                : store.executeAsCluster(new PublishMember(id, name, List.of())).thenApply(_ -> id);
    }

    private static RequestFailure retryable(String why) {
        return RequestFailure.rejected(Reason.CHANGE_REJECTED, why);
    }

    private RequestFailure denied() {
        var alternative =
                policy.allowsSelfJoin
                        ? "; or give all members peer certificates (peer_tls) or"
                                + " cluster.secret_file. If only admin.token_file protects the"
                                + " cluster, the same token is sufficient"
                        : ". The cluster runs with 'balsa etcd' or admin.self_join = false";
        return RequestFailure.rejected(
                Reason.PERMISSION_DENIED,
                "this member may not add itself to the cluster. Let an administrator add its peer"
                        + " URL with 'etcdctl member add', and start it again"
                        + alternative);
    }

    /// The cluster and these members, with their names.
    public JoinResponse list(Membership membership) {
        var response = JoinResponse.newBuilder().setCluster(cluster);
        var attributes = store.members();
        membership
                .addresses()
                .forEach((id, address) ->
                        response.addMembersBuilder()
                                .setId(id.value())
                                .setPeerAddress(address)
                                .setName(
                                        attributes.getOrDefault(id, MemberAttributes.NONE).name()));
        return response.build();
    }

    private static JoinResponse error(Throwable failure) {
        var cause = FailureCauses.of(failure);
        var isFinal =
                cause instanceof RequestFailure known
                        && (known.reason() == Reason.INVALID
                                || known.reason() == Reason.PERMISSION_DENIED);
        return JoinResponse.newBuilder()
                .setError(String.valueOf(cause.getMessage()))
                .setIsRetryable(!isFinal)
                .build();
    }
}
