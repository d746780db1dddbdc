package io.balsa.scenarios;

import static java.net.http.HttpClient.Version.HTTP_1_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.Base64;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;

/// An HTTP client for one member. It neither retries nor fails over.
public final class MemberHttpClient {
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    /// The keys of the store are names in `/state`.
    private static final ObjectMapper JSON =
            new ObjectMapper(
                    JsonFactory.builder()
                            .streamReadConstraints(
                                    StreamReadConstraints.builder()
                                            .maxNameLength(Integer.MAX_VALUE)
                                            .build())
                            .build());

    private final HttpClient client;
    private final String address;
    private final Duration timeout;

    /// An HTTP response.
    ///
    /// @param status 0 if the connection failed or the request timed out
    public record Response(int status, String body) {
        public boolean isOk() {
            return status == 200;
        }

        public boolean matches(int expectedStatus, String regex) {
            return status == expectedStatus && Pattern.compile(regex).matcher(body).find();
        }

        /// The body of a successful response; empty for any other.
        public Optional<JsonNode> json() {
            return isOk() ? Optional.of(JSON.readTree(body)) : Optional.empty();
        }
    }

    /// The response of `GET /state`.
    ///
    /// @param kv the key-values that the member has applied
    public record State(
            String role, long leader, long term, String voters, Map<String, String> kv) {}

    MemberHttpClient(HttpClient client, int port) {
        this(client, "127.0.0.1:" + port);
    }

    MemberHttpClient(HttpClient client, String address) {
        this(client, address, TIMEOUT);
    }

    private MemberHttpClient(HttpClient client, String address, Duration timeout) {
        this.client = client;
        this.address = address;
        this.timeout = timeout;
    }

    static HttpClient newClient() {
        return HttpClient.newBuilder().version(HTTP_1_1).connectTimeout(TIMEOUT).build();
    }

    public static String base64(String text) {
        return Base64.getEncoder().encodeToString(text.getBytes(UTF_8));
    }

    public MemberHttpClient withTimeout(Duration requestTimeout) {
        return new MemberHttpClient(client, address, requestTimeout);
    }

    public Response get(String path) throws InterruptedException {
        return send(request(path));
    }

    /// As the user that has this token.
    public Response get(String path, String token) throws InterruptedException {
        return send(request(path).header("Authorization", token));
    }

    public Response post(String path, String body) throws InterruptedException {
        return send(request(path).POST(BodyPublishers.ofString(body)));
    }

    /// Empty if the member does not respond.
    public Optional<State> state() throws InterruptedException {
        return get("/state").json().map(MemberHttpClient::parseState);
    }

    /// The role in `GET /status`; empty if the member does not respond.
    public Optional<String> role() throws InterruptedException {
        return get("/status").json().map(status -> status.get("role").asString());
    }

    /// Sends `POST /kv/{key}`, and returns whether it was acknowledged.
    public boolean put(String key, String value) throws InterruptedException {
        return post("/kv/" + key, value).matches(200, "updated successfully");
    }

    /// Sends an idempotent write, and returns whether it was acknowledged. If it was not, it may
    /// still have been applied.
    boolean write(String key, String value, long serial) throws InterruptedException {
        var body = JSON.createObjectNode().put("key", key).put("value", value);
        var response = post("/kv/write", body.put("serial", serial).toString());
        return response.json().map(result -> result.has("Ok")).orElse(false);
    }

    /// A linearizable read; empty if it fails or the key does not exist.
    public Optional<String> value(String key) throws InterruptedException {
        return parseValue(get("/kv/" + key));
    }

    /// The value that this member has applied; empty if it has none yet.
    Optional<String> localValue(String key) throws InterruptedException {
        return parseValue(get("/kv/" + key + "?consistency=local"));
    }

    private HttpRequest.Builder request(String path) {
        return HttpRequest.newBuilder(URI.create("http://" + address + path)).timeout(timeout);
    }

    private Response send(HttpRequest.Builder request) throws InterruptedException {
        try {
            var response = client.send(request.build(), BodyHandlers.ofString());
            return new Response(response.statusCode(), response.body());
        } catch (IOException failure) {
            return new Response(0, failure.toString());
        }
    }

    private static Optional<String> parseValue(Response response) {
        return response.json()
                .map(json -> Base64.getDecoder().decode(json.get("value").asString()))
                .map(value -> new String(value, UTF_8));
    }

    private static State parseState(JsonNode json) {
        var kv = new TreeMap<String, String>();
        for (var entry : json.get("kv").properties()) {
            kv.put(entry.getKey(), entry.getValue().asString());
        }
        return new State(
                json.get("role").asString(),
                json.path("current_leader").asLong(),
                json.get("current_term").asLong(),
                json.get("voters").toString(),
                kv);
    }
}
