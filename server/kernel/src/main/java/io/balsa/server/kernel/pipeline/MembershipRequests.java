package io.balsa.server.kernel.pipeline;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static java.util.concurrent.CompletableFuture.failedFuture;

import io.balsa.raft.model.MemberId;
import io.balsa.raft.model.MembershipEntry;
import io.balsa.server.kernel.auth.RootPassword;
import io.balsa.server.kernel.backup.archive.Archive;
import io.balsa.server.kernel.membership.ClusterAdmin;
import io.balsa.server.kernel.membership.ClusterAdmin.ClusterChange;
import io.balsa.server.kernel.request.RequestFailure;
import io.balsa.wire.v1.Reason;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.util.List;
import java.util.SortedMap;
import java.util.concurrent.CompletableFuture;

/// Creates the requests that change the cluster's membership or leader, for all APIs.
///
/// @param isJoining whether this member is configured to join an existing cluster (`cluster.join`)
/// @param rootPassword who may bootstrap a cluster; null if the admin policy decides that
/// @param hasListened completes once the peers of any cluster that this member belongs to have had
///   time to contact it after startup
/// @param backups the destination of the continuous backup; null if there is none
/// @param cluster the id that a new cluster would have
public record MembershipRequests(
        ClusterAdmin admin,
        boolean isJoining,
        @Nullable RootPassword rootPassword,
        CompletableFuture<?> hasListened,
        @Nullable Archive backups,
        long cluster) {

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
                                            .thenCompose(_ -> requireNoBackup(call))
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

    /// If all disks are lost, only the backup shows that there was a cluster.
    private CompletableFuture<Boolean> requireNoBackup(Call call) {
        if (backups == null) {
            return completedFuture(true);
        }
        return call.compute(() -> {
            List<String> timelines;
            try {
                timelines = Archive.namedLike(cluster, backups.timelineNames());
            } catch (IOException failure) {
                throw RequestFailure.rejected(
                        Reason.CHANGE_REJECTED,
                        "backup.url cannot be read (%s), and may hold the backup of a lost cluster"
                                .formatted(failure.getMessage()));
            }
            if (!timelines.isEmpty()) {
                throw RequestFailure.rejected(
                        Reason.CHANGE_REJECTED,
                        ("backup.url holds the backup of a cluster with this name, in %s. Restore"
                                        + " it with 'balsa restore', or set a new backup.url or"
                                        + " cluster.name")
                                .formatted(timelines));
            }
            return true;
        });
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
