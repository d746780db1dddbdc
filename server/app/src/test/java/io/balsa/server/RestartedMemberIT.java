package io.balsa.server;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;

import io.balsa.raft.core.MembershipStatus;
import io.balsa.wire.etcd.Event;
import io.balsa.wire.etcd.KVGrpc;
import io.balsa.wire.etcd.PutRequest;
import io.balsa.wire.etcd.RangeRequest;
import io.balsa.wire.etcd.WatchCreateRequest;
import io.balsa.wire.etcd.WatchGrpc;
import io.balsa.wire.etcd.WatchRequest;
import io.balsa.wire.etcd.WatchResponse;
import io.grpc.Status;
import io.grpc.stub.StreamObserver;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;

/// A member that has just started, or was removed, never serves clients data older than they have
/// seen.
class RestartedMemberIT {
    private static final int KEYS = 200;

    @RegisterExtension final TestMembers members = new TestMembers();

    @RegisterExtension final TestHttpClient http = new TestHttpClient();

    private static ByteString bytes(String text) {
        return ByteString.copyFromUtf8(text);
    }

    private void put(Server server, String key) {
        KVGrpc.newBlockingStub(members.channel(server))
                .put(PutRequest.newBuilder().setKey(bytes(key)).setValue(bytes("v")).build());
    }

    private int keysAt(Server server) {
        var all =
                RangeRequest.newBuilder()
                        .setKey(bytes("k"))
                        .setRangeEnd(bytes("l"))
                        .setSerializable(true);
        return KVGrpc.newBlockingStub(members.channel(server)).range(all.build()).getKvsCount();
    }

    private static final class Seen implements StreamObserver<WatchResponse> {
        final List<Event> events = new CopyOnWriteArrayList<>();
        final CompletableFuture<Boolean> created = new CompletableFuture<>();
        final CompletableFuture<Status> end = new CompletableFuture<>();

        @Override
        public void onNext(WatchResponse response) {
            events.addAll(response.getEventsList());
            created.complete(true);
        }

        @Override
        public void onError(Throwable failure) {
            end.complete(Status.fromThrowable(failure));
        }

        @Override
        public void onCompleted() {
            end.complete(Status.OK);
        }
    }

    private Seen watch(Server server) {
        var seen = new Seen();
        var create = WatchCreateRequest.newBuilder().setKey(bytes("k")).setRangeEnd(bytes("l"));
        WatchGrpc.newStub(members.channel(server))
                .watch(seen)
                .onNext(WatchRequest.newBuilder().setCreateRequest(create).build());
        return seen;
    }

    @Test
    void servesWhatItHadBefore() throws Exception {
        var settings = members.settingsOfThree();
        var servers = members.startAll(settings);
        var leader = TestMembers.leader(servers);
        for (var key = 0; key < KEYS; key++) {
            put(leader, "k" + key);
        }
        var follower = servers.indexOf(leader) == 0 ? 1 : 0;
        TestMembers.await(() -> keysAt(servers.get(follower)) == KEYS);
        servers.get(follower).close();

        var again = members.start(settings.get(follower));
        var seen = watch(again);

        assertThat(keysAt(again)).isEqualTo(KEYS);
        assertThat(seen.created).succeedsWithin(Duration.ofMinutes(1));
        put(leader, "k-new");
        TestMembers.await(() -> !seen.events.isEmpty());
        assertThat(seen.events)
                .singleElement()
                .extracting(event -> event.getKv().getKey().toStringUtf8())
                .isEqualTo("k-new");
    }

    @Test
    void sendsClientsToOthersWhenItIsRemoved() throws Exception {
        var servers = members.three();
        var leader = TestMembers.leader(servers);
        var removed = servers.stream().filter(server -> server != leader).findFirst().orElseThrow();
        put(leader, "k1");
        var seen = watch(removed);
        assertThat(seen.created).succeedsWithin(Duration.ofMinutes(1));

        var others =
                servers.stream()
                        .filter(server -> server != removed)
                        .map(server -> server.state().member().toString())
                        .toList();
        http.postJson(leader, "/admin/change-membership", "{'voters':%s}".formatted(others));
        TestMembers.await(() -> removed.state().membershipStatus() == MembershipStatus.REMOVED);

        assertThat(seen.end).succeedsWithin(Duration.ofMinutes(1));
        assertThat(http.json(removed, "/health").get("health").asText()).isEqualTo("false");
    }
}
