package io.balsa.server.service.join;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static java.util.concurrent.CompletableFuture.failedFuture;

import io.balsa.kv.store.model.MemberAttributes;
import io.balsa.raft.core.Membership;
import io.balsa.raft.core.MembershipEntry;
import io.balsa.raft.node.Consistency;
import io.balsa.raft.node.RaftState;
import io.balsa.server.service.membership.ClusterAdmin;
import io.balsa.server.service.membership.ClusterChange.AddNewMember;
import io.balsa.server.service.membership.ClusterChange.Conditional;
import io.balsa.server.service.request.FailureCategory;
import io.balsa.server.service.request.FailureCauses;
import io.balsa.server.service.request.RequestFailure;
import io.balsa.server.service.store.ReplicatedStore;
import io.balsa.wire.v1.JoinRequest;
import io.balsa.wire.v1.JoinResponse;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.function.Predicate;

/// Serves the requests of [ClusterJoin], which arrive on the peer port. Thread-safe; never blocks.
public final class JoinRequests {
    /// The peer port may be open to everyone.
    private static final int IN_FLIGHT_MAX = 16;

    /// Members that have added themselves may never start, and each must be removed by hand.
    private static final int AWAITING_PROMOTION_MAX = 2;

    private static final Logger LOG = LoggerFactory.getLogger(JoinRequests.class);

    private final long cluster;
    private final ReplicatedStore store;
    private final ClusterAdmin admin;
    private final Policy policy;
    private final JoinAudit audit;
    private final Semaphore capacity = new Semaphore(IN_FLIGHT_MAX);

    /// Who may add itself to the cluster.
    ///
    /// @param authenticatesPeers whether the peer port admits only callers with a trusted
    ///   certificate or the shared secret, which is sufficient
    /// @param requiresCertificates whether clients need a certificate to change the membership
    /// @param adminToken whether a token is the admin token; null if there is none
    public record Policy(
            boolean authenticatesPeers,
            boolean requiresCertificates,
            @Nullable Predicate<String> adminToken) {
        /// An open peer port must not allow what the client port forbids.
        private boolean permits(JoinRequest request, boolean isAuthEnabled) {
            if (authenticatesPeers) {
                return true;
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
            Policy policy,
            JoinAudit audit) {
        this.audit = audit;
        this.cluster = cluster;
        this.store = store;
        this.admin = admin;
        this.policy = policy;
    }

    /// Never fails: errors are a part of the response.
    ///
    /// @param caller its certificate and address, for the audit log
    public CompletableFuture<JoinResponse> serve(JoinRequest request, String caller) {
        if (!capacity.tryAcquire()) {
            var busy =
                    RequestFailure.rejected(FailureCategory.OVERLOADED, "too many join requests");
            return completedFuture(error(busy));
        }
        CompletableFuture<JoinResponse> response =
                switch (request.getAction()) {
                    case DESCRIBE -> completedFuture(list(store.state().membership()));
                    case LIST -> current().thenApply(state -> list(state.membership()));
                    case ADD -> current().thenCompose(state -> add(request, state, caller));
                    case UNRECOGNIZED ->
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
                                : failedFuture(
                                        RequestFailure.rejected(
                                                FailureCategory.CHANGE_REJECTED,
                                                "the membership is changing")));
    }

    private CompletableFuture<JoinResponse> add(
            JoinRequest request, RaftState state, String caller) {
        var address = request.getPeerAddress();
        if (state.membership().addresses().containsValue(address)) {
            return completedFuture(list(state.membership()));
        }
        return submit(request, state)
                .whenComplete((_, failure) -> audit.record(caller, address, failure))
                .thenApply(entry -> {
                    LOG.info("added the member at {}, at its own request", address);
                    return list(entry.membership());
                });
    }

    /// The change is conditional, so that concurrent requests cannot all pass the checks.
    private CompletableFuture<MembershipEntry> submit(JoinRequest request, RaftState state) {
        if (!policy.permits(request, store.auth().isEnabled())) {
            return failedFuture(denied());
        }
        for (var member : list(state.membership()).getMembersList()) {
            if (!member.getName().isEmpty() && member.getName().equals(request.getName())) {
                return failedFuture(nameTaken(member));
            }
        }
        var waiting = state.membership().promotable();
        if (waiting.size() >= AWAITING_PROMOTION_MAX) {
            return failedFuture(
                    RequestFailure.rejected(
                            FailureCategory.CHANGE_REJECTED,
                            "the members %s have not caught up yet: start or remove them first"
                                    .formatted(waiting)));
        }
        var change = new AddNewMember(request.getPeerAddress(), true);
        return admin.submit(new Conditional(change, state.effective().id()), () -> false);
    }

    private static RequestFailure denied() {
        return RequestFailure.rejected(
                FailureCategory.PERMISSION_DENIED,
                "this member may not add itself to the cluster. Let an administrator add its peer"
                        + " URL with 'etcdctl member add', and start it again; or give all members"
                        + " peer certificates (peer_tls) or cluster.secret_file. If only"
                        + " admin.token_file protects the cluster, the same token is sufficient");
    }

    private static RequestFailure nameTaken(JoinResponse.Member member) {
        return RequestFailure.invalid(
                "member %d at %s is already named \"%s\": remove it, or choose another name"
                        .formatted(member.getId(), member.getPeerAddress(), member.getName()));
    }

    private JoinResponse list(Membership membership) {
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
                        && (known.category() == FailureCategory.INVALID
                                || known.category() == FailureCategory.PERMISSION_DENIED);
        return JoinResponse.newBuilder()
                .setError(String.valueOf(cause.getMessage()))
                .setIsRetryable(!isFinal)
                .build();
    }
}
