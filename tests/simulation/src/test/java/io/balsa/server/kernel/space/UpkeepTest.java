package io.balsa.server.kernel.space;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.balsa.server.StoreClient;
import io.balsa.server.VirtualHttpClient;
import io.balsa.server.VirtualMembers;
import io.balsa.simulator.cluster.SimulatedServer;
import io.grpc.StatusRuntimeException;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;

/// Members clean, scrub and repair their revision files by themselves.
@Tag("extended")
class UpkeepTest {
    private static final int FILE_BYTES = 64 << 10;
    private static final int KEYS = 200;

    @RegisterExtension final VirtualMembers members = new VirtualMembers();
    private final VirtualHttpClient http = members.http();

    /// Small files, no cache, and no snapshots but those that the upkeep requests.
    private static Map<String, String> settings(int scrubSeconds) {
        return Map.of(
                "internal.file_bytes", "" + FILE_BYTES,
                "internal.cache_bytes", "0",
                "internal.scrub_interval_secs", "" + scrubSeconds);
    }

    private static String value(int key) {
        return "%04d".formatted(key).repeat(500);
    }

    private StoreClient fill(SimulatedServer server) {
        var client = new StoreClient(members, server);
        for (var key = 0; key < KEYS; key++) {
            client.put("key-" + key, value(key));
        }
        return client;
    }

    private double metric(SimulatedServer server, String name) {
        return http.get(server, "/metrics")
                .lines()
                .filter(line -> line.startsWith(name + "{"))
                .mapToDouble(line -> Double.parseDouble(line.substring(line.lastIndexOf(' '))))
                .findFirst()
                .orElseThrow();
    }

    private static UpkeepTask upkeep(SimulatedServer server) {
        return server.running().kernel().upkeep();
    }

    @Test
    void syncsTheFilesWithoutASnapshot() {
        var server = members.alone(settings(0));
        fill(server);

        members.advance(Duration.ofSeconds(2));

        assertThat(upkeep(server).statistics().unsyncedBytes())
                .isLessThanOrEqualTo(FILE_BYTES / 16);
        assertThat(metric(server, "storage_snapshots_created_total")).isZero();
    }

    @Test
    void freesTheSpaceOfALargeCompactionButTakesNoSnapshotForASmallOne() {
        var server = members.alone(settings(0));
        var client = fill(server);
        client.compact(client.put("key-0", "small"));
        members.advance(Duration.ofSeconds(10));
        assertThat(metric(server, "storage_snapshots_created_total")).isZero();

        client.compact(client.deleteAll());
        members.advance(Duration.ofSeconds(10));

        assertThat(metric(server, "storage_snapshots_created_total")).isEqualTo(1);
        assertThat(metric(server, "storage_compactions_total")).isEqualTo(2);
        assertThat(metric(server, "storage_compacted_bytes_total")).isGreaterThan(KEYS * 2_000);
        assertThat(metric(server, "storage_files_bytes")).isLessThan(FILE_BYTES);
    }

    /// A file per second is 64 MiB/s with files of the default size.
    @Test
    void keepsTheFilesWithinTwiceTheLogicalSizeUnderOverwrites() {
        var settings = new HashMap<>(settings(0));
        settings.put("history.retention_revisions", "50");
        members.cluster().tune(tuning -> tuning.withCompactionPeriodNanos(100_000_000));
        var server = members.alone(settings);
        var client = fill(server);

        for (var i = 0; i < 3_000; i++) {
            var key = i % 4 == 0 ? i / 4 % KEYS : i % 10;
            client.put("key-" + key, value(key));
            members.advance(Duration.ofMillis(30));
            assertThat(upkeep(server).statistics().bytes()).isLessThan(2 * (KEYS + 50) * 2_000);
        }
        assertHasAllValues(server);
    }

    @Test
    void membersMayDifferInTheirFileAndCacheSizes() {
        var servers = members.three();
        fill(servers.getFirst());

        for (var i = 0; i < servers.size(); i++) {
            var server = servers.get(i);
            var sizes =
                    Map.of(
                            "internal.file_bytes",
                            "" + (4_000 << i),
                            "internal.cache_bytes",
                            "" + 9_000 * i);
            server.configure(VirtualMembers.settings(i + 1, 3, sizes));
            members.restart(server);
            members.awaitLeader(server);
            var client = fill(server);
            client.compact(client.put("changed", "" + i) - KEYS / 2);
            members.advance(Duration.ofSeconds(10));
            servers.forEach(this::assertHasAllValues);
        }
    }

    @Test
    void repairsDamageThatAReadHasFound() throws IOException {
        var server = members.leader(members.three(settings(0)));
        var client = fill(server);
        damage(server);
        members.advance(Duration.ofSeconds(70));
        assertThat(upkeep(server).statistics().damaged()).as("nothing has read it").isEmpty();

        assertThatThrownBy(() -> assertHasAllValues(server))
                .isInstanceOf(StatusRuntimeException.class);

        awaitRepair(server);
        assertThat(client.put("more", "writes")).isEqualTo(KEYS + 2);
    }

    @Test
    void repairsDamageThatTheScrubHasFoundOnAnIdleFollower() throws IOException {
        var servers = members.three(settings(86_400));
        var server = members.followers(servers).getFirst();
        fill(server);
        members.await(server.running().kernel().node().trigger().snapshot());

        damage(server);

        awaitRepair(server);
        members.await(() -> upkeep(server).progress().scrubPasses() == 1);
        assertThat(metric(server, "storage_scrub_progress_ratio")).isEqualTo(1);
        members.restart(server);
        members.awaitLeader(server);
        assertHasAllValues(server);
    }

    @Test
    void retriesARepairUntilAnotherMemberIsReachable() throws IOException {
        var server = members.followers(members.three(settings(1))).getFirst();
        fill(server);
        members.separate(server);
        damage(server);
        members.advance(Duration.ofMinutes(2));
        assertThat(metric(server, "storage_damaged_files")).isEqualTo(1);

        members.heal();

        awaitRepair(server);
    }

    /// Flips a bit of a value in the oldest file.
    private void damage(SimulatedServer server) throws IOException {
        members.advance(Duration.ofSeconds(2));
        var file =
                server.storeDisk().list().stream()
                        .filter(name -> name.endsWith(".rev"))
                        .findFirst();
        server.flipBit(file.orElseThrow(), 8 * 1_000);
    }

    private void awaitRepair(SimulatedServer server) {
        members.await(() -> upkeep(server).progress().repairedFiles() > 0);
        assertThat(metric(server, "storage_damaged_files")).isZero();
        assertHasAllValues(server);
    }

    private void assertHasAllValues(SimulatedServer server) {
        var client = new StoreClient(members, server);
        for (var key = 0; key < KEYS; key++) {
            assertThat(client.get("key-" + key, 0)).isEqualTo(value(key));
        }
    }
}
