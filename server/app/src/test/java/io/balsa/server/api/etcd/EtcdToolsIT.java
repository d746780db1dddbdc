package io.balsa.server.api.etcd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.protobuf.ByteString;

import io.balsa.server.TestMembers;
import io.balsa.wire.etcd.AlarmRequest;
import io.balsa.wire.etcd.AlarmRequest.AlarmAction;
import io.balsa.wire.etcd.ClusterGrpc;
import io.balsa.wire.etcd.KVGrpc;
import io.balsa.wire.etcd.MaintenanceGrpc;
import io.balsa.wire.etcd.Member;
import io.balsa.wire.etcd.MemberListRequest;
import io.balsa.wire.etcd.PutRequest;
import io.balsa.wire.etcd.StatusRequest;
import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.Client;
import io.etcd.jetcd.election.NoLeaderException;
import io.etcd.jetcd.election.NotLeaderException;
import io.etcd.jetcd.op.Cmp;
import io.etcd.jetcd.op.CmpTarget;
import io.etcd.jetcd.op.Op;
import io.etcd.jetcd.options.DeleteOption;
import io.etcd.jetcd.options.GetOption;
import io.etcd.jetcd.options.PutOption;
import io.etcd.jetcd.options.WatchOption;
import io.etcd.jetcd.watch.WatchEvent;
import io.grpc.StatusRuntimeException;
import io.grpc.health.v1.HealthCheckRequest;
import io.grpc.health.v1.HealthCheckResponse.ServingStatus;
import io.grpc.health.v1.HealthGrpc;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import java.io.ByteArrayOutputStream;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

class EtcdToolsIT {
    @RegisterExtension final TestMembers members = new TestMembers();

    @Test
    void servesJetcd() throws Exception {
        var servers = members.three();
        var endpoints = servers.stream().map(server -> "http://" + server.clientAddress()).toList();
        try (var client = Client.builder().endpoints(endpoints.toArray(String[]::new)).build()) {
            var kv = client.getKVClient();
            var previous = PutOption.builder().withPrevKV().build();
            assertThat(get(kv.put(bytes("a/1"), bytes("x"))).hasPrevKv()).isFalse();
            assertThat(get(kv.put(bytes("a/1"), bytes("y"), previous)).getPrevKv().getValue())
                    .isEqualTo(bytes("x"));
            assertThat(get(kv.put(bytes("a/2"), bytes("z"))).getHeader().getRevision())
                    .isEqualTo(4);

            var prefix = GetOption.builder().isPrefix(true).build();
            assertThat(get(kv.get(bytes("a/"), prefix)).getKvs()).hasSize(2);
            var txn =
                    kv.txn()
                            .If(new Cmp(bytes("a/1"), Cmp.Op.EQUAL, CmpTarget.value(bytes("y"))))
                            .Then(Op.put(bytes("a/3"), bytes("w"), PutOption.DEFAULT))
                            .commit();
            assertThat(get(txn).isSucceeded()).isTrue();
            var all = DeleteOption.builder().isPrefix(true).build();
            assertThat(get(kv.delete(bytes("a/"), all)).getDeleted()).isEqualTo(3);
        }
    }

    /// jetcd resumes its watch on another member, and requires a leader.
    @Test
    void jetcdsWatchesResumeWhenAMemberIsLost() throws Exception {
        var servers = members.three();
        var endpoints = servers.stream().map(server -> "http://" + server.clientAddress()).toList();
        var shown = new LinkedBlockingQueue<WatchEvent>();
        var option = WatchOption.builder().withRevision(2).withPrevKV(true).withRequireLeader(true);
        try (var client = Client.builder().endpoints(endpoints.toArray(String[]::new)).build();
                var _ =
                        client.getWatchClient()
                                .watch(
                                        bytes("a"),
                                        option.build(),
                                        response -> shown.addAll(response.getEvents()))) {
            var kv = client.getKVClient();
            get(kv.put(bytes("a"), bytes("1")));
            assertThat(next(shown).getKeyValue().getValue()).isEqualTo(bytes("1"));
            servers.getFirst().close();
            get(kv.put(bytes("a"), bytes("2")));
            get(kv.delete(bytes("a")));

            var second = next(shown);
            assertThat(second.getKeyValue().getValue()).isEqualTo(bytes("2"));
            assertThat(second.getPrevKV().getValue()).isEqualTo(bytes("1"));
            assertThat(next(shown).getEventType()).isEqualTo(WatchEvent.EventType.DELETE);
        }
    }

    @Test
    void jetcdsLocksAndElectionsGoToOneClientAtATime() throws Exception {
        var servers = members.three();
        var endpoints = servers.stream().map(server -> "http://" + server.clientAddress()).toList();
        try (var client = Client.builder().endpoints(endpoints.toArray(String[]::new)).build()) {
            var first = get(client.getLeaseClient().grant(100)).getID();
            var second = get(client.getLeaseClient().grant(100)).getID();
            var locks = client.getLockClient();
            var held = get(locks.lock(bytes("lock"), first)).getKey();
            var waiting = locks.lock(bytes("lock"), second);
            var elections = client.getElectionClient();
            var leader = get(elections.campaign(bytes("vote"), first, bytes("1"))).getLeader();
            var candidate = elections.campaign(bytes("vote"), second, bytes("2"));
            var _ = get(elections.proclaim(leader, bytes("1b")));

            assertThat(get(elections.leader(bytes("vote"))).getKv().getValue())
                    .isEqualTo(bytes("1b"));
            assertThat(waiting).isNotDone();
            assertThat(candidate).isNotDone();
            var _ = get(locks.unlock(held));
            var _ = get(elections.resign(leader));
            assertThat(get(waiting).getKey()).isNotEqualTo(held);
            assertThat(get(candidate).getLeader().getRevision())
                    .isGreaterThan(leader.getRevision());
            assertThatThrownBy(() -> get(elections.proclaim(leader, bytes("1c"))))
                    .hasCauseInstanceOf(NotLeaderException.class);
            assertThatThrownBy(() -> get(elections.leader(bytes("other"))))
                    .hasCauseInstanceOf(NoLeaderException.class);
        }
    }

    @Test
    void jetcdMaintainsMembers() throws Exception {
        var servers = members.three();
        var leader = TestMembers.leader(servers);
        var next = leader == servers.getFirst() ? 2 : 1;
        var address = "http://" + leader.clientAddress();
        try (var client = Client.builder().endpoints(address).build()) {
            var _ = get(client.getKVClient().put(bytes("a"), bytes("1")));
            var maintenance = client.getMaintenanceClient();
            var _ = get(maintenance.defragmentMember(address));
            var snapshot = new ByteArrayOutputStream();
            assertThat(get(maintenance.snapshot(snapshot))).isEqualTo(snapshot.size());
            assertThat(snapshot.size() % 512).isEqualTo(32);
            assertThatThrownBy(() -> get(maintenance.moveLeader(9)))
                    .hasMessageContaining("bad leader transferee");

            var _ = get(maintenance.moveLeader(next));

            TestMembers.await(() -> TestMembers.leader(servers).state().member().value() == next);
            assertThatThrownBy(() -> get(maintenance.moveLeader(next)))
                    .hasMessageContaining("not leader");
        }
    }

    private static WatchEvent next(BlockingQueue<WatchEvent> shown) throws Exception {
        var event = shown.poll(60, TimeUnit.SECONDS);
        assertThat(event).isNotNull();
        return event;
    }

    @Test
    void listsTheMembersAndHowToReachThem() throws Exception {
        var servers = members.three();
        var server = servers.getFirst();
        var cluster = ClusterGrpc.newBlockingStub(members.channel(server));

        for (var linearizable : List.of(true, false)) {
            var request = MemberListRequest.newBuilder().setLinearizable(linearizable).build();
            var reply = cluster.memberList(request);
            assertThat(reply.getMembersList())
                    .extracting(Member::getID)
                    .containsExactly(1L, 2L, 3L);
            assertThat(reply.getMembers(0).getPeerURLsList())
                    .containsExactly("http://" + server.peerAddress());
            assertThat(reply.getMembers(0).getClientURLsList())
                    .containsExactly("http://" + server.clientAddress());
        }
    }

    @Test
    void reportsMemberStatus() throws Exception {
        var server = members.alone();
        var channel = members.channel(server);
        var maintenance = MaintenanceGrpc.newBlockingStub(channel);
        var put = PutRequest.newBuilder().setKey(ByteString.copyFromUtf8("a")).build();
        var _ = KVGrpc.newBlockingStub(channel).put(put);

        var status = maintenance.status(StatusRequest.getDefaultInstance());
        assertThat(status.getLeader()).isEqualTo(1);
        assertThat(status.getVersion()).matches("3\\.\\d+\\.\\d+");
        assertThat(status.getRaftTerm()).isPositive();
        assertThat(status.getRaftAppliedIndex()).isPositive();
        assertThat(status.getDbSize()).isPositive();
        assertThat(status.getErrorsList()).isEmpty();
        var alarms = maintenance.alarm(AlarmRequest.getDefaultInstance());
        assertThat(alarms.getAlarmsList()).isEmpty();
        var raise = AlarmRequest.newBuilder().setAction(AlarmAction.ACTIVATE).build();
        assertThatThrownBy(() -> maintenance.alarm(raise))
                .isInstanceOf(StatusRuntimeException.class)
                .hasMessageStartingWith("UNIMPLEMENTED");
    }

    @Test
    void isHealthyWhileItKnowsALeader() throws Exception {
        var leading = HealthGrpc.newBlockingStub(members.channel(members.alone()));
        var lost = members.channel(members.withoutAQuorum());
        var waiting = HealthGrpc.newBlockingStub(lost);
        var request = HealthCheckRequest.getDefaultInstance();

        TestMembers.await(() -> leading.check(request).getStatus() == ServingStatus.SERVING);
        TestMembers.await(() -> waiting.check(request).getStatus() == ServingStatus.NOT_SERVING);
        var status =
                MaintenanceGrpc.newBlockingStub(lost).status(StatusRequest.getDefaultInstance());
        assertThat(status.getErrorsList()).containsExactly("etcdserver: no leader");
    }

    private static ByteSequence bytes(String text) {
        return ByteSequence.from(text, UTF_8);
    }

    private static <T> T get(CompletableFuture<T> future) throws Exception {
        return future.get(60, TimeUnit.SECONDS);
    }
}
