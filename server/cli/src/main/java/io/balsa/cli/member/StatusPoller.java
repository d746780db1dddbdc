package io.balsa.cli.member;

import static java.net.http.HttpClient.Version.HTTP_1_1;
import static java.util.Objects.requireNonNullElse;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;

import io.balsa.cli.terminal.Json;
import io.balsa.client.Endpoint;

import org.jspecify.annotations.Nullable;

import java.net.ConnectException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.net.http.HttpTimeoutException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

import javax.net.ssl.SSLContext;

/// Polls the status of all members concurrently.
public final class StatusPoller implements AutoCloseable {
    private static final int OK = 200;

    private final Duration timeout;
    private final String scheme;
    private final HttpClient http;

    /// @param timeout how long to wait for a member
    /// @param tls null for plaintext
    public StatusPoller(Duration timeout, @Nullable SSLContext tls) {
        this.timeout = timeout;
        this.scheme = tls == null ? "http" : "https";
        var builder = HttpClient.newBuilder().version(HTTP_1_1).connectTimeout(timeout);
        this.http = (tls == null ? builder : builder.sslContext(tls)).build();
    }

    /// A status, or the reason why it is missing.
    public sealed interface Report {
        record Known(PolledStatus state) implements Report {}

        record Unknown(String reason) implements Report {}
    }

    /// One report for each endpoint, in their order.
    public List<Report> reports(List<Endpoint> endpoints) {
        var reports = endpoints.stream().map(this::report).toList();
        return reports.stream().map(CompletableFuture::join).toList();
    }

    private CompletableFuture<Report> report(Endpoint endpoint) {
        var request =
                HttpRequest.newBuilder(URI.create("%s://%s/status".formatted(scheme, endpoint)))
                        .timeout(timeout)
                        .build();
        return http.sendAsync(request, BodyHandlers.ofString())
                .thenApply(StatusPoller::read)
                .exceptionally(failure -> new Report.Unknown(reason(failure)));
    }

    private static Report read(HttpResponse<String> response) {
        if (response.statusCode() != OK) {
            return new Report.Unknown("responded with status %d".formatted(response.statusCode()));
        }
        try {
            return new Report.Known(PolledStatus.parse(response.body()));
        } catch (JsonProcessingException | IllegalArgumentException failure) {
            return new Report.Unknown("not a Balsa member: " + failure.getMessage());
        }
    }

    private static String reason(Throwable failure) {
        var cause =
                failure instanceof CompletionException && failure.getCause() != null
                        ? failure.getCause()
                        : failure;
        return switch (cause) {
            case HttpTimeoutException _ -> "timed out";
            case ConnectException _ -> "connection refused";
            default -> requireNonNullElse(cause.getMessage(), cause.getClass().getSimpleName());
        };
    }

    @Override
    public void close() {
        http.shutdownNow();
        http.close();
    }

    /// A member's response to `GET /status`.
    ///
    /// @param role such as `Leader`
    public record PolledStatus(long id, String role, long term) {
        /// Parses the response.
        ///
        /// @throws JsonProcessingException if the text is not JSON
        /// @throws IllegalArgumentException if a field is missing
        public static PolledStatus parse(String text) throws JsonProcessingException {
            var json = Json.parse(text);
            return new PolledStatus(
                    field(json, "node_id").asLong(),
                    field(json, "role").asText(),
                    field(json, "term").asLong());
        }

        public boolean isLeader() {
            return role.equals("Leader");
        }

        private static JsonNode field(JsonNode json, String name) {
            var field = json.get(name);
            if (field == null) {
                throw new IllegalArgumentException("no field \"%s\" in its status".formatted(name));
            }
            return field;
        }
    }
}
