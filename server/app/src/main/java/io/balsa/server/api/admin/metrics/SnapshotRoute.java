package io.balsa.server.api.admin.metrics;

import static java.util.concurrent.CompletableFuture.completedStage;

import io.balsa.server.net.http.HttpHandler;
import io.balsa.server.net.http.HttpRequest;
import io.balsa.server.net.http.HttpResponse;
import io.balsa.server.net.http.Json;
import io.balsa.server.telemetry.metrics.SnapshotState;

import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/// `GET /metrics/snapshot`: the composition of this member's latest snapshot.
public record SnapshotRoute(Supplier<SnapshotState> snapshots) implements HttpHandler {
    @Override
    public CompletionStage<HttpResponse> handle(HttpRequest request) {
        var now = snapshots.get();
        return completedStage(
                Json.response(
                        200,
                        body ->
                                body.put("base_bytes", now.chain().baseBytes())
                                        .put("deltas", now.chain().deltas())
                                        .put("delta_bytes", now.chain().deltaBytes())
                                        .put("merges", now.merges())
                                        .put("failed_merges", now.failedMerges())));
    }
}
