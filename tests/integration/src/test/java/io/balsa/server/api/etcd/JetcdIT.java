package io.balsa.server.api.etcd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.balsa.server.Server;
import io.balsa.testkit.TestCluster;
import io.etcd.jetcd.Auth;
import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.Client;
import io.etcd.jetcd.ClientBuilder;
import io.etcd.jetcd.auth.Permission;
import io.etcd.jetcd.election.NoLeaderException;
import io.etcd.jetcd.election.NotLeaderException;
import io.etcd.jetcd.op.Cmp;
import io.etcd.jetcd.op.CmpTarget;
import io.etcd.jetcd.op.Op;
import io.etcd.jetcd.options.DeleteOption;
import io.etcd.jetcd.options.GetOption;
import io.etcd.jetcd.options.LeaseOption;
import io.etcd.jetcd.options.PutOption;
import io.etcd.jetcd.options.WatchOption;
import io.etcd.jetcd.watch.WatchEvent;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import java.io.ByteArrayOutputStream;
import java.net.URI;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/// Calls each etcd service with jetcd over real sockets, as a check by a client that was not
/// written for Balsa. The details of the services are tested in virtual time, in tests/simulation.
class JetcdIT {
    @RegisterExtension final TestCluster members = new TestCluster();

    @Test
    void servesJetcd() throws Exception {
        var servers = members.three();
        try (var client = builder(servers).build()) {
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
        var shown = new LinkedBlockingQueue<WatchEvent>();
        var option = WatchOption.builder().withRevision(2).withPrevKV(true).withRequireLeader(true);
        try (var client = builder(servers).build();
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
        try (var client = builder(servers).build()) {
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
        var leader = TestCluster.leader(servers);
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

            TestCluster.await(() -> TestCluster.leader(servers).state().member().value() == next);
            assertThatThrownBy(() -> get(maintenance.moveLeader(next)))
                    .hasMessageContaining("not leader");
        }
    }

    @Test
    void jetcdRenewsAndRevokesALease() throws Exception {
        try (var client = builder(List.of(members.alone())).build()) {
            var kv = client.getKVClient();
            var leases = client.getLeaseClient();
            var lease = get(leases.grant(100)).getID();
            get(kv.put(bytes("a"), bytes("1"), PutOption.builder().withLeaseId(lease).build()));

            assertThat(get(leases.keepAliveOnce(lease)).getTTL()).isEqualTo(100);
            var withKeys = LeaseOption.builder().withAttachedKeys().build();
            assertThat(get(leases.timeToLive(lease, withKeys)).getKeys())
                    .containsExactly(bytes("a"));
            get(leases.revoke(lease));
            assertThat(get(kv.get(bytes("a"))).getKvs()).isEmpty();
        }
    }

    @Test
    void jetcdAddsAndRemovesALearner() throws Exception {
        var server = members.alone();
        try (var client = builder(List.of(server)).build()) {
            var cluster = client.getClusterClient();
            var peerUrls = List.of(URI.create("http://127.0.0.1:1"));

            var added = get(cluster.addMember(peerUrls, true)).getMember();

            assertThat(added.getPeerURIs()).isEqualTo(peerUrls);
            assertThat(get(cluster.listMember()).getMembers().getFirst().getClientURIs())
                    .containsExactly(TestCluster.uri(server, ""));
            assertThat(get(cluster.removeMember(added.getId())).getMembers()).hasSize(1);
        }
    }

    @Test
    void jetcdLogsInAndHasItsUsersPermissions() throws Exception {
        var servers = List.of(members.alone());
        try (var anonymous = builder(servers).build()) {
            addUsers(anonymous.getAuthClient());
            assertThatThrownBy(() -> get(anonymous.getKVClient().get(bytes("a"))))
                    .hasMessageContaining("user name is empty");
        }
        try (var ann = builder(servers).user(bytes("ann")).password(bytes("word")).build();
                var wrong = builder(servers).user(bytes("ann")).password(bytes("guess")).build()) {
            get(ann.getKVClient().put(bytes("a/1"), bytes("x")));
            assertThatThrownBy(() -> get(ann.getKVClient().put(bytes("b"), bytes("x"))))
                    .hasMessageContaining("permission denied");
            var rejection = new CompletableFuture<Throwable>();
            ann.getWatchClient().watch(bytes("b"), _ -> {}, rejection::complete);
            assertThat(get(rejection)).hasMessageContaining("permission denied");
            assertThatThrownBy(() -> get(wrong.getKVClient().get(bytes("a"))))
                    .hasMessageContaining("UNAUTHENTICATED");
        }
    }

    /// `ann` may read and write keys from `a` to `b`.
    private static void addUsers(Auth auth) throws Exception {
        get(auth.userAdd(bytes("root"), bytes("secret")));
        get(auth.userGrantRole(bytes("root"), bytes("root")));
        get(auth.userAdd(bytes("ann"), bytes("word")));
        get(auth.roleAdd(bytes("some")));
        get(
                auth.roleGrantPermission(
                        bytes("some"), bytes("a"), bytes("b"), Permission.Type.READWRITE));
        get(auth.userGrantRole(bytes("ann"), bytes("some")));
        get(auth.authEnable());
    }

    private static ClientBuilder builder(List<Server> servers) {
        var endpoints = servers.stream().map(server -> "http://" + server.clientAddress());
        return Client.builder().endpoints(endpoints.toArray(String[]::new));
    }

    private static WatchEvent next(BlockingQueue<WatchEvent> shown) throws Exception {
        var event = shown.poll(60, TimeUnit.SECONDS);
        assertThat(event).isNotNull();
        return event;
    }

    private static ByteSequence bytes(String text) {
        return ByteSequence.from(text, UTF_8);
    }

    private static <T> T get(CompletableFuture<T> future) throws Exception {
        return future.get(60, TimeUnit.SECONDS);
    }
}
