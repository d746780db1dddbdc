package io.balsa.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import com.google.protobuf.ByteString;
import com.google.protobuf.Empty;
import com.sun.net.httpserver.HttpServer;

import io.balsa.raft.testkit.contract.Polling;
import io.balsa.raft.testkit.network.FreePorts;
import io.balsa.testkit.TestCluster;
import io.balsa.wire.etcd.KVGrpc;
import io.balsa.wire.etcd.PutRequest;
import io.grpc.MethodDescriptor;
import io.grpc.ServerServiceDefinition;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.protobuf.ProtoUtils;
import io.grpc.stub.ServerCalls;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.regex.Pattern;

/// The metrics and traces that come from real ports, or leave through them.
class TelemetryIT {
    @RegisterExtension final TestCluster members = new TestCluster();
    @RegisterExtension final TestHttpClient http = new TestHttpClient();

    @Test
    void showsThemOnAPortOfTheirOwn() throws Exception {
        var listen = "127.0.0.1:" + FreePorts.one();
        members.alone(Map.of("metrics.listen_addr", listen));
        try (var client = HttpClient.newHttpClient()) {
            var metrics = HttpRequest.newBuilder(URI.create("http://%s/metrics".formatted(listen)));
            var keys = HttpRequest.newBuilder(URI.create("http://%s/kv/a".formatted(listen)));
            var health = HttpRequest.newBuilder(URI.create("http://%s/health".formatted(listen)));
            var ready = HttpRequest.newBuilder(URI.create("http://%s/ready".formatted(listen)));

            assertThat(client.send(metrics.build(), BodyHandlers.ofString()).body())
                    .contains("raft_current_term{node_id=\"1\"");
            assertThat(client.send(health.build(), BodyHandlers.ofString()).body())
                    .contains("\"status\":\"healthy\"");
            assertThat(client.send(ready.build(), BodyHandlers.ofString()).body())
                    .contains("\"ready\":true");
            assertThat(client.send(keys.build(), BodyHandlers.ofString()).statusCode())
                    .isEqualTo(404);
        }
    }

    @Test
    void measuresTheTrafficWithEachPeer() throws Exception {
        var server = members.three().getFirst();
        var name = "etcd_network_peer_round_trip_time_seconds";

        TestCluster.await(() -> value(server, name + "_count", "To=\"2\"") > 0);

        assertThat(value(server, name + "_sum", "To=\"2\"")).isPositive();
        assertThat(value(server, "etcd_network_active_peers", "Remote=\"2\"")).isEqualTo(1);
        assertThat(value(server, "etcd_network_peer_sent_bytes_total", "To=\"2\"")).isPositive();
    }

    @Test
    void countsGrpcCallsAsServersInGoDo() throws Exception {
        var server = members.alone(Map.of("internal.extensive_metrics", "true"));
        var store = KVGrpc.newBlockingStub(members.channel(server));
        var put = "grpc_method=\"Put\",grpc_service=\"etcdserverpb.KV\",grpc_type=\"unary\"";
        var _ = store.put(PutRequest.newBuilder().setKey(ByteString.copyFromUtf8("a")).build());
        assertThatThrownBy(() -> store.put(PutRequest.getDefaultInstance()))
                .hasMessageContaining("key is not provided");

        TestCluster.await(() -> value(server, "grpc_server_handling_seconds_count", put) == 2);
        assertThat(value(server, "grpc_server_started_total", put)).isEqualTo(2);
        assertThat(number(metrics(server), "etcd_network_client_grpc_received_bytes_total"))
                .isPositive();
        for (var code : new String[] {"OK", "InvalidArgument"}) {
            var ended = "grpc_code=\"%s\",%s".formatted(code, put);
            assertThat(value(server, "grpc_server_handled_total", ended)).isEqualTo(1);
        }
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
            var server = members.alone(Map.of("tracing.endpoint", endpoint));
            http.send(server, "POST", "/kv/color", "blue");
            server.close();

            for (var span :
                    List.of(
                            "received",
                            "proposed",
                            "appended",
                            "committed",
                            "applied",
                            "responded")) {
                Polling.until(span, () -> String.join("", bodies).contains(span));
            }
            assertThat(String.join("", bodies)).contains("service.instance.id");
        } finally {
            collector.stop(0);
        }
    }

    @Test
    void sendsSpansOverGrpcToAUrlWithoutAPath() throws Exception {
        var bodies = new ConcurrentLinkedQueue<String>();
        var service = "opentelemetry.proto.collector.trace.v1.TraceService";
        var unknown = ProtoUtils.marshaller(Empty.getDefaultInstance());
        var export =
                MethodDescriptor.newBuilder(unknown, unknown)
                        .setType(MethodDescriptor.MethodType.UNARY)
                        .setFullMethodName(service + "/Export")
                        .build();
        ServerCalls.UnaryMethod<Empty, Empty> receive =
                (request, response) -> {
                    bodies.add(request.toByteString().toString(ISO_8859_1));
                    response.onNext(Empty.getDefaultInstance());
                    response.onCompleted();
                };
        var collector =
                NettyServerBuilder.forAddress(
                                new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
                        .addService(
                                ServerServiceDefinition.builder(service)
                                        .addMethod(export, ServerCalls.asyncUnaryCall(receive))
                                        .build())
                        .build()
                        .start();
        try {
            var server =
                    members.alone(
                            Map.of("tracing.endpoint", "http://127.0.0.1:" + collector.getPort()));
            http.send(server, "POST", "/kv/color", "blue");
            server.close();

            TestCluster.await(() -> String.join("", bodies).contains("responded"));
        } finally {
            collector.shutdownNow();
        }
    }

    private String metrics(Server server) {
        try {
            return http.get(server, "/metrics");
        } catch (Exception failure) {
            throw new AssertionError(failure);
        }
    }

    /// The value of a metric without further labels.
    private static double number(String metrics, String name) {
        return metrics.lines()
                .filter(line -> line.startsWith(name + " "))
                .mapToDouble(line -> Double.parseDouble(line.substring(name.length())))
                .findFirst()
                .orElseThrow(() -> new AssertionError("no " + name));
    }

    /// The value of the first line of this name whose labels contain `labels`.
    private double value(Server server, String name, String labels) {
        var text = metrics(server);
        var line =
                Pattern.compile(
                                "^%s\\{[^\n]*%s[^\n]*\\} (\\S+)$"
                                        .formatted(name, Pattern.quote(labels)),
                                Pattern.MULTILINE)
                        .matcher(text);
        assertThat(line.find()).as(name + " {" + labels + "} in " + text).isTrue();
        return Double.parseDouble(line.group(1));
    }
}
