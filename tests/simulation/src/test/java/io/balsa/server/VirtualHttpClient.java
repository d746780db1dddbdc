package io.balsa.server;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import io.balsa.server.api.metrics.ServerMetrics;
import io.balsa.server.main.config.Settings;
import io.balsa.server.port.http.HttpHandler;
import io.balsa.server.port.http.HttpMethod;
import io.balsa.server.port.http.HttpRequest;
import io.balsa.server.port.http.HttpRequest.HttpConnection;
import io.balsa.server.port.http.HttpTarget;
import io.balsa.simulator.cluster.SimulatedServer;

import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

import java.net.InetSocketAddress;
import java.net.http.HttpHeaders;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/// An HTTP client that calls the routes of [VirtualMembers]. Single quotes in the bodies of [#post]
/// and [#postJson] stand for double quotes.
///
/// There is no client port in between, so nothing here parses HTTP, limits the size of a body or
/// enforces a memory budget. The tests of the port do that with real sockets.
public final class VirtualHttpClient {
    private static final JsonMapper JSON = JsonMapper.builder().build();
    private static final int CLIENT_PORT = 50_000;

    private final VirtualMembers members;

    // Both are those of a member's latest start.
    private final Map<SimulatedServer, ServerMetrics> metrics = new HashMap<>();
    private final Map<SimulatedServer, HttpHandler> handlers = new HashMap<>();

    /// A complete response.
    public record Response(int statusCode, HttpHeaders headers, String body) {
        /// The status and the body, separated by a space.
        public String line() {
            return statusCode + " " + body;
        }
    }

    VirtualHttpClient(VirtualMembers members) {
        this.members = members;
        members.cluster().onStart(this::createRoutes);
    }

    /// Gives a member the meters that its routes need, before its first start.
    void measure(SimulatedServer member) {
        member.measureWith(() -> {
            metrics.put(
                    member,
                    new ServerMetrics(
                            member.id(), member.config().get(Settings.EXTENSIVE_METRICS)));
            return metrics.get(member);
        });
    }

    private void createRoutes(SimulatedServer member) {
        handlers.put(member, member.running().apis().http(requireNonNull(metrics.get(member))));
    }

    /// Returns the status and the body, separated by a space.
    public String get(SimulatedServer member, String target, String... headers) {
        return send(member, "GET", target, "", headers).line();
    }

    /// Returns the status and the body, separated by a space.
    public String post(SimulatedServer member, String target, String body, String... headers) {
        return send(member, "POST", target, body.replace('\'', '"'), headers).line();
    }

    /// Returns the body of a response with status 200.
    public JsonNode json(SimulatedServer member, String target, String... headers) {
        return ok(get(member, target, headers));
    }

    /// Returns the body of a response with status 200.
    public JsonNode postJson(SimulatedServer member, String target, String body) {
        return ok(post(member, target, body));
    }

    private static JsonNode ok(String response) {
        if (!response.startsWith("200 ")) {
            throw new AssertionError(response);
        }
        try {
            return JSON.readTree(response.substring("200 ".length()));
        } catch (JacksonException malformed) {
            throw new AssertionError(response, malformed);
        }
    }

    /// Waits for the response.
    ///
    /// @param headers alternating lower-case names and values
    public Response send(
            SimulatedServer member, String method, String target, String body, String... headers) {
        return members.await(sendAsync(member, method, target, body.getBytes(UTF_8), headers));
    }

    /// Posts a body that need not be text.
    public String post(SimulatedServer member, String target, byte[] body) {
        return members.await(sendAsync(member, "POST", target, body)).line();
    }

    /// Sends a request without advancing time.
    public CompletableFuture<Response> sendAsync(
            SimulatedServer member, String method, String target, byte[] body, String... headers) {
        return open(member, method, target, body, headers).readAll();
    }

    /// Posts a request whose response the test reads chunk by chunk, or not at all.
    public ResponseReader stream(SimulatedServer member, String target, String body) {
        return open(member, "POST", target, body.replace('\'', '"').getBytes(UTF_8));
    }

    private ResponseReader open(
            SimulatedServer member, String method, String target, byte[] body, String... headers) {
        var named = new LinkedHashMap<>(Map.of("host", member.address()));
        for (var i = 0; i < headers.length; i += 2) {
            named.put(headers[i], headers[i + 1]);
        }
        var request =
                new HttpRequest(
                        HttpMethod.valueOf(method),
                        HttpTarget.parse(target),
                        named,
                        Map.of(),
                        ByteBuffer.wrap(body),
                        connect(member));
        return new ResponseReader(members, requireNonNull(handlers.get(member)), request);
    }

    private HttpConnection connect(SimulatedServer member) {
        return new HttpConnection(
                member.running().process().serialExecutor(),
                new InetSocketAddress(members.client().caller().ip(), CLIENT_PORT),
                null,
                new CompletableFuture<>(),
                _ -> true,
                _ -> Optional.of(() -> {}));
    }

    /// Detaches the running members from the audit log, which outlives the test.
    void close() {
        handlers.keySet().stream()
                .filter(SimulatedServer::isUp)
                .forEach(member -> member.running().apis().close());
        metrics.values().forEach(ServerMetrics::close);
    }
}
