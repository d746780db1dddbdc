package io.balsa.server.service.join;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static java.util.concurrent.CompletableFuture.failedFuture;

import io.balsa.raft.transport.Identity;
import io.balsa.server.service.request.FailureCategory;
import io.balsa.server.service.request.RequestFailure;
import io.balsa.wire.v1.JoinRequest;

import java.util.concurrent.CompletableFuture;

/// Keeps a cluster of one from growing while its member would found another cluster after the loss
/// of its disk. That is the case if it expects one voter, and has no join address that leads to
/// another process: without data, it could not tell that start from its first.
public record LoneBootstrapCheck(PeerNetwork network, Applicant self) {
    /// Fails with the remedy if the cluster of this sole voter must not grow.
    CompletableFuture<?> permitGrowth(Identity member) {
        if (self.expectedVoters() != 1) {
            return completedFuture(true);
        }
        return PeerSurvey.of(network, self.otherJoinAddresses(), JoinRequest.getDefaultInstance())
                .thenApply(survey -> survey.without(member))
                .thenCompose(others ->
                        others.isComplete() && others.responses().isEmpty()
                                ? failedFuture(rejection())
                                : completedFuture(true));
    }

    private RequestFailure rejection() {
        var remedy =
                self.joinAddresses().isEmpty()
                        ? "in place of cluster.bootstrap or the list of initial members"
                        : "or with --expect set to the new size";
        return RequestFailure.rejected(
                FailureCategory.CHANGE_REJECTED,
                ("%s would found a second cluster if it lost its disk. Restart it with --join"
                                + " that lists the other machines, %s")
                        .formatted(self, remedy));
    }
}
