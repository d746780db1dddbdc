package io.balsa.server.api.admin.health;

import static java.util.concurrent.CompletableFuture.completedStage;

import io.balsa.raft.RaftState;
import io.balsa.raft.model.MembershipStatus;
import io.balsa.server.net.http.HttpHandler;
import io.balsa.server.net.http.HttpRequest;
import io.balsa.server.net.http.HttpResponse;
import io.balsa.server.net.http.Json;
import io.balsa.server.net.http.RoleNames;

import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/// `GET /status`: the role of this member. Works without a leader.
final class StatusRoute implements HttpHandler {
    private final Supplier<RaftState> state;

    StatusRoute(Supplier<RaftState> state) {
        this.state = state;
    }

    @Override
    public CompletionStage<HttpResponse> handle(HttpRequest request) {
        var now = state.get();
        return completedStage(
                Json.response(
                        200,
                        body ->
                                body.put("node_id", now.member().value())
                                        .put("role", role(now))
                                        .put("term", now.term())
                                        .put("applied_index", now.appliedIndex())));
    }

    /// A member that is not in a cluster is reported as standalone.
    private static String role(RaftState state) {
        return state.membershipStatus() == MembershipStatus.NOT_A_MEMBER
                ? "Standalone"
                : RoleNames.name(state);
    }
}
