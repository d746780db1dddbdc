package io.balsa.examples.matching;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;

/// An HTTP client of one member. Bodies are written with single quotes in place of double quotes.
final class Client implements AutoCloseable {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    private final HttpClient http = HttpClient.newHttpClient();

    /// The status and the body of a response.
    record Response(int status, JsonNode body) {
        JsonNode ok() {
            if (status != 200 || !body.has("Ok")) {
                throw new AssertionError("not well: " + this);
            }
            return body.get("Ok");
        }
    }

    Response post(InetSocketAddress member, String path, String body)
            throws IOException, InterruptedException {
        var request = request(member, path).POST(BodyPublishers.ofString(body.replace('\'', '"')));
        var response = http.send(request.build(), BodyHandlers.ofString());
        return new Response(response.statusCode(), JSON.readTree(response.body()));
    }

    HttpResponse<String> send(InetSocketAddress member, String path, String accept)
            throws IOException, InterruptedException {
        var request = request(member, path).header("Accept", accept).GET();
        return http.send(request.build(), BodyHandlers.ofString());
    }

    private static HttpRequest.Builder request(InetSocketAddress member, String path) {
        return HttpRequest.newBuilder(
                        URI.create("http://127.0.0.1:%d%s".formatted(member.getPort(), path)))
                .timeout(TIMEOUT);
    }

    @Override
    public void close() {
        http.shutdownNow();
    }
}
