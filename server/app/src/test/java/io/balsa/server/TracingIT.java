package io.balsa.server;

import static org.assertj.core.api.Assertions.assertThat;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import com.google.protobuf.ByteString;
import com.sun.net.httpserver.HttpServer;

import io.balsa.server.config.ConfigReader;
import io.balsa.server.startup.OpenPorts;
import io.balsa.server.telemetry.tracing.Tracing;
import io.balsa.wire.etcd.KVGrpc;
import io.balsa.wire.etcd.PutRequest;
import io.grpc.Metadata;
import io.grpc.stub.MetadataUtils;
import io.opentelemetry.api.common.AttributeKey;
import io.opentelemetry.sdk.testing.exporter.InMemorySpanExporter;
import io.opentelemetry.sdk.trace.data.SpanData;
import io.opentelemetry.sdk.trace.export.SimpleSpanProcessor;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.Stream;

/// Checks that a write can be traced from the client to all members.
@Timeout(120)
class TracingIT {
    private static final String CLIENT_SPAN = "00f067aa0ba902b7";
    private static final AttributeKey<String> INSTANCE =
            AttributeKey.stringKey("service.instance.id");

    @RegisterExtension private final TestMembers members = new TestMembers();
    @RegisterExtension private final TestHttpClient http = new TestHttpClient();
    private final InMemorySpanExporter exporter = InMemorySpanExporter.create();

    /// The number of the trace of the successful write.
    private int trace;

    @Test
    void aWriteIsOneTraceThroughAllMembers() throws Exception {
        var servers = three(3);
        var contacted = follower(servers);

        write(contacted, "blue");

        TestMembers.await(() -> spans().size() == 12);
        var self = Integer.toString(servers.indexOf(contacted) + 1);
        assertThat(spans())
                .extracting(span -> member(span) + " " + span.getName())
                .containsExactlyInAnyOrderElementsOf(
                        Stream.concat(
                                        Stream.of("received", "proposed", "responded")
                                                .map(name -> self + " " + name),
                                        Stream.of("1", "2", "3").flatMap(TracingIT::everywhere))
                                .toList());
        expectPlaces();
    }

    private static Stream<String> everywhere(String member) {
        return Stream.of("appended", "committed", "applied").map(name -> member + " " + name);
    }

    private void expectPlaces() {
        var received = named("received").getFirst();
        var proposed = named("proposed").getFirst();
        assertThat(received.getParentSpanId()).isEqualTo(CLIENT_SPAN);
        assertThat(proposed.getParentSpanId()).isEqualTo(received.getSpanId());
        assertThat(named("responded").getFirst().getParentSpanId()).isEqualTo(received.getSpanId());
        assertThat(List.of("appended", "committed", "applied"))
                .flatMap(this::named)
                .extracting(SpanData::getParentSpanId)
                .containsOnly(proposed.getSpanId());
        assertThat(spans())
                .allSatisfy(span ->
                        assertThat(span.getEndEpochNanos())
                                .isGreaterThanOrEqualTo(span.getStartEpochNanos()));
    }

    @Test
    void aMemberWithoutTracingAppliesTracedWrites() throws Exception {
        var servers = three(2);

        write(servers.getFirst(), "blue");

        TestMembers.await(() -> named("applied").size() == 2);
        assertThat(http.get(servers.getLast(), "/kv/color")).contains("Ymx1ZQ=="); // "blue"
        assertThat(spans()).extracting(TracingIT::member).doesNotContain("3");
    }

    @Test
    void tracesGrpcCalls() throws Exception {
        var server = alone(Map.of());
        var headers = new Metadata();
        headers.put(Metadata.Key.of("traceparent", Metadata.ASCII_STRING_MARSHALLER), nextTrace());

        KVGrpc.newBlockingStub(members.channel(server))
                .withInterceptors(MetadataUtils.newAttachHeadersInterceptor(headers))
                .put(
                        PutRequest.newBuilder()
                                .setKey(ByteString.copyFromUtf8("color"))
                                .setValue(ByteString.copyFromUtf8("blue"))
                                .build());

        TestMembers.await(() -> spans().size() == 6);
        expectPlaces();
    }

    @Test
    void tracesNothingThatTheClientDoesNotSample() throws Exception {
        var server = alone(Map.of());

        var unsampled = "00-%032x-%s-00".formatted(77, CLIENT_SPAN);
        http.send(server, "POST", "/kv/color", "blue", "traceparent", unsampled);
        write(server, "red");

        TestMembers.await(() -> spans().size() == 6);
        assertThat(exporter.getFinishedSpanItems()).hasSize(6);
    }

    @Test
    void usesTheSampleRatioIfTheClientDoesNotDecide() throws Exception {
        var server = alone(Map.of("tracing.sample_ratio", "0"));

        http.send(server, "POST", "/kv/color", "blue");
        write(server, "red");

        TestMembers.await(() -> spans().size() == 6);
        assertThat(exporter.getFinishedSpanItems()).hasSize(6);
    }

    @Test
    void sendsSpansToACollector() throws Exception {
        var bodies = new ConcurrentLinkedQueue<String>();
        var collector =
                HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        collector.createContext(
                "/v1/traces",
                exchange -> {
                    bodies.add(new String(exchange.getRequestBody().readAllBytes(), ISO_8859_1));
                    exchange.sendResponseHeaders(200, -1);
                    exchange.close();
                });
        collector.start();
        try {
            var endpoint =
                    "http://127.0.0.1:%d/v1/traces".formatted(collector.getAddress().getPort());
            var server =
                    members.alone(Map.of("tracing.enabled", "true", "tracing.endpoint", endpoint));
            http.send(server, "POST", "/kv/color", "blue");
            server.close();

            TestMembers.await(() -> !bodies.isEmpty());
            assertThat(String.join("", bodies))
                    .contains("received", "proposed", "appended", "committed", "applied")
                    .contains("responded", "service.instance.id");
        } finally {
            collector.stop(0);
        }
    }

    /// Retries the write until it succeeds, each time in a new trace, because leadership may
    /// change.
    private void write(Server server, String color) {
        TestMembers.await(() -> {
            try {
                var response =
                        http.send(server, "POST", "/kv/color", color, "traceparent", nextTrace());
                return response.statusCode() == 200;
            } catch (Exception failure) {
                throw new IllegalStateException(failure);
            }
        });
    }

    private String nextTrace() {
        trace++;
        return "00-%032x-%s-01".formatted(trace, CLIENT_SPAN);
    }

    /// Three members. The first `traced` of them record traces.
    private List<Server> three(int traced) throws Exception {
        var servers = new ArrayList<Server>();
        var settings = members.settingsOfThree();
        for (var i = settings.size() - 1; i >= 0; i--) { // Member 1 bootstraps the cluster.
            servers.addFirst(start(settings.get(i), i < traced));
        }
        servers.forEach(TestMembers::awaitLeader);
        return servers;
    }

    private Server alone(Map<String, String> more) throws Exception {
        var settings = new HashMap<>(TestMembers.settings(members.directory()));
        settings.putAll(more);
        var server = start(settings, true);
        TestMembers.awaitLeader(server);
        return server;
    }

    private Server start(Map<String, String> settings, boolean isTraced) throws Exception {
        var config = ConfigReader.withoutFile(settings);
        var spans = SimpleSpanProcessor.create(exporter);
        var tracing = isTraced ? Tracing.to(config.node().id(), config.tracing(), spans) : null;
        return members.keep(Server.start(config, tracing, OpenPorts.ALL));
    }

    private static Server follower(List<Server> servers) {
        var leader = TestMembers.leader(servers);
        return servers.stream().filter(server -> server != leader).findFirst().orElseThrow();
    }

    private List<SpanData> spans() {
        return exporter.getFinishedSpanItems().stream()
                .filter(span -> span.getTraceId().equals("%032x".formatted(trace)))
                .toList();
    }

    private List<SpanData> named(String name) {
        return spans().stream().filter(span -> span.getName().equals(name)).toList();
    }

    private static String member(SpanData span) {
        return String.valueOf(span.getResource().getAttribute(INSTANCE));
    }
}
