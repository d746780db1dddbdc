package io.balsa.server.api.admin.metrics;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.balsa.server.api.binding.HttpApi;
import io.balsa.server.net.http.HttpHandler;
import io.balsa.server.net.http.HttpRequest;
import io.balsa.server.net.http.HttpResponse;
import io.balsa.server.service.pipeline.Request;
import io.balsa.server.telemetry.metrics.ServerMetrics;

/// `GET /metrics`: metrics in the Prometheus format, or with `Accept: application/json` the
/// member's state as JSON.
///
/// @param json handles requests for JSON
public record MetricsRoute(ServerMetrics metrics, HttpHandler json) implements HttpApi.Route {
    private static final String TEXT = "text/plain; version=0.0.4; charset=utf-8";

    @Override
    public Request<HttpResponse> request(HttpRequest request) {
        var wanted = request.header("accept").orElse("");
        if (wanted.contains("application/json") && !wanted.contains("text/plain")) {
            return Request.of(_ -> json.handle(request).toCompletableFuture());
        }
        return Request.of(_ -> metrics.refresh())
                .mapLarge(_ -> HttpResponse.of(200, TEXT, UTF_8.encode(metrics.scrape())));
    }
}
