package io.balsa.server.api.admin.health;

import static java.util.concurrent.TimeUnit.NANOSECONDS;

import io.balsa.raft.model.MemberId;
import io.balsa.server.net.http.HttpHandler;
import io.balsa.server.net.http.HttpRequest;
import io.balsa.server.net.http.HttpResponse;
import io.balsa.server.net.http.Json;
import io.balsa.server.service.health.Readiness;

import java.util.concurrent.CompletionStage;

/// `GET /ready`: whether this member can serve a linearizable read now, which it tests by serving
/// one.
///
/// The status is always 200, for clients that read the body. With `?status`, it is 503 if the
/// member is not ready, for probes that only check the status.
final class ReadyRoute implements HttpHandler {
    private final MemberId self;
    private final Readiness readiness;

    ReadyRoute(MemberId self, Readiness readiness) {
        this.self = self;
        this.readiness = readiness;
    }

    @Override
    public CompletionStage<HttpResponse> handle(HttpRequest request) {
        var unready = request.parameter("status").isPresent() ? 503 : 200;
        return readiness.probe().thenApply(report -> render(report, unready));
    }

    private HttpResponse render(Readiness.Report report, int unready) {
        return Json.response(
                report.isReady() ? 200 : unready,
                body -> {
                    body.put("ready", report.isReady());
                    body.put("mode", "linearizable-read");
                    body.put("node_id", self.value());
                    body.putObject("details")
                            .put("probe_latency_ms", NANOSECONDS.toMillis(report.latencyNanos()))
                            .put("last_error", report.error())
                            .put("checked_at_unix_ms", report.checkedAtMillis());
                });
    }
}
