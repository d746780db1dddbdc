package io.balsa.server.api.admin;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.balsa.server.api.binding.Json;
import io.balsa.server.api.metrics.RecentMetrics;
import io.balsa.server.api.metrics.ServerMetrics;
import io.balsa.server.kernel.pipeline.Request;
import io.balsa.server.port.http.BadRequest;
import io.balsa.server.port.http.HttpHandler;
import io.balsa.server.port.http.HttpRequest;
import io.balsa.server.port.http.HttpResponse;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.node.ArrayNode;

/// The routes below `/metrics`.
///
/// @param json handles requests for JSON; null if nothing does
public record MetricsRoutes(ServerMetrics metrics, @Nullable HttpHandler json) {
    private static final String TEXT = "text/plain; version=0.0.4; charset=utf-8";

    /// `GET /metrics`: metrics in the Prometheus format, or with `Accept: application/json` the
    /// member's state as JSON.
    public Request<HttpResponse> scrape(HttpRequest request) {
        var wanted = request.header("accept").orElse("");
        var asJson = json;
        if (asJson != null
                && wanted.contains("application/json")
                && !wanted.contains("text/plain")) {
            return Request.of(_ -> asJson.handle(request).toCompletableFuture());
        }
        return Request.of(_ -> metrics.refresh())
                .mapLarge(_ -> HttpResponse.of(200, TEXT, UTF_8.encode(metrics.scrape())));
    }

    /// `GET /metrics/snapshot`: the composition of this member's latest snapshot.
    public Request<HttpResponse> snapshot() {
        return Request.immediate(() -> {
            var chain = metrics.snapshot();
            return Json.response(
                    200,
                    body ->
                            body.put("base_bytes", chain.baseBytes())
                                    .put("deltas", chain.deltas())
                                    .put("delta_bytes", chain.deltaBytes())
                                    .put("merges", metrics.merges(true))
                                    .put("failed_merges", metrics.merges(false)));
        });
    }

    /// `GET /metrics/recent?range=day`: the metrics of all members for the last hour or day, for
    /// charts.
    public Request<HttpResponse> recent(HttpRequest request) throws BadRequest {
        var range =
                switch (request.parameter("range").orElse("hour")) {
                    case "hour" -> RecentMetrics.Range.HOUR;
                    case "day" -> RecentMetrics.Range.DAY;
                    default -> throw new BadRequest("range must be hour or day");
                };
        return Request.of(call -> call.compute(() -> response(metrics.recent().recording(range))));
    }

    private static HttpResponse response(RecentMetrics.Recording recording) {
        return Json.response(
                200,
                body -> {
                    body.put("end_unix_ms", recording.endMillis())
                            .put("interval_ms", recording.intervalMillis());
                    var members = body.putArray("members");
                    for (var member : recording.members().entrySet()) {
                        var id = member.getKey().toString();
                        var series = members.addObject().put("id", id).putObject("series");
                        member.getValue()
                                .forEach((name, values) -> fill(series.putArray(name), values));
                    }
                });
    }

    /// JSON has no NaN, so missing values become null.
    private static void fill(ArrayNode array, double[] values) {
        for (var value : values) {
            if (Double.isNaN(value)) {
                array.addNull();
            } else {
                array.add(Math.round(value * 1e3) / 1e3);
            }
        }
    }
}
