package io.balsa.server.port.http;

import java.util.UUID;
import java.util.concurrent.CompletionStage;
import java.util.regex.Pattern;

/// Adds the `x-request-id` header to every response: the client's value, or a new one if that is
/// missing, too long or unsafe to log.
public record RequestIds(HttpHandler handler) implements HttpHandler {
    /// The name of the header.
    public static final String HEADER = "x-request-id";

    private static final Pattern USABLE = Pattern.compile("[\\x21-\\x7e]{1,128}");

    @Override
    public CompletionStage<HttpResponse> handle(HttpRequest request) {
        var id =
                request.header(HEADER)
                        .filter(given -> USABLE.matcher(given).matches())
                        .orElseGet(() -> UUID.randomUUID().toString());
        return handler.handle(request).thenApply(response -> response.with(HEADER, id));
    }

    @Override
    public HttpResponse rejected(HttpResponse rejection) {
        return handler.rejected(rejection).with(HEADER, UUID.randomUUID().toString());
    }
}
