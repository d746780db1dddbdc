package io.balsa.server;

import static com.google.protobuf.ByteString.copyFromUtf8;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static java.util.Objects.requireNonNull;
import static java.util.concurrent.TimeUnit.SECONDS;

import io.balsa.client.AsyncKeys;
import io.balsa.client.Bytes;
import io.balsa.client.ClientOptions;
import io.balsa.client.Consistency;
import io.balsa.client.KeyRange;
import io.balsa.client.RangeQuery;
import io.balsa.server.api.etcd.WatchClient;
import io.balsa.simulator.cluster.SimulatedServer;
import io.balsa.wire.etcd.KVGrpc;
import io.balsa.wire.etcd.LeaseGrantRequest;
import io.balsa.wire.etcd.LeaseGrpc;
import io.balsa.wire.etcd.LeaseKeepAliveRequest;
import io.balsa.wire.etcd.LeaseKeepAliveResponse;
import io.balsa.wire.etcd.PutRequest;
import io.balsa.wire.etcd.WatchCreateRequest;
import io.balsa.wire.v1.Reason;
import io.grpc.Status;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/// The clients of a slow member do not notice, or are sent to another.
@Tag("extended")
class SlowMemberTest {
    /// A few round trips, and the votes of a handover.
    private static final Duration LATENCY_MAX = ofMillis(20);

    private static final String VALUE = "v".repeat(1_000);

    @RegisterExtension final VirtualMembers members = new VirtualMembers();

    private final VirtualHttpClient http = members.http();
    private final List<SimulatedServer> servers = members.three();

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void writesAndReadsKeepTheirPace(boolean isLeader) {
        var slow = isLeader ? members.leader(servers) : members.followers(servers).getFirst();
        use(slow, 100);
        slow.host().machine().hangDisk();

        assertThat(use(slow, 1_000)).isLessThan(LATENCY_MAX);

        assertThat(members.leader(servers)).isNotEqualTo(slow);
        assertThat(slow.state().log().durableIndex()).isLessThan(slow.state().appliedIndex() - 999);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void watchesAndRenewalsKeepTheirPace(boolean isLeader) {
        var slow = isLeader ? members.leader(servers) : members.followers(servers).getFirst();
        var writer = new StoreClient(members, members.followers(servers).getLast());
        var lease =
                LeaseGrpc.newBlockingStub(members.channel(slow))
                        .leaseGrant(LeaseGrantRequest.newBuilder().setTTL(2).build());
        var renewals = new StreamReader<LeaseKeepAliveRequest, LeaseKeepAliveResponse>(members);
        var _ = LeaseGrpc.newStub(members.channel(slow)).leaseKeepAlive(renewals);
        var watch = WatchClient.open(members, slow);
        watch.create(WatchCreateRequest.newBuilder().setKey(copyFromUtf8("key")));

        slow.host().machine().hangDisk();

        for (var i = 0; i < 1_000; i++) {
            var began = members.now();
            var revision = writer.put("key", VALUE);
            renewals.send(LeaseKeepAliveRequest.newBuilder().setID(lease.getID()).build());
            assertThat(watch.events(1).getFirst().getKv().getModRevision()).isEqualTo(revision);
            assertThat(renewals.next().getTTL()).isEqualTo(2);
            assertThat(members.now().minus(began)).isLessThan(LATENCY_MAX);
            members.advance(ofMillis(10));
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void itStepsAsideBeforeItsMemoryIsUsedUpAndComesBack(boolean isLeader) {
        var slow = isLeader ? members.leader(servers) : members.followers(servers).getFirst();
        var client = new StoreClient(members, slow);
        use(slow, 1);

        slow.host().machine().hangDisk();
        while (!isAside(slow)) {
            var began = members.now();
            client.put("key", VALUE.repeat(100));
            assertThat(members.now().minus(began)).isLessThan(LATENCY_MAX);
            members.advance(ofMillis(20));
        }

        assertIsAside(slow, "its disk is far behind");
        assertThat(http.get(slow, "/livez")).startsWith("200");
        assertThat(http.get(slow, "/metrics")).startsWith("200");
        assertThat(http.get(members.leader(servers), "/metrics"))
                .containsPattern(
                        "balsa_health_member_slow.*Member %s cannot keep up".formatted(slow.id()));
        assertThat(http.get(slow, "/health?serializable=true")).startsWith("200");
        slow.host().machine().unhangDisk();
        assertComesBack(slow);
    }

    @Test
    void requestsThatWaitForItsDiskEndEarlyAndAWriteIsInDoubt() {
        var slow = members.followers(servers).getFirst();
        var writer = new StoreClient(members, members.leader(servers));
        use(slow, 1);
        slow.host().machine().hangDisk();
        for (var i = 0; i < 40; i++) {
            writer.put("key", VALUE.repeat(1_000));
        }
        var began = members.now();

        var failure = catchThrowable(() -> new StoreClient(members, slow).put("key", "in doubt"));

        assertThat(members.now().minus(began)).isLessThan(ofSeconds(2));
        assertThat(Status.fromThrowable(failure).getCode()).isEqualTo(Status.Code.UNAVAILABLE);
        var trailers = requireNonNull(Status.trailersFromThrowable(failure));
        assertThat(requireNonNull(trailers.get(Reason.TRAILER)).getMayHaveHappened()).isTrue();
        assertThat(writer.get("key", 0)).isEqualTo("in doubt");
    }

    @Test
    void aLeaderWithAStuckApplyThreadHandsOverAndStepsAside() {
        var slow = members.leader(servers);
        var other = members.followers(servers).getFirst();
        use(slow, 1);

        slow.running().process().control().stall("apply", SECONDS.toNanos(20));
        use(other, 400);

        assertThat(members.leader(servers)).isNotEqualTo(slow);
        assertIsAside(slow, "it does not apply entries");
        assertComesBack(slow);
    }

    @Test
    void noMemberStepsAsideWhenAllAreStuck() {
        var leader = members.leader(servers);
        use(leader, 1);

        servers.forEach(
                each -> each.running().process().control().stall("apply", SECONDS.toNanos(20)));
        var _ =
                KVGrpc.newFutureStub(members.channel(leader))
                        .put(PutRequest.newBuilder().setKey(copyFromUtf8("key")).build());

        for (var i = 0; i < 200; i++) {
            members.advance(ofMillis(100));
            assertThat(servers).noneMatch(SlowMemberTest::isAside);
        }
    }

    @ParameterizedTest
    @EnumSource
    void aSlowLeaderHandsOverOnceAndTheVerdictNamesIt(Fault fault) {
        var slow = members.leader(servers);
        var term = slow.state().term();

        suffer(fault, List.of(slow), 6);
        assertThat(slow.state().isLeader()).isFalse();
        suffer(fault, List.of(slow), 30);

        var leader = members.leader(servers);
        assertThat(leader.state().term()).isEqualTo(term + 1);
        assertThat(problems(leader))
                .singleElement()
                .asString()
                .contains("member " + slow.id(), "responds slowly: round trip");
        servers.forEach(other -> members.cluster().peers().speedUp(slow.id(), other.id()));
        members.advance(ofSeconds(10));
        assertThat(problems(leader)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void aSlowLeaderHandsOverToTheFollowerWithTheLongestLog(int lagging) {
        var slow = members.leader(servers);
        var followers = members.followers(servers);
        var machine = followers.get(lagging).host().machine();
        var keys = KVGrpc.newFutureStub(members.channel(slow));

        suffer(Fault.SLOW_LINK, List.of(slow), 0);
        for (var i = 0; i < 200 && slow.state().isLeader(); i++) {
            if (i % 10 == 0) {
                machine.unhangDisk(); // It lags, but never for so long that it counts as stalled.
                members.advance(ofMillis(1));
                machine.hangDisk();
            }
            var _ = keys.put(PutRequest.newBuilder().setKey(copyFromUtf8("key")).build());
            members.advance(ofMillis(50));
        }

        assertThat(members.leader(servers)).isEqualTo(followers.get(1 - lagging));
    }

    @ParameterizedTest
    @EnumSource
    void leadershipStaysWhenAllMembersAreSlow(Fault fault) {
        var leader = members.leader(servers);
        var term = leader.state().term();

        suffer(fault, servers, 30);

        assertThat(leader.state().term()).isEqualTo(term);
    }

    @Test
    void oneLongPauseCostsNoLeadership() {
        var leader = members.leader(servers);
        var term = leader.state().term();

        for (var i = 0; i < 10; i++) {
            leader.running().process().control().pause();
            members.advance(ofMillis(800));
            leader.running().process().control().resume();
            members.advance(ofMillis(3_100));
        }

        assertThat(leader.state().term()).isEqualTo(term);
    }

    @Test
    void theJavaClientLeavesAFrozenMemberAndWritesOnce() {
        var slow = members.followers(servers).getFirst();
        var keys = javaClientOf(slow);

        slow.running().process().control().pause();
        var began = members.now();
        members.await(keys.put("key", "second"));
        assertThat(members.now().minus(began)).isLessThan(ofMillis(250));

        slow.running().process().control().resume();
        members.advance(ofSeconds(1));
        assertThat(
                        members.await(keys.range(RangeQuery.of(KeyRange.of(Bytes.of("key")))))
                                .keyValues()
                                .getFirst()
                                .version())
                .isEqualTo(2);
    }

    @Test
    void theJavaClientLeavesAMemberWithASlowLink() {
        var slow = members.followers(servers).getFirst();
        var keys = javaClientOf(slow);

        suffer(Fault.SLOW_LINK, List.of(slow), 0);
        members.await(keys.put("key", "second"));
        var began = members.now();
        members.await(keys.put("key", "third"));

        assertThat(members.now().minus(began)).isLessThan(LATENCY_MAX);
    }

    @Test
    void theJavaClientSendsNoFollowerReadsToAFrozenMember() {
        var slow = members.followers(servers).getFirst();
        var keys = javaClientOf(members.leader(servers));
        var query = RangeQuery.of(KeyRange.of(Bytes.of("key"))).with(Consistency.FOLLOWER);

        slow.running().process().control().pause();
        var began = members.now();
        for (var i = 0; i < 30; i++) {
            members.await(keys.range(query));
        }

        assertThat(members.now().minus(began)).isLessThan(ofMillis(400));
    }

    @Test
    void aMemberThatIsSlowWheneverItLeadsGetsItsPriorityBackEverLater() {
        var first = members.leader(servers);
        var leadingSeconds = new ArrayList<Integer>();
        for (var second = 0; second < 300; second++) {
            var leader = members.leader(servers);
            if (leader.equals(first)) {
                leadingSeconds.add(second);
                suffer(Fault.STARVED_CPU, List.of(first), 1);
            } else {
                members.advance(ofSeconds(1));
                if (leader.running().kernel().health().successors().priorityOf(first.id()) >= 0) {
                    members.await(
                            leader.running()
                                    .kernel()
                                    .node()
                                    .membership()
                                    .transferLeadership(first.id()));
                }
            }
        }

        assertThat(leadingSeconds).hasSizeBetween(10, 40);
    }

    private AsyncKeys javaClientOf(SimulatedServer first) {
        var endpoints =
                Stream.concat(Stream.of(first), servers.stream())
                        .distinct()
                        .map(SimulatedServer::address)
                        .map(String::valueOf);
        var keys =
                members.client()
                        .javaClient(ClientOptions.of(endpoints.toArray(String[]::new)))
                        .asyncKeys();
        members.await(keys.put("key", "first"));
        return keys;
    }

    enum Fault {
        SLOW_LINK,
        STARVED_CPU
    }

    private void suffer(Fault fault, List<SimulatedServer> slow, int seconds) {
        for (var from : fault == Fault.SLOW_LINK ? slow : List.<SimulatedServer>of()) {
            servers.forEach(to ->
                    members.cluster()
                            .peers()
                            .slowDown(from.id(), to.id(), ofMillis(250), Long.MAX_VALUE));
        }
        var starved = fault == Fault.STARVED_CPU ? slow : List.<SimulatedServer>of();
        for (var i = 0; i < 2 * seconds; i++) {
            starved.forEach(each -> each.running().process().control().pause());
            members.advance(ofMillis(450));
            starved.forEach(each -> each.running().process().control().resume());
            members.advance(ofMillis(50));
        }
    }

    private static boolean isAside(SimulatedServer server) {
        return server.running().kernel().store().refusal() != null;
    }

    private void assertIsAside(SimulatedServer slow, String cause) {
        var began = members.now();
        var failure = catchThrowable(() -> new StoreClient(members, slow).get("key", 0));
        assertThat(failure).hasMessageStartingWith("UNAVAILABLE").hasMessageContaining(cause);
        assertThat(members.now().minus(began)).isLessThan(LATENCY_MAX);
        assertThat(http.get(slow, "/readyz")).startsWith("503").contains(cause);
        assertThat(problems(members.leader(servers)))
                .anyMatch(problem ->
                        problem.contains("member " + slow.id()) && problem.contains(cause));
    }

    private void assertComesBack(SimulatedServer slow) {
        members.await(() -> !isAside(slow));
        assertThat(use(slow, 500)).isLessThan(LATENCY_MAX);
        assertThat(http.get(slow, "/readyz")).startsWith("200");
    }

    private static List<String> problems(SimulatedServer server) {
        return server.running().kernel().health().verdict().getProblemsList().stream()
                .map(problem -> problem.getDescription().toLowerCase(Locale.ROOT))
                .toList();
    }

    @Test
    void whatItHadAppliedButNotWrittenSurvivesAPowerCutOfAll() {
        var slow = members.followers(servers).getFirst();
        slow.host().machine().hangDisk();
        var revision = new StoreClient(members, slow).put("key", "acknowledged");

        servers.forEach(SimulatedServer::crash);
        slow.host().machine().unhangDisk();
        servers.forEach(SimulatedServer::start);
        members.advance(ofSeconds(10));

        assertThat(new StoreClient(members, slow).get("key", revision)).isEqualTo("acknowledged");
    }

    /// Its own log is complete as far as it knows, and the leader soon commits that.
    @Test
    void afterACrashItServesNothingOlderThanBefore() {
        var slow = members.followers(servers).getFirst();
        use(slow, 1);
        slow.host().machine().hangDisk();
        use(slow, 1_000);
        var before = slow.running().replica().revision();

        slow.crash();
        slow.host().machine().unhangDisk();
        slow.start();
        members.runUntil(() -> slow.isUp() && slow.running().kernel().store().hasCaughtUp());

        assertThat(slow.running().replica().revision()).isEqualTo(before);
    }

    /// Puts and gets every 10 ms, and returns the longest time that one took.
    private Duration use(SimulatedServer server, int times) {
        var client = new StoreClient(members, server);
        var longest = Duration.ZERO;
        for (var i = 0; i < times; i++) {
            var began = members.now();
            client.put("key", VALUE + i);
            assertThat(client.get("key", 0)).isEqualTo(VALUE + i);
            var took = members.now().minus(began);
            longest = took.compareTo(longest) > 0 ? took : longest;
            members.advance(ofMillis(10));
        }
        return longest;
    }
}
