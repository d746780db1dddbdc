package io.balsa.server.telemetry.metrics;

import io.balsa.server.net.http.HttpMethod;
import io.balsa.server.net.http.HttpRoutes;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.DistributionSummary;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/// `http_requests_total` and `http_request_duration_ms`. The endpoint is the pattern of the route,
/// so keys do not create meters.
final class HttpMeters implements HttpRoutes.Listener {
    private record Kind(String method, String endpoint, int status) {}

    private final MeterRegistry registry;
    private final Map<Kind, Counter> requests = new ConcurrentHashMap<>();
    private final Map<String, DistributionSummary> durations = new ConcurrentHashMap<>();

    HttpMeters(MeterRegistry registry) {
        this.registry = registry;
    }

    @Override
    public void onResponse(HttpMethod method, String pattern, int status, long nanos) {
        requests.computeIfAbsent(new Kind(method.name(), pattern, status), this::counter)
                .increment();
        durations.computeIfAbsent(pattern, this::duration).record(Latencies.millis(nanos));
    }

    /// A rejected request has no known method or endpoint.
    @Override
    public void onRejected(int status) {
        requests.computeIfAbsent(
                        new Kind(HttpRoutes.UNKNOWN_ROUTE, HttpRoutes.UNKNOWN_ROUTE, status),
                        this::counter)
                .increment();
    }

    /// The responses to `GET route` with this status.
    long responses(String route, int status) {
        var counter = requests.get(new Kind(HttpMethod.GET.name(), route, status));
        return counter == null ? 0 : Math.round(counter.count());
    }

    private Counter counter(Kind kind) {
        return Counter.builder("http_requests")
                .description("HTTP requests handled")
                .tag("method", kind.method)
                .tag("endpoint", kind.endpoint)
                .tag("status", Integer.toString(kind.status))
                .register(registry);
    }

    private DistributionSummary duration(String endpoint) {
        return Latencies.of(
                registry,
                "http_request_duration_ms",
                "HTTP request latency, from the complete request to its response",
                Tags.of("endpoint", endpoint));
    }
}
