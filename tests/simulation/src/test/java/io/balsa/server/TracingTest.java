package io.balsa.server;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;

import io.balsa.server.features.tracing.Tracing;
import io.balsa.server.features.tracing.TracingFeature;
import io.balsa.simulator.cluster.SimulatedServer;
import io.balsa.wire.etcd.KVGrpc;
import io.balsa.wire.etcd.PutRequest;
import io.grpc.Metadata;
import io.grpc.stub.MetadataUtils;
import io.opentelemetry.api.common.AttributeKey;
import io.opentelemetry.sdk.testing.exporter.InMemorySpanExporter;
import io.opentelemetry.sdk.trace.data.SpanData;
import io.opentelemetry.sdk.trace.export.SimpleSpanProcessor;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// Checks that a write can be traced from the client to all members.
class TracingTest {
    private static final String CLIENT_SPAN = "00f067aa0ba902b7";
    private static final AttributeKey<String> INSTANCE =
            AttributeKey.stringKey("service.instance.id");

    @RegisterExtension private final VirtualMembers members = new VirtualMembers();
    private final VirtualHttpClient http = members.http();
    private final InMemorySpanExporter exporter = InMemorySpanExporter.create();

    /// The number of the latest trace.
    private int trace;

    @Test
    void aWriteIsOneTraceThroughAllMembers() {
        var servers = three(3);
        var contacted = members.followers(servers).getFirst();

        write(contacted, "blue");

        members.await(() -> spans().size() == 12);
        var self = Integer.toString(servers.indexOf(contacted) + 1);
        assertThat(spans())
                .extracting(span -> member(span) + " " + span.getName())
                .containsExactlyInAnyOrderElementsOf(
                        Stream.concat(
                                        Stream.of("received", "proposed", "responded")
                                                .map(name -> self + " " + name),
                                        Stream.of("1", "2", "3").flatMap(TracingTest::everywhere))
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
    void aMemberWithoutTracingAppliesTracedWrites() {
        var servers = three(2);

        write(servers.getFirst(), "blue");

        members.await(() -> named("applied").size() == 2);
        assertThat(http.get(servers.getLast(), "/kv/color")).contains("Ymx1ZQ=="); // "blue"
        assertThat(spans()).extracting(TracingTest::member).doesNotContain("3");
    }

    @Test
    void tracesGrpcCalls() {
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

        members.await(() -> spans().size() == 6);
        expectPlaces();
    }

    @Test
    void tracesNothingThatTheClientDoesNotSample() {
        var server = alone(Map.of());

        var unsampled = "00-%032x-%s-00".formatted(77, CLIENT_SPAN);
        http.send(server, "POST", "/kv/color", "blue", "traceparent", unsampled);
        write(server, "red");

        members.await(() -> spans().size() == 6);
        assertThat(exporter.getFinishedSpanItems()).hasSize(6);
    }

    @Test
    void usesTheSampleRatioIfTheClientDoesNotDecide() {
        var server = alone(Map.of("tracing.sample_ratio", "0"));

        http.send(server, "POST", "/kv/color", "blue");
        write(server, "red");

        members.await(() -> spans().size() == 6);
        assertThat(exporter.getFinishedSpanItems()).hasSize(6);
    }

    private void write(SimulatedServer server, String color) {
        assertThat(http.post(server, "/kv/color", color, "traceparent", nextTrace()))
                .startsWith("200 ");
    }

    private String nextTrace() {
        trace++;
        return "00-%032x-%s-01".formatted(trace, CLIENT_SPAN);
    }

    /// Three members. The first `traced` of them record traces.
    private List<SimulatedServer> three(int traced) {
        var servers = new ArrayList<SimulatedServer>();
        var settings = VirtualMembers.settingsOfThree(Map.of());
        for (var i = settings.size() - 1; i >= 0; i--) { // Member 1 bootstraps the cluster.
            servers.addFirst(start(settings.get(i), i < traced));
        }
        servers.forEach(members::awaitLeader);
        return servers;
    }

    private SimulatedServer alone(Map<String, String> more) {
        var settings = VirtualMembers.settings(1, 1, more);
        var server = start(settings, true);
        members.awaitLeader(server);
        return server;
    }

    private SimulatedServer start(Map<String, String> settings, boolean isTraced) {
        var member = members.add(settings);
        if (isTraced) {
            var spans = SimpleSpanProcessor.create(exporter);
            member.traceWith(
                    Tracing.to(
                            member.id(),
                            TracingFeature.options(
                                    member.config(), member.config().cluster().name()),
                            spans));
        }
        member.start();
        return member;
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
