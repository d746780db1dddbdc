package io.balsa.server.api.etcd;

import static com.google.protobuf.ByteString.copyFromUtf8;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.server.VirtualMembers;
import io.balsa.server.kernel.member.GracefulShutdown.ShutdownSteps;
import io.balsa.simulator.cluster.SimulatedServer;
import io.balsa.wire.etcd.CompactionRequest;
import io.balsa.wire.etcd.DeleteRangeRequest;
import io.balsa.wire.etcd.Event;
import io.balsa.wire.etcd.Event.EventType;
import io.balsa.wire.etcd.KVGrpc;
import io.balsa.wire.etcd.KVGrpc.KVBlockingStub;
import io.balsa.wire.etcd.KeyValue;
import io.balsa.wire.etcd.PutRequest;
import io.balsa.wire.etcd.PutResponse;
import io.balsa.wire.etcd.RequestOp;
import io.balsa.wire.etcd.TxnRequest;
import io.balsa.wire.etcd.WatchCreateRequest;
import io.balsa.wire.etcd.WatchCreateRequest.FilterType;
import io.balsa.wire.etcd.WatchGrpc;
import io.balsa.wire.etcd.WatchRequest;
import io.balsa.wire.etcd.WatchResponse;
import io.grpc.Metadata;
import io.grpc.Status;
import io.grpc.stub.MetadataUtils;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.stream.LongStream;

class EtcdWatchTest {
    private static final int VALUE_BYTES = 900;

    @RegisterExtension final VirtualMembers members = new VirtualMembers();
    @RegisterExtension final VirtualMembers otherCluster = new VirtualMembers();

    private SimulatedServer server;
    private KVBlockingStub kv;
    private WatchClient watches;

    @BeforeEach
    void startAMember() {
        server =
                members.alone(
                        Map.of(
                                "limits.request_bytes_max", "1000",
                                "internal.watches_per_connection_max", "9",
                                "limits.watch_progress_interval_ms", "100"));
        kv = KVGrpc.newBlockingStub(members.channel(server));
        watches = WatchClient.open(members, server);
    }

    @Test
    void deliversPutsAndDeletesWithPreviousValues() {
        put("a", "1");
        var created = watches.create(watch("a").setPrevKv(true));
        put("a", "2");
        put("b", "3");
        delete("a");
        put("a", "4");

        assertThat(created.getCreated()).isTrue();
        assertThat(created.getWatchId()).isZero();
        assertThat(created.getHeader().getRevision()).isEqualTo(2);
        assertThat(created.getHeader().getClusterId()).isNotZero();
        assertThat(watches.events(3))
                .containsExactly(
                        Event.newBuilder()
                                .setKv(keyValue("a", "2", 2, 3, 2))
                                .setPrevKv(keyValue("a", "1", 2, 2, 1))
                                .build(),
                        Event.newBuilder()
                                .setType(EventType.DELETE)
                                .setKv(keyValue("a", "", 0, 5, 0))
                                .setPrevKv(keyValue("a", "2", 2, 3, 2))
                                .build(),
                        Event.newBuilder().setKv(keyValue("a", "4", 6, 6, 1)).build());
    }

    @Test
    void deliversWholeRevisionsAndOnlyWatchedKeys() {
        watches.create(watch("a").setRangeEnd(copyFromUtf8("b")));
        var txn = TxnRequest.newBuilder();
        for (var key : List.of("a2", "b", "a1")) {
            txn.addSuccess(RequestOp.newBuilder().setRequestPut(putRequest(key, "v")));
        }
        kv.txn(txn.build());

        var response = watches.next();
        assertThat(response.getHeader().getRevision()).isEqualTo(2);
        assertThat(response.getEventsList())
                .extracting(event -> event.getKv().getKey().toStringUtf8())
                .containsExactly("a2", "a1");
        assertThat(response.getEvents(0).hasPrevKv()).isFalse();
        put("a3", "v");
        assertThat(watches.next().getEventsList())
                .extracting(event -> event.getKv().getKey().toStringUtf8())
                .containsExactly("a3");
    }

    @Test
    void beginsAtAnyRevisionThatIsNotCompacted() {
        LongStream.range(0, 8).forEach(each -> put("a", "v" + each));
        kv.compact(CompactionRequest.newBuilder().setRevision(4).build());

        watches.create(watch("a").setStartRevision(4).setPrevKv(true));
        var events = watches.events(6);
        assertThat(events)
                .extracting(event -> event.getKv().getModRevision())
                .containsExactly(4L, 5L, 6L, 7L, 8L, 9L);
        assertThat(events.get(0).hasPrevKv()).isFalse();
        assertThat(events.get(1).getPrevKv().getValue()).isEqualTo(copyFromUtf8("v2"));

        var created = watches.create(watch("a").setStartRevision(3));
        assertThat(created.getCreated()).isTrue();
        assertThat(created.getCanceled()).isFalse();
        var end = watches.next();
        assertThat(end.getCanceled()).isTrue();
        assertThat(end.getWatchId()).isEqualTo(created.getWatchId());
        assertThat(end.getCompactRevision()).isEqualTo(4);
        assertThat(end.getCancelReason()).isEmpty();
    }

    @Test
    void leavesOutWhatIsFiltered() {
        watches.create(watch("a").setWatchId(7).addFilters(FilterType.NOPUT));
        watches.create(watch("a").setWatchId(8).addFilters(FilterType.NODELETE));
        put("a", "1");
        delete("a");

        assertThat(List.of(watches.next(), watches.next()))
                .extracting(
                        response -> response.getWatchId() + " " + response.getEvents(0).getType())
                .containsExactly("8 PUT", "7 DELETE");
    }

    @Test
    void rejectsInvalidWatchesWithEtcdsErrors() {
        watches.create(watch("a").setWatchId(3));

        rejected(watch("a").setWatchId(3), "mvcc: duplicate watch ID provided on the WatchStream");
        rejected(watch("b").setRangeEnd(copyFromUtf8("a")), "mvcc: watcher range is empty");
        rejected(
                watch("a").setStartRevision(-1),
                "etcdserver: mvcc: required revision has been compacted");
        for (var i = 0; i < 8; i++) {
            assertThat(watches.create(watch("a")).getCanceled()).isFalse();
        }
        rejected(watch("a"), "balsa: this connection has 9 watches, and may not have more");
    }

    private void rejected(WatchCreateRequest.Builder request, String reason) {
        var reply = watches.create(request);
        assertThat(reply.getCreated()).isTrue();
        assertThat(reply.getCanceled()).isTrue();
        assertThat(reply.getWatchId()).isEqualTo(-1);
        assertThat(reply.getCancelReason()).isEqualTo(reason);
    }

    @Test
    void cancelsAWatchOnRequest() {
        watches.create(watch("a"));
        watches.create(watch("a"));
        watches.cancel(5);
        watches.cancel(0);
        watches.send(WatchRequest.getDefaultInstance());
        var end = watches.next();
        put("a", "1");

        assertThat(end.getCanceled()).isTrue();
        assertThat(end.getWatchId()).isZero();
        assertThat(watches.next().getWatchId()).isEqualTo(1);
    }

    @Test
    void reportsProgressOnRequestAndWhenIdle() {
        watches.create(watch("a").setStartRevision(1));
        put("b", "1");
        watches.requestProgress();
        var all = watches.next();
        assertThat(all.getWatchId()).isEqualTo(-1);
        assertThat(all.getEventsCount()).isZero();
        assertThat(all.getHeader().getRevision()).isEqualTo(2);

        var quiet = watches.create(watch("a").setProgressNotify(true));
        put("b", "2");
        WatchResponse configured;
        do {
            configured = watches.next();
            assertThat(configured.getWatchId()).isEqualTo(quiet.getWatchId());
            assertThat(configured.getEventsCount()).isZero();
        } while (configured.getHeader().getRevision() < 3);
    }

    /// The client may know later revisions from another member, and must not go back.
    @Test
    void reportsNoProgressBeforeAllWatchesHaveStarted() {
        watches.create(watch("a"));
        watches.create(watch("a").setStartRevision(4));
        watches.requestProgress();
        put("b", "1");
        put("b", "2");

        var progress = watches.next();
        assertThat(progress.getWatchId()).isEqualTo(-1);
        assertThat(progress.getHeader().getRevision()).isEqualTo(3);
    }

    @Test
    void fragmentsLargeResponsesOnRequest() {
        putMany(700);
        watches.create(watch("a").setStartRevision(1).setPrevKv(true).setFragment(true));

        var fragments = 0;
        for (var events = 0; events < 700; ) {
            var response = watches.next();
            assertThat(response.getSerializedSize()).isLessThan(600_000);
            fragments += response.getFragment() ? 1 : 0;
            events += response.getEventsCount();
        }
        assertThat(fragments).isPositive();
    }

    /// Far more than fits into the buffers of a connection.
    @Test
    void aSlowClientMissesNothingAndBlocksNoOther() {
        watches.create(watch("a"));
        try (var other = WatchClient.open(members, server)) {
            other.create(watch("a"));
            putMany(3_000);
            assertThat(other.events(3_000)).hasSize(3_000);
        }

        assertThat(watches.events(3_000))
                .extracting(event -> event.getKv().getModRevision())
                .containsExactlyElementsOf(LongStream.range(2, 3_002).boxed().toList());
    }

    private void putMany(int count) {
        var stub = KVGrpc.newFutureStub(kv.getChannel());
        var puts = new ArrayList<Future<PutResponse>>();
        for (var i = 0; i < count; i++) {
            puts.add(stub.put(putRequest("a", "v".repeat(VALUE_BYTES))));
        }
        for (var put : puts) {
            var _ = members.await(put);
        }
    }

    @Test
    void needsALeaderOnlyIfTheClientSaysSo() {
        var member = otherCluster.withoutAQuorum();

        assertThat(requiringALeader(member).end().getDescription())
                .isEqualTo("etcdserver: no leader");
        try (var generous = WatchClient.open(otherCluster, member)) {
            assertThat(generous.create(watch("a")).getCreated()).isTrue();
        }
    }

    /// The clients of a crashed leader reconnect just when the others notice that it is gone.
    @Test
    void isAcceptedDuringAFailover() {
        var servers = otherCluster.three();
        var leader = otherCluster.leader(servers);
        var followers = otherCluster.followers(servers);
        var survivor = followers.getFirst();
        otherCluster.separate(followers.getLast()); // Keeps the election from ending.
        leader.crash();
        otherCluster.cluster().peers().resetConnectionsOf(leader.id());
        otherCluster.await(() -> survivor.state().leader() == null);

        try (var watcher = requiringALeader(survivor)) {
            assertThat(watcher.create(watch("a")).getCreated()).isTrue();
            assertThat(watcher.end().getDescription()).isEqualTo("etcdserver: no leader");
        }
    }

    /// etcd's Go client would give up the watch at "no leader".
    @Test
    void canBeRetriedAtAMemberThatIsStarting() {
        var member = otherCluster.threeUnbootstrapped().getFirst();

        var end = requiringALeader(member).end();
        assertThat(end.getCode()).isEqualTo(Status.Code.UNAVAILABLE);
        assertThat(end.getDescription()).isEqualTo("etcdserver: no leader yet");
    }

    @Test
    void canBeRetriedAtAMemberThatStopsWithoutALeader() {
        var member = otherCluster.withoutAQuorum();
        member.running().kernel().shutdown().start(true, new PortsStayOpen());

        var end = requiringALeader(member).end();
        assertThat(end.getCode()).isEqualTo(Status.Code.UNAVAILABLE);
        assertThat(end.getDescription()).isEqualTo("etcdserver: server stopped");
    }

    /// Pauses a shutdown at the moment when clients reopen the streams that it has ended.
    private static final class PortsStayOpen implements ShutdownSteps {
        @Override
        public void await(CompletableFuture<?> transfer, Runnable next) {
            next.run();
        }

        @Override
        public void closePorts(Runnable next) {}

        @Override
        public void releaseResources() {}
    }

    private WatchClient requiringALeader(SimulatedServer member) {
        var headers = new Metadata();
        headers.put(Metadata.Key.of("hasleader", Metadata.ASCII_STRING_MARSHALLER), "true");
        var stub = WatchGrpc.newStub(otherCluster.channel(member));
        return WatchClient.open(
                otherCluster,
                stub.withInterceptors(MetadataUtils.newAttachHeadersInterceptor(headers)));
    }

    @Test
    void endsWhenTheMemberStops() {
        watches.create(watch("a"));
        members.stop(server);

        var end = watches.end();
        assertThat(end.getCode()).isEqualTo(Status.Code.UNAVAILABLE);
        assertThat(end.getDescription()).isEqualTo("etcdserver: server stopped");
    }

    private static WatchCreateRequest.Builder watch(String key) {
        return WatchCreateRequest.newBuilder().setKey(copyFromUtf8(key));
    }

    private void put(String key, String value) {
        var _ = kv.put(putRequest(key, value));
    }

    private static PutRequest putRequest(String key, String value) {
        return PutRequest.newBuilder()
                .setKey(copyFromUtf8(key))
                .setValue(copyFromUtf8(value))
                .build();
    }

    private void delete(String key) {
        var _ = kv.deleteRange(DeleteRangeRequest.newBuilder().setKey(copyFromUtf8(key)).build());
    }

    private static KeyValue keyValue(
            String key, String value, long created, long modified, long version) {
        return KeyValue.newBuilder()
                .setKey(copyFromUtf8(key))
                .setValue(copyFromUtf8(value))
                .setCreateRevision(created)
                .setModRevision(modified)
                .setVersion(version)
                .build();
    }
}
