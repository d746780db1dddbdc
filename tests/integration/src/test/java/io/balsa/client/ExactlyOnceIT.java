package io.balsa.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;

import io.balsa.client.call.CallRequest;
import io.balsa.client.call.CallRequest.Target;
import io.balsa.raft.testkit.network.FaultProxy;
import io.balsa.wire.v1.ExecuteRequest;
import io.balsa.wire.v1.ExecuteResponse;
import io.balsa.wire.v1.IdempotencyKey;
import io.balsa.wire.v1.KVServiceGrpc;
import io.balsa.wire.v1.Put;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;

/// Every write is applied exactly once, whichever messages are lost.
class ExactlyOnceIT {
    private static final Bytes KEY = Bytes.of("k");
    private static final int WRITERS = 8;
    private static final int WRITES_EACH = 25;

    @RegisterExtension final LiveCluster cluster = new LiveCluster();

    @Test
    void appliesAWriteOnceIfItsResponseWasLost() throws Exception {
        var servers = cluster.three();
        var lossy = cluster.keep(new FaultProxy());
        lossy.forwardTo(LiveCluster.endpointOf(servers.get(0)).port());
        var direct = cluster.client(List.of(servers.get(1)));
        var options =
                ClientOptions.of(
                                "127.0.0.1:" + lossy.port(),
                                servers.get(1).clientAddress().toString())
                        .withAttemptTimeout(Duration.ofSeconds(60))
                        .withTimeout(Duration.ofSeconds(60));
        var keys = cluster.client(options).asyncKeys();
        keys.put(KEY, Bytes.of("first")).get(60, TimeUnit.SECONDS);

        lossy.dropResponses();
        var second = keys.getAndPut(KEY, Bytes.of("second"), 0);
        LiveCluster.await(() -> direct.keys().text("k").orElse("").equals("second"));
        assertThat(second).isNotDone();
        lossy.close();

        var response = second.get(60, TimeUnit.SECONDS);
        assertThat(response.origin().member()).isEqualTo(2);
        assertThat(response.previous().orElseThrow().text()).isEqualTo("first");
        assertThat(version(direct)).isEqualTo(2);
    }

    @Test
    void appliesEveryWriteOnceAcrossALeaderFailure() throws Exception {
        var servers = cluster.three();
        var leader = LiveCluster.leader(servers);
        var rest = LiveCluster.without(leader, servers);
        var first = new ArrayList<>(List.of(leader));
        first.addAll(rest);
        var options =
                ClientOptions.of(LiveCluster.endpoints(first).split(","))
                        .withTimeout(Duration.ofSeconds(60));
        var client = cluster.client(options);
        var acknowledged = new AtomicInteger();

        var writers =
                IntStream.range(0, WRITERS)
                        .mapToObj(_ ->
                                CompletableFuture.runAsync(
                                        () -> write(client, acknowledged),
                                        Thread::startVirtualThread))
                        .toList();
        LiveCluster.await(() -> acknowledged.get() >= WRITERS * WRITES_EACH / 4);
        leader.close();
        for (var writer : writers) {
            writer.get(120, TimeUnit.SECONDS);
        }

        assertThat(version(client)).isEqualTo(WRITERS * WRITES_EACH);
    }

    private static void write(BalsaClient client, AtomicInteger acknowledged) {
        for (var i = 0; i < WRITES_EACH; i++) {
            client.keys().put("k", "v");
            acknowledged.incrementAndGet();
        }
    }

    private static long version(BalsaClient client) {
        return client.keys().get(KEY).orElseThrow().version();
    }

    @Test
    void logsNoEntryForARejectedWrite() throws Exception {
        var server = cluster.alone();
        var keys = cluster.client(List.of(server)).keys();
        keys.put("k", "1");

        // Retried if the member wrote an entry of its own, as it does soon after start-up.
        LiveCluster.await(() -> {
            var before = server.state().lastEntry();
            assertThatThrownBy(() -> keys.put(KEY, KEY, 404)).hasMessageContaining("lease");
            return server.state().lastEntry().equals(before);
        });
    }

    /// Another client's responses fill the store's shared response cache.
    @Test
    void opensANewSessionAfterAnEviction() throws Exception {
        var client = cluster.client(List.of(cluster.alone()));
        client.keys().put("k", "1");
        evictOtherSessions(client);

        client.keys().put("k", "2");

        assertThat(version(client)).isEqualTo(2);
    }

    private static void evictOtherSessions(BalsaClient client) throws Exception {
        var put =
                Put.newBuilder()
                        .setKey(ByteString.copyFromUtf8("large"))
                        .setValue(ByteString.copyFrom(new byte[1 << 20]))
                        .setPrevious(true);
        for (var serial = 0; serial < 70; serial++) {
            var once =
                    IdempotencyKey.newBuilder()
                            .setClientId(ByteString.copyFromUtf8("another"))
                            .setSerial(serial)
                            .setOpens(true);
            send(client, ExecuteRequest.newBuilder().setPut(put).setIdempotencyKey(once).build())
                    .get(60, TimeUnit.SECONDS);
        }
    }

    private static CompletableFuture<ExecuteResponse> send(
            BalsaClient client, ExecuteRequest message) {
        return client.callContext()
                .call(
                        new CallRequest<>(
                                KVServiceGrpc.getExecuteMethod(),
                                message,
                                new Target.AnyMember(),
                                CallRequest.RetryPolicy.ONCE),
                        Duration.ofSeconds(30));
    }
}
