package io.balsa.examples.sharded;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;

import io.balsa.raft.RaftException;
import io.balsa.raft.model.MemberId;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executors;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The HTTP routes of one host, on loopback. README.md lists them.
final class HttpApi implements AutoCloseable {
    static final int MISDIRECTED = 421;
    static final int UNAVAILABLE = 503;

    private static final int BODY_BYTES_MAX = 64 << 10;
    private static final String KEYS = "/keys/";
    private static final String ADD_HOST = "POST /hosts/";
    private static final Pattern KEY = Pattern.compile("[\\w./-]{1,256}");
    private static final Pattern MOVE = Pattern.compile("(\\d{1,6}) shards? to host (\\d{1,6})");
    private static final Response OK = new Response(200, "ok\n");

    private final ShardedStore store;
    private final HttpServer server;

    private record Response(int status, String body) {}

    HttpApi(ShardedStore store, int port) throws IOException {
        this.store = store;
        System.setProperty("sun.net.httpserver.nodelay", "true"); // Saves 40 ms per response.
        server =
                HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), port), 0);
        server.setExecutor(Executors.newVirtualThreadPerTaskExecutor());
        server.createContext("/", this::handle);
        server.start();
    }

    private void handle(HttpExchange exchange) throws IOException {
        try (exchange) {
            var body = exchange.getRequestBody().readNBytes(BODY_BYTES_MAX + 1);
            var response =
                    body.length > BODY_BYTES_MAX
                            ? new Response(413, "a value has at most 64 KiB\n")
                            : respond(exchange, new String(body, UTF_8));
            var bytes = response.body().getBytes(UTF_8);
            exchange.sendResponseHeaders(response.status(), bytes.length == 0 ? -1 : bytes.length);
            exchange.getResponseBody().write(bytes);
        }
    }

    private Response respond(HttpExchange exchange, String body) {
        var method = exchange.getRequestMethod();
        var path = exchange.getRequestURI().getPath();
        try {
            return path.startsWith(KEYS)
                    ? serveKey(method, path.substring(KEYS.length()), body)
                    : administer(method + " " + path, body.strip());
        } catch (RuntimeException failure) {
            var cause = failure instanceof CompletionException ? failure.getCause() : failure;
            return new Response(statusOf(cause), cause + "\n");
        }
    }

    private static int statusOf(@Nullable Throwable failure) {
        return switch (failure) {
            case ShardedStore.NotHereException unused -> MISDIRECTED;
            case RaftException unused -> UNAVAILABLE;
            case IllegalArgumentException unused -> 400;
            case IllegalStateException unused -> 400;
            case null, default -> 500;
        };
    }

    private Response serveKey(String method, String key, String body) {
        if (!KEY.matcher(key).matches()) {
            return new Response(400, "a key has 1 to 256 letters, digits or _./-\n");
        }
        var notFound = new Response(404, "no such key\n");
        return switch (method) {
            case "GET" -> store.read(key).map(value -> new Response(200, value)).orElse(notFound);
            case "DELETE" -> {
                store.delete(key);
                yield OK;
            }
            case "PUT" -> {
                store.put(key, body);
                yield OK;
            }
            default -> new Response(405, "use GET, PUT or DELETE\n");
        };
    }

    private Response administer(String route, String body) {
        if (route.startsWith(ADD_HOST)) {
            var id = MemberId.of(Long.parseLong(route.substring(ADD_HOST.length())));
            store.host().addHost(id, body);
            return OK;
        }
        switch (route) {
            case "POST /init" ->
                    store.createShards(
                            Stream.of(body.split(",", -1))
                                    .map(id -> MemberId.of(Long.parseLong(id)))
                                    .collect(Collectors.toSet()));
            case "POST /drain" -> store.host().drain().join();
            case "POST /undrain" -> store.host().undrain();
            case "POST /move" -> {
                return move(body);
            }
            case "GET /status" -> {
                return new Response(200, store.host().status() + "\n");
            }
            default -> {
                return new Response(404, "no such route\n");
            }
        }
        return OK;
    }

    private Response move(String body) {
        var request = MOVE.matcher(body);
        if (!request.matches()) {
            return new Response(400, "send a body like: 4 shards to host 4\n");
        }
        var to = MemberId.of(Long.parseLong(request.group(2)));
        var moved = store.moveShards(to, Integer.parseInt(request.group(1)));
        return new Response(200, "moved %d\n".formatted(moved));
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
