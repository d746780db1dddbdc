package io.balsa.server.api.admin.metrics;

import com.fasterxml.jackson.databind.node.ArrayNode;

import io.balsa.server.api.binding.HttpApi;
import io.balsa.server.net.http.BadRequest;
import io.balsa.server.net.http.HttpRequest;
import io.balsa.server.net.http.HttpResponse;
import io.balsa.server.net.http.Json;
import io.balsa.server.service.pipeline.Request;
import io.balsa.server.telemetry.metrics.RecentMetrics;

/// `GET /metrics/recent?range=day`: the metrics of all members for the last hour or day, for
/// charts.
public record RecentMetricsRoute(RecentMetrics metrics) implements HttpApi.Route {
    @Override
    public Request<HttpResponse> request(HttpRequest request) throws BadRequest {
        var range =
                switch (request.parameter("range").orElse("hour")) {
                    case "hour" -> RecentMetrics.Range.HOUR;
                    case "day" -> RecentMetrics.Range.DAY;
                    default -> throw new BadRequest("range must be hour or day");
                };
        return Request.of(call -> call.compute(() -> response(metrics.recording(range))));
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
