package io.balsa.server.api.etcd;

import static com.google.protobuf.ByteString.copyFromUtf8;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.server.VirtualMembers;
import io.balsa.simulator.cluster.SimulatedServer;
import io.balsa.wire.etcd.CompactionRequest;
import io.balsa.wire.etcd.KVGrpc;
import io.balsa.wire.etcd.KVGrpc.KVBlockingStub;
import io.balsa.wire.etcd.PutRequest;
import io.balsa.wire.etcd.RangeRequest;
import io.balsa.wire.etcd.WatchCreateRequest;
import io.balsa.wire.v1.AddLearnerRequest;
import io.balsa.wire.v1.AdminServiceGrpc;
import io.balsa.wire.v1.InitRequest;
import io.balsa.wire.v1.SnapshotRequest;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;

/// Watches survive snapshot installs and leader changes.
class WatchedMembersTest {
    @RegisterExtension final VirtualMembers members = new VirtualMembers();

    /// The member has no keys yet when the watch begins. What it lacks then is no longer in the
    /// log.
    @Test
    void aSnapshotThatIsInstalledUnderAWatchShowsAllOfItsHistory() {
        var both = leaderAndPartitionedLearner();
        var kv = kv(both.getFirst());
        put(kv, 5);
        try (var watches = WatchClient.open(members, both.get(1))) {
            watches.create(watch().setStartRevision(2).setPrevKv(true));
            catchUpBySnapshot(both);
            put(kv, 5);

            var events = watches.events(10);
            assertThat(events)
                    .extracting(event -> event.getKv().getModRevision())
                    .containsExactlyElementsOf(range(2, 11));
            assertThat(events.get(4).getPrevKv().getModRevision()).isEqualTo(5);
        }
    }

    @Test
    void aSnapshotWithoutTheNextChangesEndsAWatch() {
        var both = leaderAndPartitionedLearner();
        var kv = kv(both.getFirst());
        put(kv, 5);
        var _ = kv.compact(CompactionRequest.newBuilder().setRevision(4).build());
        try (var watches = WatchClient.open(members, both.get(1))) {
            watches.create(watch().setStartRevision(2));
            watches.create(watch().setStartRevision(4));
            catchUpBySnapshot(both);

            var responses = List.of(watches.next(), watches.next());
            assertThat(responses)
                    .anyMatch(response ->
                            response.getWatchId() == 0 && response.getCompactRevision() == 4);
            assertThat(responses)
                    .anyMatch(response ->
                            response.getWatchId() == 1 && response.getEventsCount() == 3);
        }
    }

    @Test
    void everyMemberShowsTheSameThroughAChangeOfLeader() {
        var servers = members.three();
        var leader = members.leader(servers);
        var rest = servers.stream().filter(server -> server != leader).toList();
        var watches = new ArrayList<WatchClient>();
        for (var server : rest) {
            var reader = WatchClient.open(members, server);
            reader.create(watch().setStartRevision(2));
            watches.add(reader);
        }
        put(kv(leader), 5);
        members.stop(leader);
        rest.forEach(members::awaitLeader);
        put(kv(rest.getFirst()), 5);

        for (var reader : watches) {
            assertThat(reader.events(10))
                    .extracting(event -> event.getKv().getModRevision())
                    .containsExactlyElementsOf(range(2, 11));
            reader.close();
        }
    }

    /// The only voter of a cluster, and a learner that caught up once and is now partitioned.
    private List<SimulatedServer> leaderAndPartitionedLearner() {
        var settings =
                VirtualMembers.settingsOfThree(
                        Map.of(
                                "cluster.bootstrap",
                                "false",
                                "internal.log_retention_entries",
                                "0",
                                "internal.log_retention_bytes",
                                "0"));
        var first = members.start(settings.getFirst());
        var second = members.start(settings.get(1));
        var admin = AdminServiceGrpc.newBlockingStub(members.channel(first));
        var _ = admin.init(InitRequest.getDefaultInstance());
        var request = AddLearnerRequest.newBuilder().setBlocking(true);
        request.getMemberBuilder()
                .setId(2)
                .setPeerAddress(second.config().node().advertised().toString());
        var _ = admin.addLearner(request.build());
        var _ = kv(second).range(RangeRequest.newBuilder().setKey(copyFromUtf8("a")).build());
        members.separate(second);
        return List.of(first, second);
    }

    private void catchUpBySnapshot(List<SimulatedServer> both) {
        var first = both.getFirst();
        var _ =
                AdminServiceGrpc.newBlockingStub(members.channel(first))
                        .snapshot(SnapshotRequest.getDefaultInstance());
        members.await(() ->
                first.state().log().purged().index() > both.get(1).state().lastEntry().index());
        members.heal();
    }

    private static WatchCreateRequest.Builder watch() {
        return WatchCreateRequest.newBuilder().setKey(copyFromUtf8("a"));
    }

    private KVBlockingStub kv(SimulatedServer server) {
        return KVGrpc.newBlockingStub(members.channel(server));
    }

    private static void put(KVBlockingStub kv, int times) {
        for (var i = 0; i < times; i++) {
            var _ = kv.put(PutRequest.newBuilder().setKey(copyFromUtf8("a")).build());
        }
    }

    private static List<Long> range(long first, long last) {
        return LongStream.rangeClosed(first, last).boxed().toList();
    }
}
