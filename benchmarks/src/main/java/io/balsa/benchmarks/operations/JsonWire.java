package io.balsa.benchmarks.operations;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Map.entry;
import static java.util.Objects.requireNonNull;

import com.google.gson.JsonParser;
import com.google.protobuf.Message;
import com.google.protobuf.util.JsonFormat;

import io.grpc.MethodDescriptor;
import io.grpc.MethodDescriptor.PrototypeMarshaller;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.Map;
import java.util.function.Predicate;

/// etcd's API as JSON over HTTP/1.1.
final class JsonWire implements Wire {
    /// By the name of the gRPC method.
    private static final Map<String, String> PATHS =
            Map.ofEntries(
                    entry("DeleteRange", "kv/deleterange"),
                    entry("Txn", "kv/txn"),
                    entry("Compact", "kv/compaction"),
                    entry("LeaseGrant", "lease/grant"),
                    entry("LeaseRevoke", "lease/revoke"),
                    entry("LeaseTimeToLive", "lease/timetolive"),
                    entry("Lock", "lock/lock"),
                    entry("Unlock", "lock/unlock"),
                    entry("Campaign", "election/campaign"),
                    entry("Resign", "election/resign"),
                    entry("Authenticate", "auth/authenticate"),
                    entry("Watch", "watch"),
                    entry("Snapshot", "maintenance/snapshot"));

    private static final JsonFormat.Printer PRINTER =
            JsonFormat.printer().preservingProtoFieldNames().omittingInsignificantWhitespace();
    private static final JsonFormat.Parser PARSER = JsonFormat.parser().ignoringUnknownFields();

    private final HttpClient http =
            HttpClient.newBuilder()
                    .version(HttpClient.Version.HTTP_1_1)
                    .proxy(HttpClient.Builder.NO_PROXY)
                    .build();
    private final URI root;

    /// @param endpoint as `host:port`
    JsonWire(String endpoint) {
        root = URI.create("http://%s/v3/".formatted(endpoint));
    }

    @Override
    public <Q extends Message, R extends Message> R call(MethodDescriptor<Q, R> method, Q request) {
        try (var body = post(method, request)) {
            return parse(method, new String(body.readAllBytes(), UTF_8));
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    @Override
    public <Q extends Message, R extends Message> void stream(
            MethodDescriptor<Q, R> method, Q request, Predicate<R> wantsMore) {
        try (var lines = new BufferedReader(new InputStreamReader(post(method, request), UTF_8))) {
            for (var line = lines.readLine(); line != null; line = lines.readLine()) {
                var result = JsonParser.parseString(line).getAsJsonObject().get("result");
                if (!wantsMore.test(parse(method, requireNonNull(result, line).toString()))) {
                    return;
                }
            }
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    private InputStream post(MethodDescriptor<?, ?> method, Message message) throws IOException {
        var uri = root.resolve(requireNonNull(PATHS.get(method.getBareMethodName())));
        var request =
                HttpRequest.newBuilder(uri)
                        .POST(HttpRequest.BodyPublishers.ofString(PRINTER.print(message)))
                        .build();
        try {
            var response = http.send(request, HttpResponse.BodyHandlers.ofInputStream());
            if (response.statusCode() != 200) {
                throw new IOException(
                        uri + ": " + new String(response.body().readAllBytes(), UTF_8));
            }
            return response.body();
        } catch (InterruptedException interrupted) {
            throw new IllegalStateException(interrupted);
        }
    }

    private static <R extends Message> R parse(MethodDescriptor<?, R> method, String json)
            throws IOException {
        var marshaller = (PrototypeMarshaller<R>) method.getResponseMarshaller();
        var response = requireNonNull(marshaller.getMessagePrototype()).newBuilderForType();
        PARSER.merge(json, response);
        return marshaller.getMessageClass().cast(response.build());
    }

    @Override
    public void close() {
        http.shutdownNow();
    }
}
