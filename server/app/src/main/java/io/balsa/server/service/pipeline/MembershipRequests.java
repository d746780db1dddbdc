package io.balsa.server.service.pipeline;

import static java.util.concurrent.CompletableFuture.failedFuture;

import io.balsa.raft.core.MemberId;
import io.balsa.raft.core.MembershipEntry;
import io.balsa.server.service.membership.GroupAdministration;
import io.balsa.server.service.membership.GroupRequest;
import io.balsa.server.service.request.FailureCategory;
import io.balsa.server.service.request.RequestFailure;

import java.util.SortedMap;
import java.util.concurrent.CompletableFuture;

/// Creates the requests that change the members or the leader of the cluster, for all APIs.
///
/// @param isJoining is this member configured to join a cluster that exists (`cluster.join`)?
/// @param hasListened completes when the members of a cluster that this member belongs to have had
///   the time to contact it since it started
public record MembershipRequests(
        GroupAdministration group, boolean isJoining, CompletableFuture<?> hasListened) {

    /// The result is the new membership.
    public Request<MembershipEntry> request(GroupRequest.Conditional change) {
        return Request.of(call -> group.ask(change, call::isCancelled))
                .loggedAs(AuditEvent.change("change the cluster:", change.request()));
    }

    /// Founds a cluster.
    ///
    /// A member that joins, or whose disk was wiped, is as empty as a new one, and does not know
    /// its cluster's users. Nobody may make it the leader of another cluster, with its id and its
    /// certificate. So it first listens for other members.
    ///
    /// @param voters with their peer addresses, including this member
    public Request<MembershipEntry> found(SortedMap<MemberId, String> voters) {
        return Request.of(
                        call -> {
                            if (isJoining) {
                                throw exists(
                                        "this member joins a cluster that exists (cluster.join):"
                                                + " add it there instead");
                            }
                            return group.state().lastEntry().index() == 0
                                    ? hasListened.thenCompose(_ -> foundUnlessKnown(call, voters))
                                    : group.found(voters);
                        })
                .loggedAs(AuditEvent.change("found a cluster of", voters));
    }

    private CompletableFuture<MembershipEntry> foundUnlessKnown(
            Call call, SortedMap<MemberId, String> voters) {
        if (call.isCancelled()) {
            return failedFuture(RequestFailure.cancelled());
        }
        return group.wasContacted()
                ? failedFuture(
                        exists(
                                "members of a cluster that exists have contacted this one: it"
                                        + " cannot found another"))
                : group.found(voters);
    }

    private static RequestFailure exists(String message) {
        return RequestFailure.refused(FailureCategory.ALREADY_FOUNDED, message);
    }
}
