package io.balsa.server.api.openapi;

import static java.util.concurrent.CompletableFuture.completedStage;

import io.balsa.server.port.http.HttpHandler;
import io.balsa.server.port.http.HttpRequest;
import io.balsa.server.port.http.HttpResponse;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.concurrent.CompletionStage;

/// `GET /openapi.json`: describes all HTTP routes. A test compares it with the real ones.
public final class OpenApiRoute implements HttpHandler {
    private static final String DOCUMENT = "openapi.json";

    private final HttpResponse response = HttpResponse.json(200, document());

    private static byte[] document() {
        try (var in = OpenApiRoute.class.getResourceAsStream(DOCUMENT)) {
            if (in == null) {
                throw new IllegalStateException("missing class path resource " + DOCUMENT);
            }
            return in.readAllBytes();
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    @Override
    public CompletionStage<HttpResponse> handle(HttpRequest request) {
        return completedStage(response);
    }
}
