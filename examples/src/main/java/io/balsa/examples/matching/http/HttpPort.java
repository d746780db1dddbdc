package io.balsa.examples.matching.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/// The JDK's HTTP server, with a virtual thread for each request.
public final class HttpPort implements AutoCloseable {
    /// Requests with a larger body are rejected.
    static final int BODY_BYTES_MAX = 1 << 20;

    /// Up to this multiple of the limit is read and discarded, so that the client can read the
    /// response.
    private static final int DISCARD_FACTOR_MAX = 16;

    private static final Logger LOG = LoggerFactory.getLogger(HttpPort.class);
    private static final int BACKLOG = 128;

    private final HttpServer server;
    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();

    private HttpPort(HttpServer server) {
        this.server = server;
    }

    /// Listens on `address`, and serves `api`.
    ///
    /// @throws IOException if it cannot listen there
    public static HttpPort open(InetSocketAddress address, Api api) throws IOException {
        var port = new HttpPort(HttpServer.create(address, BACKLOG));
        port.server.createContext("/", exchange -> handle(exchange, api));
        port.server.setExecutor(port.threads);
        port.server.start();
        return port;
    }

    /// The listen address, with the actual port if an ephemeral one was requested.
    public InetSocketAddress address() {
        return server.getAddress();
    }

    private static void handle(HttpExchange exchange, Api api) throws IOException {
        try (exchange) {
            var reply = reply(exchange, api);
            var bytes = reply.bytes();
            exchange.getResponseHeaders().set("Content-Type", reply.contentType());
            exchange.sendResponseHeaders(reply.status(), bytes.length);
            exchange.getResponseBody().write(bytes);
        }
    }

    private static Response reply(HttpExchange exchange, Api api) throws IOException {
        var body = exchange.getRequestBody().readNBytes(BODY_BYTES_MAX + 1);
        if (body.length > BODY_BYTES_MAX) {
            discard(exchange.getRequestBody());
            return JsonResponses.failure(
                    413, "the request body is larger than %d bytes".formatted(BODY_BYTES_MAX));
        }
        var accept = exchange.getRequestHeaders().getFirst("Accept");
        var request =
                new Api.Request(
                        exchange.getRequestMethod(),
                        exchange.getRequestURI().getPath(),
                        new String(body, UTF_8),
                        accept != null && accept.contains("application/json"));
        try {
            return api.handle(request);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return JsonResponses.failure(503, "this member is shutting down");
        } catch (RuntimeException e) {
            LOG.error("could not handle {} {}", request.method(), request.path(), e);
            return JsonResponses.failure(500, "internal error; see this member's log");
        }
    }

    /// Closing a connection with unread data resets it, and the client may miss the response.
    private static void discard(InputStream rest) throws IOException {
        for (var i = 0; i < DISCARD_FACTOR_MAX; i++) {
            if (rest.readNBytes(BODY_BYTES_MAX).length == 0) {
                return;
            }
        }
    }

    @Override
    public void close() {
        server.stop(0);
        threads.shutdownNow();
    }
}
