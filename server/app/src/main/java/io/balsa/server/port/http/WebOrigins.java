package io.balsa.server.port.http;

import static java.util.concurrent.CompletableFuture.completedStage;

import java.nio.ByteBuffer;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletionStage;

/// Decides which web pages may use the HTTP routes (CORS). Browsers send a page's origin in the
/// `Origin` header; other clients do not.
///
/// Cross-origin requests are rejected unless the origin is allowed. Otherwise any page could write
/// to a member that its visitor's machine can reach, because browsers hide only the response from
/// it.
///
/// @param allowed origins such as `https://example.com`, or `*` for all
public record WebOrigins(HttpHandler handler, Set<String> allowed) implements HttpHandler {
    /// Allows every origin.
    private static final String ALL = "*";

    @Override
    public CompletionStage<HttpResponse> handle(HttpRequest request) {
        var origin = request.header("origin").orElse("");
        if (origin.isEmpty() || isOwn(origin, request)) {
            return handler.handle(request);
        }
        if (!allowed.contains(ALL) && !allowed.contains(origin)) {
            return completedStage(
                    HttpResponse.error(
                            403,
                            "the origin %s is not allowed: add it to http.cors_origins"
                                    .formatted(origin)));
        }
        if (request.method() == HttpMethod.OPTIONS) {
            var permission =
                    Map.of(
                            "access-control-allow-methods", "GET, POST, PUT, DELETE, OPTIONS",
                            "access-control-allow-headers", "accept, content-type, authorization",
                            "access-control-max-age", "600");
            var preflight = new HttpResponse(200, permission, ByteBuffer.allocate(0));
            return completedStage(readable(preflight, origin));
        }
        return handler.handle(request).thenApply(response -> readable(response, origin));
    }

    private static HttpResponse readable(HttpResponse response, String origin) {
        return response.with("access-control-allow-origin", origin).with("vary", "origin");
    }

    /// Whether this member served the page. [AllowedHosts] has checked the host.
    private static boolean isOwn(String origin, HttpRequest request) {
        return request.header("host").filter(host -> origin.endsWith("://" + host)).isPresent();
    }

    @Override
    public HttpResponse rejected(HttpResponse rejection) {
        return handler.rejected(rejection);
    }
}
