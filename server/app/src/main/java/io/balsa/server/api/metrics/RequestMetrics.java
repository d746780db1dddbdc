package io.balsa.server.api.metrics;

import static io.balsa.server.api.metrics.Exposition.MILLIS_BUCKETS;

import io.balsa.base.Histogram;
import io.balsa.server.api.metrics.Exposition.Distribution;
import io.balsa.server.api.metrics.Exposition.Labels;
import io.balsa.server.kernel.store.ReplicatedStore.RequestListener;
import io.balsa.server.kernel.store.ReplicatedStore.RequestListener.Access;
import io.balsa.server.port.http.HttpMethod;
import io.balsa.server.port.http.HttpRoutes;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.Stream;

/// Counts HTTP responses, and requests to the store over all protocols. An endpoint is the pattern
/// of a route, so keys do not create series.
final class RequestMetrics implements HttpRoutes.Listener, RequestListener {
    private final Map<Response, LongAdder> responses = new ConcurrentHashMap<>();
    private final Map<String, Histogram.Recorder> durations = new ConcurrentHashMap<>();
    private final List<LongAdder> successes = counters();
    private final List<LongAdder> errors = counters();

    private record Response(String method, String endpoint, int status) {}

    private static List<LongAdder> counters() {
        return Stream.of(Access.values()).map(_ -> new LongAdder()).toList();
    }

    @Override
    public void onResponse(HttpMethod method, String pattern, int status, long nanos) {
        counter(method.name(), pattern, status).increment();
        durations.computeIfAbsent(pattern, _ -> new Histogram.Recorder()).record(nanos, 1);
    }

    /// A rejected request has no known method or endpoint.
    @Override
    public void onRejected(int status) {
        counter(HttpRoutes.UNKNOWN_ROUTE, HttpRoutes.UNKNOWN_ROUTE, status).increment();
    }

    private LongAdder counter(String method, String endpoint, int status) {
        return responses.computeIfAbsent(
                new Response(method, endpoint, status), _ -> new LongAdder());
    }

    /// The responses to `GET route` with this status.
    long responses(String route, int status) {
        var counter = responses.get(new Response(HttpMethod.GET.name(), route, status));
        return counter == null ? 0 : counter.sum();
    }

    @Override
    @SuppressWarnings("EnumOrdinal") // It is on the path of every request.
    public void onEnd(Access access, boolean succeeded) {
        (succeeded ? successes : errors).get(access.ordinal()).increment();
    }

    @SuppressWarnings("EnumOrdinal")
    long count(Access access, boolean succeeded) {
        return (succeeded ? successes : errors).get(access.ordinal()).sum();
    }

    void write(Exposition out) {
        var counts = out.counter("http_requests_total", "HTTP requests handled.");
        responses.forEach((kind, count) ->
                counts.set(
                        Labels.of("method", kind.method)
                                .and("endpoint", kind.endpoint)
                                .and("status", kind.status),
                        count.sum()));
        var latencies =
                out.histogram(
                        "http_request_duration_ms",
                        MILLIS_BUCKETS,
                        "Time from a complete request to its response.");
        durations.forEach((endpoint, times) ->
                latencies.set(
                        Labels.of("endpoint", endpoint), Distribution.millis(times.histogram())));
        for (var access : Access.values()) {
            var requests =
                    out.counter(
                            "storage_%ss_total".formatted(access.name().toLowerCase(Locale.ROOT)),
                            "Requests to the store.");
            requests.set(Labels.of("status", "success"), count(access, true));
            requests.set(Labels.of("status", "error"), count(access, false));
        }
    }
}
