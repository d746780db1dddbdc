package io.balsa.server.kernel.space;

import static com.google.protobuf.ByteString.copyFromUtf8;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import static java.util.concurrent.TimeUnit.SECONDS;

import io.balsa.client.ClientOptions;
import io.balsa.server.StoreClient;
import io.balsa.server.VirtualMembers;
import io.balsa.server.api.etcd.WatchClient;
import io.balsa.simulator.cluster.SimulatedServer;
import io.balsa.wire.etcd.ClusterGrpc;
import io.balsa.wire.etcd.Compare;
import io.balsa.wire.etcd.DeleteRangeRequest;
import io.balsa.wire.etcd.KVGrpc;
import io.balsa.wire.etcd.MemberRemoveRequest;
import io.balsa.wire.etcd.PutRequest;
import io.balsa.wire.etcd.RangeRequest;
import io.balsa.wire.etcd.RequestOp;
import io.balsa.wire.etcd.TxnRequest;
import io.balsa.wire.etcd.WatchCreateRequest;
import io.balsa.wire.v1.ClusterHealth.Problem.Kind;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/// Damage costs at most the values of which no member has an intact copy.
@Tag("extended")
class DamagedValuesTest {
    private static final int KEYS = 60;

    private static final Map<String, String> SETTINGS =
            Map.of(
                    "internal.file_bytes",
                    "20000",
                    "internal.cache_bytes",
                    "0",
                    "internal.scrub_interval_secs",
                    "0");

    @RegisterExtension final VirtualMembers members = new VirtualMembers();

    private static String key(int number) {
        return "key-" + number;
    }

    private static String value(int number) {
        return "<%03d>".formatted(number).repeat(200);
    }

    private List<SimulatedServer> filled(int size) {
        var servers = size == 1 ? List.of(members.alone(SETTINGS)) : members.three(SETTINGS);
        var client = new StoreClient(members, servers.getFirst());
        IntStream.range(0, KEYS).forEach(number -> client.put(key(number), value(number)));
        members.advance(Duration.ofSeconds(1));
        servers.forEach(
                server -> members.await(server.running().kernel().node().trigger().snapshot()));
        return servers;
    }

    private static void damage(SimulatedServer server, int number) throws IOException {
        for (var name : server.storeDisk().list()) {
            try (var file = server.storeDisk().open(name)) {
                var content = ByteBuffer.allocate((int) file.size());
                file.read(0, content);
                var position =
                        new String(content.array(), StandardCharsets.ISO_8859_1)
                                .indexOf(value(number));
                if (position >= 0) {
                    server.flipBit(name, 8L * position);
                    return;
                }
            }
        }
        throw new AssertionError("no file has " + key(number));
    }

    private void restart(List<SimulatedServer> servers) {
        servers.forEach(members::stop);
        servers.forEach(SimulatedServer::start);
        servers.forEach(members::awaitLeader);
    }

    private String get(SimulatedServer server, int number) {
        return new StoreClient(members, server).get(key(number), 0);
    }

    private KVGrpc.KVBlockingStub kv(SimulatedServer server) {
        return KVGrpc.newBlockingStub(members.channel(server));
    }

    /// Puts `swapped` if the key has its original value.
    private boolean swap(SimulatedServer server, int number) {
        var key = copyFromUtf8(key(number));
        var compare =
                Compare.newBuilder()
                        .setKey(key)
                        .setTarget(Compare.CompareTarget.VALUE)
                        .setValue(copyFromUtf8(value(number)));
        var put =
                RequestOp.newBuilder()
                        .setRequestPut(
                                PutRequest.newBuilder()
                                        .setKey(key)
                                        .setValue(copyFromUtf8("swapped")));
        return kv(server)
                .txn(TxnRequest.newBuilder().addCompare(compare).addSuccess(put).build())
                .getSucceeded();
    }

    private static List<Kind> problems(SimulatedServer server) {
        return server.running().kernel().health().verdict().getProblemsList().stream()
                .map(problem -> problem.getKind())
                .toList();
    }

    /// Lets the member find the damage.
    private void failToGet(SimulatedServer server, int number) {
        assertThatThrownBy(() -> get(server, number)).hasMessageContaining(key(number));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void membersThatAreAllDamagedRepairEachOther(boolean restarts) throws IOException {
        var servers = filled(3);
        for (var i = 0; i < servers.size(); i++) {
            damage(servers.get(i), i);
        }
        if (restarts) {
            restart(servers);
        }

        IntStream.range(0, 3).forEach(i -> failToGet(servers.get(i), i));
        members.advance(Duration.ofSeconds(5));

        for (var server : servers) {
            IntStream.range(0, KEYS).forEach(i -> assertThat(get(server, i)).isEqualTo(value(i)));
            assertThat(server.disk().filesWithFlippedBits()).isEmpty();
            assertThat(problems(server)).isEmpty();
        }
    }

    @Test
    void aMemberThatNeedsADamagedValueWaitsForItsRepair() throws IOException {
        var servers = filled(3);
        var follower = members.followers(servers).getFirst();
        damage(follower, 7);

        assertThat(swap(members.leader(servers), 7)).isTrue();

        assertThat(get(follower, 7)).isEqualTo("swapped");
        assertThat(follower.running().kernel().upkeep().progress().repairedFiles()).isOne();
    }

    @Test
    void aLaggingMemberRejectsNoWriteForADamagedValueThatHasBeenOverwritten() throws IOException {
        var servers = filled(3);
        var follower = members.followers(servers).getFirst();
        members.separate(follower);
        damage(follower, 7);
        new StoreClient(members, members.leader(servers)).put(key(7), "newer");

        var touch = PutRequest.newBuilder().setKey(copyFromUtf8(key(7))).setIgnoreValue(true);
        var response = KVGrpc.newFutureStub(members.channel(follower)).put(touch.build());
        members.advance(Duration.ofMillis(100));
        members.heal();

        members.await(response);
        assertThat(get(follower, 7)).isEqualTo("newer");
    }

    @Test
    void aMemberThatNeedsAValueWhichTheOthersHaveDroppedGetsTheirSnapshot() throws IOException {
        var servers = filled(3);
        var leader = members.leader(servers);
        var follower = members.followers(servers).getFirst();
        damage(follower, 7);
        members.stop(follower);
        assertThat(swap(leader, 7)).isTrue();
        var client = new StoreClient(members, leader);
        client.deleteAll();
        client.compact(client.put(key(1), "last"));
        members.advance(Duration.ofSeconds(30));

        follower.start();
        members.advance(Duration.ofSeconds(30));

        assertThat(get(follower, 1)).isEqualTo("last");
        assertThat(problems(leader)).isEmpty();
    }

    @Test
    void nothingIsLostWhileAMemberThatMayHaveItIsDown() throws IOException {
        var servers = filled(3);
        members.stop(servers.getLast());
        for (var server : servers.subList(0, 2)) {
            members.awaitLeader(server);
            damage(server, 7);
            failToGet(server, 7);
        }
        members.advance(Duration.ofMinutes(5));
        assertThat(problems(servers.getFirst())).contains(Kind.FILES_DAMAGED);

        servers.getLast().start();
        members.advance(Duration.ofSeconds(20));

        servers.forEach(server -> assertThat(get(server, 7)).isEqualTo(value(7)));
    }

    @ParameterizedTest
    @CsvSource({"1, 7", "1, 59", "3, 7", "3, 59"})
    void aValueThatIsDamagedEverywhereFailsAlikeUntilItIsOverwritten(int size, int number)
            throws IOException {
        var servers = filled(size);
        for (var server : servers) {
            damage(server, number);
            damage(server, 30);
        }
        restart(servers);
        var first = servers.getFirst();
        failToGet(first, number);
        failToGet(first, 30);
        assertThatThrownBy(() -> swap(first, number)).hasMessageContaining(key(number));
        members.advance(Duration.ofSeconds(30));
        restart(servers);

        var key = copyFromUtf8(key(number));
        for (var server : servers) {
            assertThatThrownBy(() -> get(server, number))
                    .hasMessageContainingAll("value is lost", key(number));
            assertThatThrownBy(() -> swap(server, number)).hasMessageContaining("value is lost");
            assertThatThrownBy(() ->
                            kv(server)
                                    .put(
                                            PutRequest.newBuilder()
                                                    .setKey(key)
                                                    .setIgnoreValue(true)
                                                    .build()))
                    .hasMessageContaining("value is lost");
            assertThat(
                            kv(server)
                                    .range(
                                            RangeRequest.newBuilder()
                                                    .setKey(key)
                                                    .setKeysOnly(true)
                                                    .build())
                                    .getCount())
                    .isOne();
            IntStream.range(0, KEYS)
                    .filter(i -> i != number && i != 30)
                    .forEach(i -> assertThat(get(server, i)).isEqualTo(value(i)));
        }
        members.advance(Duration.ofSeconds(20));
        assertThat(problems(first)).containsExactly(Kind.VALUES_LOST);

        new StoreClient(members, first).put(key(number), "again");
        kv(first)
                .deleteRange(DeleteRangeRequest.newBuilder().setKey(copyFromUtf8(key(30))).build());
        members.advance(Duration.ofSeconds(10));

        servers.forEach(server -> assertThat(get(server, number)).isEqualTo("again"));
        assertThat(problems(first)).isEmpty();
    }

    private SimulatedServer withALostValue() throws IOException {
        var server = filled(1).getFirst();
        damage(server, 7);
        failToGet(server, 7);
        members.advance(Duration.ofSeconds(20));
        return server;
    }

    private void snapshotAndPurge(SimulatedServer server) {
        var trigger = server.running().kernel().node().trigger();
        trigger.purge(members.await(trigger.snapshot()).index());
    }

    /// Otherwise it could replace the voter that has the only intact copy.
    @Test
    void aLearnerIsPromotedOnlyOnceItHasRepairedItsFiles() throws IOException {
        var servers = filled(3);
        var leader = members.leader(servers);
        var intact = members.followers(servers).getFirst();
        var other = members.followers(servers).getLast();
        intact.crash();
        snapshotAndPurge(leader);
        damage(leader, 7);
        damage(other, 7);
        var learner = members.start(VirtualMembers.joining(4, servers));
        var address = learner.config().node().advertised().toString();
        members.await(
                leader.running()
                        .kernel()
                        .node()
                        .membership()
                        .addLearner(learner.id(), address, true));

        members.advance(Duration.ofSeconds(40));
        assertThat(learner.state().appliedIndex()).isEqualTo(leader.state().commitIndex());
        assertThat(leader.state().membership().voters()).doesNotContain(learner.id());

        intact.start();
        members.await(() -> leader.state().membership().voters().contains(learner.id()));
        assertThat(get(learner, 7)).isEqualTo(value(7));
    }

    /// Its start cuts its files back to its snapshot, and the leader's snapshot replaces its log.
    @ParameterizedTest
    @CsvSource({"false, 2, false", "true, 2, false", "true, 0, false", "true, 0, true"})
    void aFollowerThatNeedsASnapshotKeepsTheLastCopyOfAValue(
            boolean crashes, int secondsAfterTheWrite, boolean termEnds) throws IOException {
        var servers = filled(3);
        var leader = members.leader(servers);
        var followers = members.followers(servers);
        var client = new StoreClient(members, leader);
        client.put(key(KEYS), value(KEYS));
        var index = leader.state().commitIndex();
        members.runUntil(() -> followers.getFirst().state().log().durableIndex() >= index);
        members.advance(Duration.ofSeconds(secondsAfterTheWrite));
        if (crashes) {
            followers.getFirst().crash();
        } else {
            members.stop(followers.getFirst());
        }
        if (termEnds) {
            members.restart(leader);
            members.awaitLeader(leader);
        }
        IntStream.range(KEYS + 1, 2 * KEYS)
                .forEach(number -> client.put(key(number), value(number)));
        for (var other : List.of(leader, followers.getLast())) {
            snapshotAndPurge(other);
            damage(other, KEYS);
        }
        assertThatThrownBy(() -> get(leader, KEYS)).hasMessageContaining("cannot read");

        followers.getFirst().start();
        members.advance(Duration.ofSeconds(20));

        assertThat(get(leader, KEYS)).isEqualTo(value(KEYS));
    }

    /// Its files are cleaned further than that snapshot allows.
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aMemberThatTakesAnOlderSnapshotKeepsTheLastCopyOfAValue(boolean isFromALeader)
            throws IOException {
        var servers = filled(3);
        var leader = members.leader(servers);
        var lender = members.followers(servers).getFirst();
        var third = members.followers(servers).getLast();
        var client = new StoreClient(members, leader);
        List.of(lender, third).forEach(this::snapshotAndPurge);
        IntStream.range(8, KEYS).forEach(number -> client.put(key(number), ""));
        client.compact(client.put("last", ""));
        members.runUntil(() -> lender.state().log().durableIndex() == leader.state().commitIndex());
        List.of(lender, third).forEach(SimulatedServer::crash);
        snapshotAndPurge(leader);
        members.advance(Duration.ofSeconds(5));
        leader.crash();
        for (var other : List.of(lender, third)) {
            other.disk().powerOn();
            damage(other, 7);
        }
        deleteSnapshots(leader);

        for (var other : isFromALeader ? List.of(lender, third) : List.of(lender)) {
            other.start();
            other.running().process().control().stall("snapshot", SECONDS.toNanos(10));
        }
        members.advance(Duration.ofSeconds(3));
        leader.start();
        members.advance(Duration.ofSeconds(30));

        assertThat(get(leader, 7)).isEqualTo(value(7));
    }

    @Test
    void aMemberThatTakesAnothersSnapshotKeepsWhatFollowsDamageInItsTail() throws IOException {
        var servers = filled(3);
        var borrower = servers.get(0);
        var lender = servers.get(1);
        var client = new StoreClient(members, borrower);
        IntStream.range(KEYS, KEYS + 3).forEach(number -> client.put(key(number), value(number)));
        members.advance(Duration.ofSeconds(1));
        servers.forEach(this::snapshotAndPurge);
        servers.forEach(SimulatedServer::crash);
        deleteSnapshots(borrower);
        damage(borrower, KEYS + 1);
        lender.disk().powerOn();
        damage(lender, KEYS + 2);

        List.of(lender, borrower).forEach(SimulatedServer::start);
        members.advance(Duration.ofSeconds(30));

        assertThat(get(borrower, KEYS + 1)).isEqualTo(value(KEYS + 1));
        assertThat(get(borrower, KEYS + 2)).isEqualTo(value(KEYS + 2));
    }

    private static void deleteSnapshots(SimulatedServer crashed) throws IOException {
        crashed.disk().powerOn();
        for (var name : crashed.disk().list()) {
            if (name.endsWith(".snapshot") || name.endsWith(".delta")) {
                crashed.disk().delete(name);
            }
        }
    }

    @Test
    void nothingIsLostWhileAMemberHasYetToApplyIt() throws IOException {
        var servers = filled(3);
        var leader = members.leader(servers);
        var followers = members.followers(servers);
        followers.getFirst().running().process().control().stall("apply", SECONDS.toNanos(20));
        new StoreClient(members, leader).put(key(KEYS), value(KEYS));
        for (var other : List.of(leader, followers.getLast())) {
            snapshotAndPurge(other);
            damage(other, KEYS);
        }
        failToGet(leader, KEYS);

        members.advance(Duration.ofSeconds(40));

        assertThat(get(leader, KEYS)).isEqualTo(value(KEYS));
    }

    /// It may wait for just that declaration.
    @Test
    void aMemberThatIsBehindDelaysNoLossOfWhatItHasApplied() throws IOException {
        var servers = filled(3);
        var leader = members.leader(servers);
        var behind = members.followers(servers).getFirst();
        var client = new StoreClient(members, leader);
        client.put(key(KEYS), value(KEYS));
        members.advance(Duration.ofSeconds(1));
        snapshotAndPurge(behind);
        damage(behind, KEYS);
        behind.running().process().control().stall("apply", SECONDS.toNanos(60));
        client.put(key(KEYS + 1), value(KEYS + 1));
        for (var other : List.of(leader, members.followers(servers).getLast())) {
            snapshotAndPurge(other);
            damage(other, KEYS);
            damage(other, KEYS + 1);
        }
        failToGet(leader, KEYS);

        members.advance(Duration.ofSeconds(30));

        assertThatThrownBy(() -> get(leader, KEYS)).hasMessageContaining("value is lost");
        members.advance(Duration.ofSeconds(60));
        assertThat(get(leader, KEYS + 1)).isEqualTo(value(KEYS + 1));
    }

    /// Nothing can be committed, and so nothing declared lost, until the follower has caught up.
    @Test
    void aValueThatOnlyTheLeaderHadKeepsNoFollowerFromItsSnapshot() throws IOException {
        var servers = members.three(SETTINGS);
        var leader = members.leader(servers);
        var lagging = members.followers(servers).getFirst();
        var gone = members.followers(servers).getLast();
        var client = new StoreClient(members, leader);
        members.advance(Duration.ofSeconds(1));
        lagging.crash();
        IntStream.range(0, KEYS).forEach(number -> client.put(key(number), value(number)));
        snapshotAndPurge(leader);
        damage(leader, 7);
        gone.switchOff();

        lagging.start();
        members.advance(Duration.ofSeconds(10));

        client.put("other", "value");
        var removal = MemberRemoveRequest.newBuilder().setID(gone.id().value()).build();
        var _ = ClusterGrpc.newBlockingStub(members.channel(leader)).memberRemove(removal);
        members.advance(Duration.ofSeconds(60));
        assertThatThrownBy(() -> get(lagging, 7)).hasMessageContaining("value is lost");
        assertThat(get(lagging, 8)).isEqualTo(value(8));
    }

    @Test
    void aFailedReadOnASoleMemberNamesARemedyThatItHas() throws IOException {
        var server = filled(1).getFirst();
        damage(server, 7);

        assertThatThrownBy(() -> get(server, 7)).hasMessageContaining("'balsa status'");

        members.advance(Duration.ofSeconds(20));
        assertThat(problems(server)).containsExactly(Kind.VALUES_LOST);
    }

    @Test
    void theJavaClientPutsOverALostValueUnlessItRequestsThatValue() throws IOException {
        var server = withALostValue();
        var keys = members.client().javaClient(ClientOptions.of(server.address())).asyncKeys();

        assertThatThrownBy(() -> members.await(keys.getAndPut(key(7), "again")))
                .hasMessageContainingAll("value is lost", "prev_kv");

        members.await(keys.put(key(7), "again"));
        assertThat(get(server, 7)).isEqualTo("again");
    }

    @Test
    void aWatchThatNeedsALostValueEndsAsCompacted() throws IOException {
        var server = withALostValue();
        var watches = WatchClient.open(members, server);
        var watch = WatchCreateRequest.newBuilder().setKey(copyFromUtf8(key(7)));

        watches.create(watch.clone().setStartRevision(2));
        assertThat(watches.next().getCompactRevision()).isEqualTo(10);

        watches.create(watch.setPrevKv(true));
        var revision = new StoreClient(members, server).put(key(7), "again");
        assertThat(watches.next().getCompactRevision()).isEqualTo(revision + 1);
    }

    @Test
    void aSoleMemberWaitsForAMissingFileToBePutBack() throws IOException {
        var server = filled(1).getFirst();
        var name = server.storeDisk().list().getFirst();
        server.storeDisk().rename(name, "elsewhere");
        restart(List.of(server));
        members.advance(Duration.ofMinutes(5));
        failToGet(server, 0);
        assertThat(get(server, KEYS - 1)).isEqualTo(value(KEYS - 1));
        assertThat(problems(server)).containsExactly(Kind.FILES_DAMAGED);

        server.storeDisk().rename("elsewhere", name);
        restart(List.of(server));

        assertThat(get(server, 0)).isEqualTo(value(0));
    }
}
