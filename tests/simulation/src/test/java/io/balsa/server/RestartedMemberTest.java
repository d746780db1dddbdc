package io.balsa.server;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;

import io.balsa.raft.model.MembershipStatus;
import io.balsa.server.api.etcd.WatchClient;
import io.balsa.simulator.cluster.SimulatedServer;
import io.balsa.wire.etcd.KVGrpc;
import io.balsa.wire.etcd.PutRequest;
import io.balsa.wire.etcd.RangeRequest;
import io.balsa.wire.etcd.WatchCreateRequest;
import io.balsa.wire.etcd.WatchRequest;
import io.grpc.Status;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/// A member that has just started, or was removed, never serves clients data older than they have
/// seen.
class RestartedMemberTest {
    private static final int KEYS = 200;

    @RegisterExtension final VirtualMembers members = new VirtualMembers();

    private final VirtualHttpClient http = members.http();

    private static ByteString bytes(String text) {
        return ByteString.copyFromUtf8(text);
    }

    private void put(SimulatedServer server, String key) {
        KVGrpc.newBlockingStub(members.channel(server))
                .put(PutRequest.newBuilder().setKey(bytes(key)).setValue(bytes("v")).build());
    }

    private int keysAt(SimulatedServer server) {
        var all =
                RangeRequest.newBuilder()
                        .setKey(bytes("k"))
                        .setRangeEnd(bytes("l"))
                        .setSerializable(true);
        return KVGrpc.newBlockingStub(members.channel(server)).range(all.build()).getKvsCount();
    }

    private WatchClient watch(SimulatedServer server) {
        var watches = WatchClient.open(members, server);
        var create = WatchCreateRequest.newBuilder().setKey(bytes("k")).setRangeEnd(bytes("l"));
        watches.send(WatchRequest.newBuilder().setCreateRequest(create).build());
        return watches;
    }

    @Test
    void servesWhatItHadBefore() {
        var servers = members.three();
        var leader = members.leader(servers);
        for (var key = 0; key < KEYS; key++) {
            put(leader, "k" + key);
        }
        var follower = members.followers(servers).getFirst();
        members.await(() -> keysAt(follower) == KEYS);

        members.restart(follower);
        var seen = watch(follower);

        assertThat(keysAt(follower)).isEqualTo(KEYS);
        assertThat(seen.next().getCreated()).isTrue();
        put(leader, "k-new");
        assertThat(seen.events(1))
                .singleElement()
                .extracting(event -> event.getKv().getKey().toStringUtf8())
                .isEqualTo("k-new");
    }

    @Test
    void sendsClientsToOthersWhenItIsRemoved() {
        var servers = members.three();
        var leader = members.leader(servers);
        var removed = members.followers(servers).getFirst();
        put(leader, "k1");
        members.await(() -> removed.state().appliedIndex() >= leader.state().commitIndex());
        var seen = watch(removed);
        assertThat(seen.next().getCreated()).isTrue();

        var others =
                servers.stream()
                        .filter(server -> server != removed)
                        .map(server -> server.id().toString())
                        .toList();
        http.postJson(leader, "/admin/change-membership", "{'voters':%s}".formatted(others));
        members.await(() -> removed.state().membershipStatus() == MembershipStatus.REMOVED);

        assertThat(seen.end().getCode()).isEqualTo(Status.Code.UNAVAILABLE);
        assertThat(http.get(removed, "/health")).startsWith("503 ").contains("REMOVED");
    }
}
