package io.balsa.server.api.admin.health;

import io.balsa.raft.core.DiskState;
import io.balsa.server.net.http.HttpHandler;
import io.balsa.server.net.http.HttpRequest;
import io.balsa.server.net.http.HttpResponse;
import io.balsa.server.net.http.Json;
import io.balsa.server.service.health.ApplyProbe;
import io.balsa.server.service.health.DiskProbe;
import io.balsa.server.service.request.NotAMember;
import io.balsa.server.service.store.ReplicatedStore;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/// `GET /health`: 200 if the apply thread and the disk work, otherwise 503. Only the field
/// `health`, which etcd clients read, reflects the cluster: it is `false` without a leader, and
/// during any alarm that `?exclude=` does not name.
///
/// A full disk or store is reported with 200, because a restart would not free any space.
final class HealthRoute implements HttpHandler {
    private final ReplicatedStore store;
    private final DiskProbe disk;
    private final ApplyProbe apply;

    HealthRoute(ReplicatedStore store, DiskProbe disk, ApplyProbe apply) {
        this.apply = apply;
        this.store = store;
        this.disk = disk;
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
                .thenCombineAsync(
                        apply.problem(),
                        (ofDisk, ofApply) -> render(ofDisk.or(() -> ofApply), isLocal, excluded),
                        request.connection().eventLoop());
    }

    private String reason(boolean isLocal, List<String> excluded) {
        if (!store.divergedFrom().isEmpty() && !excluded.contains("CORRUPT")) {
            return "ALARM CORRUPT";
        }
        if (store.isFull() && !excluded.contains("NOSPACE")) {
            return "ALARM NOSPACE";
        }
        var state = store.state();
        if (NotAMember.isRemoved(state)) {
            return "REMOVED FROM THE CLUSTER";
        }
        return isLocal || state.leader() != null ? "" : "RAFT NO LEADER";
    }

    private HttpResponse render(Optional<String> problem, boolean isLocal, List<String> excluded) {
        var now = store.state();
        var reason = problem.orElseGet(() -> reason(isLocal, excluded));
        return Json.response(
                problem.isEmpty() ? 200 : 503,
                body -> {
                    body.put("health", Boolean.toString(reason.isEmpty()));
                    body.put("reason", reason);
                    body.put("status", problem.isEmpty() ? "healthy" : "unhealthy");
                    body.put("node_id", now.member().value());
                    if (now.disk() != DiskState.WRITABLE) {
                        body.put("disk", now.disk().name().toLowerCase(Locale.ROOT));
                    }
                    problem.ifPresent(message -> body.put("error", message));
                });
    }
}
