package io.balsa.server.api.admin.metrics;

import com.fasterxml.jackson.databind.node.ArrayNode;

import io.balsa.server.api.binding.HttpApi;
import io.balsa.server.net.http.HttpRequest;
import io.balsa.server.net.http.HttpResponse;
import io.balsa.server.net.http.Json;
import io.balsa.server.service.pipeline.Request;
import io.balsa.server.telemetry.metrics.RecentMetrics;

/// `GET /metrics/recent`: this member's metrics for the last hour, for charts.
public record RecentMetricsRoute(RecentMetrics metrics) implements HttpApi.Route {
    @Override
    public Request<HttpResponse> request(HttpRequest request) {
        return Request.of(call -> call.compute(this::response));
    }

    private HttpResponse response() {
        var recording = metrics.recording();
        return Json.response(
                200,
                body -> {
                    body.put("end_unix_ms", recording.endMillis())
                            .put("interval_ms", recording.intervalMillis());
                    var series = body.putObject("series");
                    recording
                            .series()
                            .forEach((name, values) -> fill(series.putArray(name), values));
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
