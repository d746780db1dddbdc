package io.balsa.server.kernel.pipeline;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static java.util.concurrent.CompletableFuture.failedFuture;

import io.balsa.raft.model.MemberId;
import io.balsa.raft.model.MembershipEntry;
import io.balsa.server.kernel.auth.RootPassword;
import io.balsa.server.kernel.membership.ClusterAdmin;
import io.balsa.server.kernel.membership.ClusterAdmin.ClusterChange;
import io.balsa.server.kernel.request.RequestFailure;
import io.balsa.wire.v1.Reason;

import org.jspecify.annotations.Nullable;

import java.util.SortedMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/// Creates the requests that change the cluster's membership or leader, for all APIs.
public final class MembershipRequests {
    private final ClusterAdmin admin;
    private final boolean isJoining;
    private final @Nullable RootPassword rootPassword;
    private final CompletableFuture<?> hasListened;
    private volatile Function<Call, CompletableFuture<?>> bootstrapCheck =
            _ -> completedFuture(true);

    /// @param isJoining whether this member is configured to join an existing cluster
    /// @param rootPassword who may bootstrap a cluster; null if the admin policy decides that
    /// @param hasListened completes once the peers of any cluster that this member belongs to have
    ///   had time to contact it after startup
    public MembershipRequests(
            ClusterAdmin admin,
            boolean isJoining,
            @Nullable RootPassword rootPassword,
            CompletableFuture<?> hasListened) {
        this.admin = admin;
        this.isJoining = isJoining;
        this.rootPassword = rootPassword;
        this.hasListened = hasListened;
    }

    public ClusterAdmin admin() {
        return admin;
    }

    /// Makes a bootstrap wait for `check`, which fails if a cluster has existed here before.
    public void checkBootstrapsWith(Function<Call, CompletableFuture<?>> check) {
        bootstrapCheck = check;
    }

    /// The result is the new membership.
    public Request<MembershipEntry> request(ClusterChange.Conditional change) {
        return Request.of(call -> admin.submit(change, call::isCancelled))
                .loggedAs(AuditEvent.change("change the cluster:", change.request()));
    }

    /// Bootstraps a cluster.
    ///
    /// A member that is joining, or whose disk was wiped, is as empty as a new one and does not
    /// know its cluster's users. No one must be able to make it the leader of a second cluster,
    /// with its id and certificate. So it first waits to see whether peers contact it.
    ///
    /// @param voters with their peer addresses, including this member
    public Request<MembershipEntry> bootstrap(SortedMap<MemberId, String> voters) {
        return Request.of(
                        call -> {
                            if (isJoining) {
                                throw exists(
                                        "this member is configured to join an existing cluster"
                                                + " (cluster.join): add it there instead");
                            }
                            return admin.state().lastEntry().index() == 0
                                    ? authorize(call)
                                            .thenCompose(_ -> hasListened)
                                            .thenCompose(_ -> bootstrapCheck.apply(call))
                                            .thenCompose(
                                                    _ -> bootstrapUnlessContacted(call, voters))
                                    : admin.bootstrap(voters);
                        })
                .loggedAs(AuditEvent.change("bootstrap a cluster of", voters));
    }

    /// An empty member has no users, so the caller sends the password in place of a token.
    private CompletableFuture<Boolean> authorize(Call call) {
        if (rootPassword == null) {
            return completedFuture(true);
        }
        return rootPassword
                .isKnownBy(call.networkRequester(), call.token())
                .thenCompose(isKnown ->
                        isKnown
                                ? completedFuture(true)
                                : failedFuture(
                                        RequestFailure.rejected(
                                                Reason.UNAUTHENTICATED,
                                                "this operation requires the password in"
                                                        + " auth.root_password_file: send"
                                                        + " \"Authorization: Bearer PASSWORD\"")));
    }

    private CompletableFuture<MembershipEntry> bootstrapUnlessContacted(
            Call call, SortedMap<MemberId, String> voters) {
        if (call.isCancelled()) {
            return failedFuture(RequestFailure.cancelled());
        }
        return admin.wasContacted()
                ? failedFuture(
                        exists(
                                "members of an existing cluster have contacted this member: it"
                                        + " cannot bootstrap another"))
                : admin.bootstrap(voters);
    }

    private static RequestFailure exists(String message) {
        return RequestFailure.rejected(Reason.ALREADY_BOOTSTRAPPED, message);
    }
}
