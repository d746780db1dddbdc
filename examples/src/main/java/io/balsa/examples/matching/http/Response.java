package io.balsa.examples.matching.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import tools.jackson.databind.JsonNode;

/// An HTTP response.
record Response(int status, String contentType, String body) {
    static Response json(int status, JsonNode body) {
        return new Response(status, "application/json", body.toString());
    }

    static Response text(String body) {
        return new Response(200, "text/plain; version=0.0.4; charset=utf-8", body);
    }

    byte[] bytes() {
        return body.getBytes(UTF_8);
    }
}
