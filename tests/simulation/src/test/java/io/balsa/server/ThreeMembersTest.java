package io.balsa.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.protobuf.ByteString;

import io.balsa.simulator.cluster.SimulatedServer;
import io.balsa.wire.etcd.KVGrpc;
import io.balsa.wire.etcd.KVGrpc.KVBlockingStub;
import io.balsa.wire.etcd.PutRequest;
import io.balsa.wire.etcd.RangeRequest;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import java.util.concurrent.CompletableFuture;

class ThreeMembersTest {
    @RegisterExtension final VirtualMembers members = new VirtualMembers();

    private final VirtualHttpClient http = members.http();

    @Test
    void serveEveryRequestOnEveryMember() {
        var servers = members.three();
        for (var writer : servers) {
            put(writer, "written by " + writer.id(), "yes");
            for (var reader : servers) {
                assertThat(get(reader, "written by " + writer.id())).isEqualTo("yes");
            }
        }
    }

    @Test
    void surviveTheLossAndReturnOfTheLeader() {
        var servers = members.three();
        var leader = members.leader(servers);
        put(leader, "before", "kept");
        members.stop(leader);
        var rest = servers.stream().filter(server -> server != leader).toList();

        for (var server : rest) {
            assertThat(get(server, "before")).isEqualTo("kept");
            put(server, "after", "new");
        }

        leader.start();
        assertThat(get(leader, "before")).isEqualTo("kept");
        assertThat(get(leader, "after")).isEqualTo("new");
    }

    @Test
    void keepEverythingWhenAllRestart() {
        var servers = members.three();
        put(servers.getFirst(), "key", "value");
        servers.forEach(members::stop);

        servers.forEach(SimulatedServer::start);
        servers.forEach(members::awaitLeader);
        for (var server : servers) {
            assertThat(get(server, "key")).isEqualTo("value");
        }
    }

    /// The leader had appended the write to its log, so its outcome is unknown. Once the leader
    /// notices that it has no quorum, it rejects further writes, and those were certainly not
    /// applied.
    @Test
    void reportAnUnknownOutcomeWithoutAQuorum() {
        var servers = members.three();
        var leader = members.leader(servers);
        put(leader, "warm", "up");
        members.followers(servers).forEach(SimulatedServer::crash);

        var unknown = post(leader, "/kv/a");
        members.await(() -> leader.state().leader() == null);
        var rejected = post(leader, "/kv/b");
        var grpc = KVGrpc.newFutureStub(members.channel(leader)).put(request("c", "1"));

        assertThat(members.await(unknown).statusCode()).isEqualTo(504);
        assertThat(unknown.join().body()).endsWith("\"may_have_happened\":true}");
        assertThat(members.await(rejected).statusCode()).isEqualTo(503);
        assertThat(rejected.join().body()).endsWith("\"may_have_happened\":false}");
        assertThatThrownBy(() -> members.await(grpc))
                .hasMessageEndingWith("UNAVAILABLE: etcdserver: no leader");
    }

    private CompletableFuture<VirtualHttpClient.Response> post(
            SimulatedServer server, String target) {
        return http.sendAsync(server, "POST", target, "value".getBytes(UTF_8));
    }

    private void put(SimulatedServer server, String key, String value) {
        var _ = kv(server).put(request(key, value));
    }

    private static PutRequest request(String key, String value) {
        return PutRequest.newBuilder()
                .setKey(ByteString.copyFromUtf8(key))
                .setValue(ByteString.copyFromUtf8(value))
                .build();
    }

    private String get(SimulatedServer server, String key) {
        var request = RangeRequest.newBuilder().setKey(ByteString.copyFromUtf8(key)).build();
        return kv(server).range(request).getKvs(0).getValue().toStringUtf8();
    }

    private KVBlockingStub kv(SimulatedServer server) {
        return KVGrpc.newBlockingStub(members.channel(server));
    }
}
