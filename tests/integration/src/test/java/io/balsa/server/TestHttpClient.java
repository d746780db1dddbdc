package io.balsa.server;

import io.balsa.testkit.TestCluster;

import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;

/// An HTTP client with short methods, over real sockets. Single quotes in bodies stand for double
/// quotes.
public final class TestHttpClient implements AfterEachCallback {
    private static final JsonMapper JSON = JsonMapper.builder().build();

    private final HttpClient client =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    /// Returns the status and the body, separated by a space.
    public String get(Server server, String target, String... headers) throws Exception {
        return line(send(server, "GET", target, "", headers));
    }

    /// Returns the status and the body, separated by a space.
    public String post(Server server, String target, String body) throws Exception {
        return line(send(server, "POST", target, body.replace('\'', '"')));
    }

    /// Returns the body of a response with status 200.
    public JsonNode postJson(Server server, String target, String body) throws Exception {
        var response = post(server, target, body);
        if (!response.startsWith("200 ")) {
            throw new AssertionError(response);
        }
        return JSON.readTree(response.substring(4));
    }

    public HttpResponse<String> send(
            Server server, String method, String target, String body, String... headers)
            throws Exception {
        var request =
                HttpRequest.newBuilder(TestCluster.uri(server, target))
                        .method(method, BodyPublishers.ofString(body))
                        .timeout(Duration.ofSeconds(60));
        if (headers.length > 0) {
            request.headers(headers);
        }
        return client.send(request.build(), BodyHandlers.ofString());
    }

    private static String line(HttpResponse<String> response) {
        return response.statusCode() + " " + response.body();
    }

    @Override
    public void afterEach(ExtensionContext context) {
        client.close();
    }
}
