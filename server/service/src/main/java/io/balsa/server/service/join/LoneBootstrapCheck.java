package io.balsa.server.service.join;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static java.util.concurrent.CompletableFuture.failedFuture;

import io.balsa.raft.transport.Identity;
import io.balsa.server.service.request.FailureCategory;
import io.balsa.server.service.request.RequestFailure;
import io.balsa.wire.v1.JoinRequest;

import java.util.concurrent.CompletableFuture;

/// Keeps a cluster of one from growing while its member would found another cluster after the loss
/// of its disk. That is the case if it expects one voter, and its join addresses lead only to
/// itself: without data, it could not tell that start from its first.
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
        return RequestFailure.rejected(
                FailureCategory.CHANGE_REJECTED,
                ("%s would found a second cluster if it lost its disk. Restart it with --join"
                                + " that lists the other machines, or with --expect set to the new"
                                + " size")
                        .formatted(self));
    }
}
