package io.balsa.server.api.etcd;

import static com.google.protobuf.ByteString.copyFromUtf8;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.server.Server;
import io.balsa.server.TestMembers;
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
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;

/// Watches survive snapshot installs and leader changes.
class WatchedMembersIT {
    @RegisterExtension final TestMembers members = new TestMembers();

    /// The member has no keys yet when the watch begins. What it lacks then is no longer in the
    /// log.
    @Test
    void aSnapshotThatIsInstalledUnderAWatchShowsAllOfItsHistory() throws Exception {
        var both = leaderAndPartitionedLearner();
        var kv = kv(both.getFirst());
        put(kv, 5);
        try (var watches = new WatchReader(members.channel(both.get(1)))) {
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
    void aSnapshotWithoutTheNextChangesEndsAWatch() throws Exception {
        var both = leaderAndPartitionedLearner();
        var kv = kv(both.getFirst());
        put(kv, 5);
        var _ = kv.compact(CompactionRequest.newBuilder().setRevision(4).build());
        try (var watches = new WatchReader(members.channel(both.get(1)))) {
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
    void everyMemberShowsTheSameThroughAChangeOfLeader() throws Exception {
        var servers = members.three();
        var leader = TestMembers.leader(servers);
        var rest = servers.stream().filter(server -> server != leader).toList();
        var watches = new ArrayList<WatchReader>();
        for (var server : rest) {
            var reader = new WatchReader(members.channel(server));
            reader.create(watch().setStartRevision(2));
            watches.add(reader);
        }
        put(kv(leader), 5);
        leader.close();
        rest.forEach(TestMembers::awaitLeader);
        put(kv(rest.getFirst()), 5);

        for (var reader : watches) {
            assertThat(reader.events(10))
                    .extracting(event -> event.getKv().getModRevision())
                    .containsExactlyElementsOf(range(2, 11));
            reader.close();
        }
    }

    /// The only voter of a cluster, and a learner that caught up once and is now partitioned.
    private List<Server> leaderAndPartitionedLearner() throws Exception {
        var settings = members.settingsOfThree();
        settings.forEach(each -> {
            each.put("cluster.bootstrap", "false");
            each.put("raft.log_retention_entries", "0");
            each.put("raft.log_retention_bytes", "0");
        });
        var first = members.start(settings.getFirst());
        var second = members.start(settings.get(1));
        var admin = AdminServiceGrpc.newBlockingStub(members.channel(first));
        var _ = admin.init(InitRequest.getDefaultInstance());
        var request = AddLearnerRequest.newBuilder().setBlocking(true);
        request.getMemberBuilder().setId(2).setPeerAddress(second.peerAddress().toString());
        var _ = admin.addLearner(request.build());
        var _ = kv(second).range(RangeRequest.newBuilder().setKey(copyFromUtf8("a")).build());
        second.separateFrom(Set.of(first.state().member()));
        return List.of(first, second);
    }

    private void catchUpBySnapshot(List<Server> both) {
        var first = both.getFirst();
        var _ =
                AdminServiceGrpc.newBlockingStub(members.channel(first))
                        .snapshot(SnapshotRequest.getDefaultInstance());
        TestMembers.await(() ->
                first.state().log().purged().index() > both.get(1).state().lastEntry().index());
        both.get(1).separateFrom(Set.of());
    }

    private static WatchCreateRequest.Builder watch() {
        return WatchCreateRequest.newBuilder().setKey(copyFromUtf8("a"));
    }

    private KVBlockingStub kv(Server server) {
        return KVGrpc.newBlockingStub(members.channel(server))
                .withDeadlineAfter(60, TimeUnit.SECONDS);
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
