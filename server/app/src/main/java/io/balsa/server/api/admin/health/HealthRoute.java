package io.balsa.server.api.admin.health;

import static java.util.concurrent.CompletableFuture.completedStage;

import io.balsa.raft.model.DiskState;
import io.balsa.server.net.http.HttpHandler;
import io.balsa.server.net.http.HttpRequest;
import io.balsa.server.net.http.HttpResponse;
import io.balsa.server.net.http.Json;
import io.balsa.server.service.health.ApplyProbe;
import io.balsa.server.service.health.DiskProbe;
import io.balsa.server.service.health.HealthMonitor;
import io.balsa.server.service.health.LeaderPresence;
import io.balsa.server.service.member.Member;
import io.balsa.server.service.request.FailureCauses;
import io.balsa.server.service.request.NotAMember;
import io.balsa.server.service.store.ReplicatedStore;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/// `GET /health`, as in etcd: 200 if the member works, no alarm is active and the cluster serves a
/// linearizable read, otherwise 503. `?exclude=` names alarms to ignore, and `?serializable=true`
/// leaves out the cluster.
///
/// It is not meant for liveness probes, because a restart brings back neither a quorum nor space.
final class HealthRoute implements HttpHandler {
    private final ReplicatedStore store;
    private final DiskProbe disk;
    private final ApplyProbe apply;
    private final LeaderPresence leader;
    private final HealthMonitor health;
    private final boolean showsDetails;

    /// @param showsDetails whether the body has more than etcd's two fields
    HealthRoute(Member member, boolean showsDetails) {
        this.store = member.store();
        this.disk = member.diskProbe();
        this.apply = member.applyProbe();
        this.leader = member.leaderPresence();
        this.health = member.health();
        this.showsDetails = showsDetails;
    }

    /// The disk's failure, if any.
    CompletionStage<Optional<String>> problem() {
        return disk.problem()
                .thenApply(probed ->
                        store.state().disk() == DiskState.STALLED
                                ? Optional.of(
                                        "the disk is stalled: a write to the log has not completed")
                                : probed);
    }

    @Override
    public CompletionStage<HttpResponse> handle(HttpRequest request) {
        var isLocal = request.parameter("serializable").orElse("").equals("true");
        var excluded = List.of(request.parameter("exclude").orElse("").split(","));
        return problem()
                .thenCombine(
                        apply.problem(),
                        (ofDisk, ofApply) -> ofDisk.or(() -> ofApply).or(() -> alarm(excluded)))
                .thenCompose(
                        own -> own.isPresent() || isLocal ? completedStage(own) : clusterProblem())
                .thenApplyAsync(this::render, request.connection().eventLoop());
    }

    private Optional<String> alarm(List<String> excluded) {
        if (!store.divergedFrom().isEmpty() && !excluded.contains("CORRUPT")) {
            return Optional.of("ALARM CORRUPT");
        }
        var isFull = store.isFull() || store.state().disk() == DiskState.FULL;
        if (isFull && !excluded.contains("NOSPACE")) {
            return Optional.of("ALARM NOSPACE");
        }
        return NotAMember.isRemoved(store.state())
                ? Optional.of("REMOVED FROM THE CLUSTER")
                : Optional.empty();
    }

    private CompletionStage<Optional<String>> clusterProblem() {
        if (!leader.hasLeader()) {
            var why = health.whyNoLeader();
            return completedStage(
                    Optional.of("RAFT NO LEADER" + (why.isEmpty() ? "" : ": " + why)));
        }
        return store.catchUp()
                .handle((_, failure) ->
                        Optional.ofNullable(failure)
                                .map(cause ->
                                        "RANGE ERROR:" + FailureCauses.of(cause).getMessage()));
    }

    private HttpResponse render(Optional<String> problem) {
        return Json.response(
                problem.isEmpty() ? 200 : 503,
                body -> {
                    body.put("health", Boolean.toString(problem.isEmpty()));
                    body.put("reason", problem.orElse(""));
                    if (showsDetails) {
                        var now = store.state();
                        body.put("status", problem.isEmpty() ? "healthy" : "unhealthy");
                        body.put("node_id", now.member().value());
                        if (now.disk() != DiskState.WRITABLE) {
                            body.put("disk", now.disk().name().toLowerCase(Locale.ROOT));
                        }
                    }
                });
    }
}
