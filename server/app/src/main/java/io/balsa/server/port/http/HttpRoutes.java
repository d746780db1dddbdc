package io.balsa.server.port.http;

import static java.util.concurrent.CompletableFuture.completedStage;
import static java.util.stream.Collectors.joining;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;

/// Routes requests by method and path. An unknown path gets 404 with a list of all routes; a wrong
/// method gets 405 with the allowed methods; `OPTIONS` gets the allowed methods.
///
/// In a pattern such as `/kv/{key}`, a variable matches one whole segment, in which a slash is
/// written as `%2F`. With a plus sign, as in `/v3/{+path}`, it matches the rest of the path. The
/// first matching route wins. Add all routes before the first request.
public final class HttpRoutes implements HttpHandler {
    /// The pattern that is reported for unknown paths.
    public static final String UNKNOWN_ROUTE = "unknown";

    /// The prefix of a variable that matches the rest of the path.
    private static final String REST = "{+";

    private record Route(
            HttpMethod method, String pattern, List<String> segments, HttpHandler handler) {
        @Override
        public String toString() {
            return method + " " + pattern;
        }
    }

    private final List<Route> routes = new ArrayList<>();
    private final Listener listener;

    /// Routes without a listener.
    public HttpRoutes() {
        this((_, _, _, _) -> {});
    }

    /// @param listener is notified of every response
    public HttpRoutes(Listener listener) {
        this.listener = listener;
    }

    /// Is notified of every response.
    @FunctionalInterface
    public interface Listener {
        /// Must be fast.
        ///
        /// @param pattern the route's pattern; [#UNKNOWN_ROUTE] if none matches
        /// @param status 500 if the handler failed
        /// @param nanos the time from the complete request to its response
        void onResponse(HttpMethod method, String pattern, int status, long nanos);

        /// The port has rejected an invalid request. Must be fast.
        default void onRejected(int status) {}
    }

    /// Adds a route.
    public HttpRoutes on(HttpMethod method, String pattern, HttpHandler handler) {
        if (!pattern.startsWith("/")) {
            throw new IllegalArgumentException("a route must start with a slash: " + pattern);
        }
        var segments = pattern.equals("/") ? new String[0] : pattern.substring(1).split("/", -1);
        routes.add(new Route(method, pattern, List.of(segments), handler));
        return this;
    }

    /// All routes, as in `GET /kv/{key}`.
    public List<String> all() {
        return routes.stream().map(Route::toString).toList();
    }

    @Override
    public CompletionStage<HttpResponse> handle(HttpRequest request) {
        var since = System.nanoTime();
        var allowed = new LinkedHashSet<String>();
        var known = UNKNOWN_ROUTE;
        for (var route : routes) {
            var variables = match(route.segments, request.target().segments());
            if (variables.isPresent() && route.method == request.method()) {
                return reported(request.withVariables(variables.get()), route, since);
            } else if (variables.isPresent()) {
                known = route.pattern;
                allowed.add(route.method.name());
            }
        }
        var rejection = rejection(request, allowed);
        listener.onResponse(request.method(), known, rejection.status(), System.nanoTime() - since);
        return completedStage(rejection);
    }

    @Override
    public HttpResponse rejected(HttpResponse rejection) {
        listener.onRejected(rejection.status());
        return rejection;
    }

    private CompletionStage<HttpResponse> reported(HttpRequest request, Route route, long since) {
        return route.handler
                .handle(request)
                .whenComplete((response, failure) -> {
                    var status = failure == null ? response.status() : 500;
                    listener.onResponse(
                            route.method, route.pattern, status, System.nanoTime() - since);
                });
    }

    private HttpResponse rejection(HttpRequest request, Set<String> allowed) {
        var path = request.target().path();
        if (request.target().isAsterisk()) {
            routes.forEach(route -> allowed.add(route.method.name()));
        }
        if (allowed.isEmpty()) {
            var known = String.join(", ", all());
            return HttpResponse.error(
                    404, "no route for %s; available routes: %s".formatted(path, known));
        }
        if (allowed.contains("GET")) {
            allowed.add("HEAD");
        }
        var allow = allowed.stream().collect(joining(", "));
        if (request.method() == HttpMethod.OPTIONS) {
            return new HttpResponse(200, Map.of("allow", allow), ByteBuffer.allocate(0));
        }
        var message = "%s does not allow %s, only %s".formatted(path, request.method(), allow);
        return HttpResponse.error(405, message).with("allow", allow);
    }

    /// The path variables; empty if the segments do not match the pattern.
    private static Optional<Map<String, String>> match(
            List<String> pattern, List<String> segments) {
        var isOpen = pattern.size() > 0 && pattern.getLast().startsWith(REST);
        if (isOpen ? segments.size() < pattern.size() : segments.size() != pattern.size()) {
            return Optional.empty();
        }
        var variables = new LinkedHashMap<String, String>();
        for (var i = 0; i < pattern.size(); i++) {
            var wanted = pattern.get(i);
            if (wanted.startsWith(REST)) {
                var rest = String.join("/", segments.subList(i, segments.size()));
                variables.put(wanted.substring(REST.length(), wanted.length() - 1), rest);
            } else if (wanted.startsWith("{")) {
                variables.put(wanted.substring(1, wanted.length() - 1), segments.get(i));
            } else if (!wanted.equals(segments.get(i))) {
                return Optional.empty();
            }
        }
        return Optional.of(variables);
    }
}
