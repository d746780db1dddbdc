package io.balsa.embedded;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.balsa.client.BalsaClient;
import io.balsa.client.CallFailure;
import io.balsa.client.KeyChanges;
import io.balsa.client.KeyRange;
import io.balsa.client.LeaseState;
import io.balsa.client.WatchQuery;
import io.balsa.raft.testkit.contract.Polling;
import io.balsa.raft.testkit.network.FreePorts;
import io.balsa.server.main.startup.OpenPorts;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;

class EmbeddedMemberIT {
    private static final String SMALL_SEGMENTS = "" + (4 << 20);
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    @TempDir Path directory;
    private final List<EmbeddedMember> members = new CopyOnWriteArrayList<>();

    @AfterEach
    void stop() {
        members.forEach(EmbeddedMember::close);
    }

    private EmbeddedMember start(MemberOptions options) throws Exception {
        var member =
                EmbeddedMember.start(options.with("internal.log_segment_bytes", SMALL_SEGMENTS));
        members.add(member);
        return member;
    }

    @Test
    void keepsItsDataWithoutAnyPort() throws Exception {
        var options = MemberOptions.standalone(directory);
        try (var member = EmbeddedMember.start(options)) {
            member.client().keys().put("a", "1");
            assertThat(member.endpoint()).isEmpty();
            assertThat(listeningSockets()).isEmpty();
        }

        try (var again = EmbeddedMember.start(options)) {
            assertThat(again.client().keys().text("a")).contains("1");
        }
    }

    @Test
    void isClosedWhenEitherOfTwoCallsReturns() throws Exception {
        var member = start(MemberOptions.standalone(directory));
        Supplier<Boolean> close =
                () -> {
                    member.close();
                    return member.termination().isDone();
                };

        var other = CompletableFuture.supplyAsync(close, Thread::startVirtualThread);

        assertThat(List.of(close.get(), other.join())).containsOnly(true);
    }

    /// The sockets on which this process listens.
    private static List<String> listeningSockets() throws Exception {
        var own = new ArrayList<String>();
        try (var files = Files.newDirectoryStream(Path.of("/proc/self/fd"))) {
            for (var file : files) {
                if (Files.isSymbolicLink(file)) {
                    own.add(Files.readSymbolicLink(file).toString());
                }
            }
        }
        var found = new ArrayList<String>();
        for (var table : List.of("/proc/self/net/tcp", "/proc/self/net/tcp6")) {
            for (var line : Files.readAllLines(Path.of(table))) {
                var fields = line.strip().split(" +", -1);
                if (fields[3].equals("0A") && own.contains("socket:[%s]".formatted(fields[9]))) {
                    found.add(line);
                }
            }
        }
        return found;
    }

    @Test
    void providesLocksWatchesAndLeases() throws Exception {
        var client = start(MemberOptions.standalone(directory)).client();
        var seen = new AtomicReference<String>();
        try (var settings =
                        client.recipes().configuration("settings/", it -> it.text("a", "none"));
                var lock = client.recipes().lock("report").acquire()) {
            settings.onChange(seen::set);
            client.keys().put("settings/a", "1");

            Polling.until("the watch shows the change", () -> "1".equals(seen.get()));
            assertThat(lock.state()).isEqualTo(LeaseState.HELD);
        }
    }

    @Test
    void assemblesLargeResponsesForItsOwnClient() throws Exception {
        var client = start(MemberOptions.standalone(directory)).client();
        var keys = client.keys();
        var all = KeyRange.startingWith("large/");
        for (var i = 0; i < 5; i++) {
            keys.put("large/" + i, "v".repeat(1_000_000));
        }
        var seen = new CompletableFuture<KeyChanges>();

        var query = WatchQuery.of(all).from(keys.delete(all).origin().revision()).withPrevious();
        try (var watch = client.asyncKeys().watch(query, seen::complete)) {
            var _ = watch.end().whenComplete((_, failure) -> seen.completeExceptionally(failure));

            assertThat(
                            seen.get().changes().stream()
                                    .map(change -> change.previous().orElseThrow().text().length()))
                    .hasSize(5)
                    .containsOnly(1_000_000);
        }
    }

    @Test
    void servesOtherProcessesIfItHasAPort() throws Exception {
        var member = start(MemberOptions.standalone(directory).withClientPort("127.0.0.1:0"));
        member.client().keys().put("a", "1");

        try (var outside = BalsaClient.of(member.endpoint().orElseThrow())) {
            assertThat(outside.keys().text("a")).contains("1");
        }
    }

    @Test
    void formsAClusterAndForwardsChangesToItsLeader() throws Exception {
        var ports = FreePorts.choose(3);
        var addresses =
                Map.of(
                        1L, "127.0.0.1:" + ports.get(0),
                        2L, "127.0.0.1:" + ports.get(1),
                        3L, "127.0.0.1:" + ports.get(2));
        for (var id = 1L; id <= 3; id++) {
            start(MemberOptions.ofCluster(directory.resolve("" + id), id, addresses));
        }
        members.get(1).client().keys().withTimeout(TIMEOUT).put("a", "1");

        for (var id : List.of(1L, 2L, 3L)) {
            var transfer = members.get(0).client().admin().withTimeout(TIMEOUT).transfer(id);
            assertThat(transfer.leader().orElseThrow().id()).isEqualTo(id);
        }
        members.removeLast().close();

        assertThat(members.get(0).client().keys().withTimeout(TIMEOUT).text("a")).contains("1");
        assertThat(leader(members.get(0))).isNotEqualTo(3);
    }

    @Test
    void joinsAgainWithTheSameClientAfterItsRemoval() throws Exception {
        var addresses = FreePorts.choose(3).stream().map(port -> "127.0.0.1:" + port).toList();
        var options = new ArrayList<MemberOptions>();
        for (var i = 0; i < 3; i++) {
            var settings =
                    Map.of(
                            "node.name",
                            "m" + i,
                            "node.data_dir",
                            directory.resolve("" + i).toString(),
                            "node.listen_addr",
                            addresses.get(i),
                            "http.listen_addr",
                            "127.0.0.1:0",
                            "cluster.join_addrs",
                            String.join(",", addresses),
                            "cluster.expected_voters",
                            "2",
                            "autopilot.stabilization_secs",
                            "1");
            options.add(new MemberOptions(settings, OpenPorts.PEER_ONLY));
        }
        var third = new FutureTask<>(() -> start(options.get(2)));
        var second = new FutureTask<>(() -> start(options.get(1)));
        Thread.ofPlatform().start(third);
        Thread.ofPlatform().start(second);
        var first = start(options.getFirst()).client();
        second.get();
        first.keys().withTimeout(TIMEOUT).put("a", "1");
        var joined = third.get();
        Polling.until("the third member serves", () -> reads(joined, "a"));
        var removed = id(joined);
        joined.close();
        first.admin().withTimeout(TIMEOUT).removeWhenSafe(List.of(removed));

        var again = start(options.get(2));

        Polling.until("it serves again", () -> reads(again, "a"));
        assertThat(id(again)).isGreaterThan(removed);
        assertThat(again.termination()).isNotDone();
    }

    private static boolean reads(EmbeddedMember member, String key) {
        try {
            return member.client().keys().text(key).isPresent();
        } catch (CallFailure _) {
            return false;
        }
    }

    private static long id(EmbeddedMember member) {
        return member.client().admin().status(EmbeddedMember.SELF).self().id();
    }

    private static long leader(EmbeddedMember member) {
        return member.client().admin().status(EmbeddedMember.SELF).leaderId();
    }

    @Test
    void failsPendingCallsWhenItStops() throws Exception {
        var member = start(MemberOptions.standalone(directory));
        var client = member.client();
        client.recipes().lock("a").acquire();
        var waiting = client.recipes().lock("a").acquireAsync();

        member.close();

        Polling.until("the acquisition fails", waiting::isDone);
        assertThat(waiting).isCompletedExceptionally();
        assertThatThrownBy(() -> client.keys().text("a")).isInstanceOf(CallFailure.class);
        assertThat(member.termination()).isCompleted();
    }
}
