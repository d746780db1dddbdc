package io.balsa.server.features.console;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;

import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/// An HTTP proxy in front of one member. It responds with 503 while that is unavailable.
final class ReverseProxy implements AutoCloseable {
    private static final List<String> RESPONSE_HEADERS =
            List.of("content-type", "content-security-policy");

    private final HttpClient client =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final Set<InputStream> responses = ConcurrentHashMap.newKeySet();
    private final HttpServer server;
    private final URI member;
    private volatile boolean isAvailable = true;

    ReverseProxy(URI member) throws IOException {
        this.member = member;
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.setExecutor(Thread::startVirtualThread);
        server.createContext("/", this::serve);
        server.start();
    }

    URI uri(String target) {
        return URI.create("http://127.0.0.1:" + server.getAddress().getPort() + target);
    }

    /// Ends the open streams, and rejects all requests until [#resume].
    void interrupt() throws IOException {
        isAvailable = false;
        for (var response : responses) {
            response.close();
        }
    }

    void resume() {
        isAvailable = true;
    }

    private void serve(HttpExchange exchange) throws IOException {
        try (exchange) {
            try {
                if (isAvailable) {
                    forward(exchange);
                }
            } catch (IOException | InterruptedException _) {
                // The member or the browser is gone.
            }
            if (exchange.getResponseCode() < 0) {
                exchange.sendResponseHeaders(503, -1);
            }
        }
    }

    private void forward(HttpExchange exchange) throws IOException, InterruptedException {
        var content = BodyPublishers.ofByteArray(exchange.getRequestBody().readAllBytes());
        var request =
                HttpRequest.newBuilder(member.resolve(exchange.getRequestURI()))
                        .method(exchange.getRequestMethod(), content);
        var response = client.send(request.build(), BodyHandlers.ofInputStream());
        for (var name : RESPONSE_HEADERS) {
            response.headers()
                    .firstValue(name)
                    .ifPresent(value -> exchange.getResponseHeaders().set(name, value));
        }
        responses.add(response.body());
        try (var body = response.body()) {
            exchange.sendResponseHeaders(response.statusCode(), 0);
            var buffer = new byte[8192];
            for (var size = body.read(buffer); size >= 0; size = body.read(buffer)) {
                exchange.getResponseBody().write(buffer, 0, size);
                exchange.getResponseBody().flush();
            }
        } finally {
            responses.remove(response.body());
        }
    }

    @Override
    public void close() {
        client.shutdownNow();
        server.stop(0);
    }
}
