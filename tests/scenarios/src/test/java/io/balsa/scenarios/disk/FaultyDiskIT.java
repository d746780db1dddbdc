package io.balsa.scenarios.disk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import static java.util.concurrent.TimeUnit.MILLISECONDS;

import io.balsa.base.disk.FileDisk;
import io.balsa.raft.spi.DiskFullException;
import io.balsa.scenarios.Cluster;
import io.balsa.scenarios.MemberHttpClient;
import io.balsa.scenarios.MemberProcess;
import io.balsa.scenarios.Polling;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.parallel.Isolated;

import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.Base64;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/// A leader whose disk hangs or is full is replaced, reports the fault, and rejoins when the disk
/// recovers. Any full disk stops puts, but not deletes. Only a read-only file system makes a member
/// exit.
///
/// Runs alone, because a merge can only be caught in progress on an idle machine.
@Tag("nightly")
@Isolated
class FaultyDiskIT {
    /// A few election timeouts, with a margin for a busy machine.
    private static final Duration FAILOVER_MAX =
            Duration.ofSeconds(Long.getLong("scenario.failoverSecondsMax", 15));

    private static final Duration PROBE_TIMEOUT = Duration.ofSeconds(1);

    /// RocksDB has larger files, and its log reserves 128 MiB.
    private static final boolean USES_ROCKSDB =
            "rocksdb".equals(System.getenv("BALSA_STORAGE_LOG"));

    /// A snapshot has the keys, but not their values. With [#KEY_PADDING] it takes 24 MB, so a
    /// merge lasts long enough to be caught, and does not fit on a nearly full disk.
    private static final int LARGE_KEYS = 600;

    /// Of the size of [#LARGE_KEY].
    private static final int VALUES = USES_ROCKSDB ? 900 : 120;

    private static final int FILE_BYTES = 2 << 20;

    private static final String KEY_PADDING = randomText(40_000);
    private static final String LARGE_KEY = randomText(400_000);
    private static final Pattern MERGED = Pattern.compile("merged the latest snapshot");

    @RegisterExtension private final Cluster cluster = new Cluster();

    private final Map<Integer, LoopDisk> disks = new ConcurrentSkipListMap<>();

    @BeforeEach
    void requireLoopDevices() {
        var reason = LoopDisk.unavailableReason(cluster.directory());
        assumeTrue(reason.isEmpty(), () -> "needs root and loop devices: " + reason.orElse(""));
    }

    /// A process that is blocked on a frozen file system cannot be killed.
    @AfterEach
    void thawDisks() throws IOException {
        for (var disk : disks.values()) {
            disk.thaw();
        }
    }

    @Test
    void survivesAHungDiskAndAFullDisk() throws Exception {
        start(3, USES_ROCKSDB ? 384 : 64, _ -> {});

        hangTheLeadersDisk();
        fillTheLeadersDisk();
        shutDownWhileTheDiskHangs();
    }

    @Test
    void survivesDiskFaultsDuringASnapshotMerge() throws Exception {
        // A snapshot after a few writes, and a merge after each delta.
        start(
                3,
                768,
                member ->
                        member.set("snapshot.entries_max", 20).set("snapshot.max_delta_chain", 1));
        var leader = cluster.awaitLeader();
        for (var i = 0; i < LARGE_KEYS; i++) {
            putLargeKey(leader, i);
        }
        cluster.repeat(i -> {
            var http = cluster.member(i % 3 + 1).http().withTimeout(Duration.ofMillis(300));
            http.put("small", "" + i);
            MILLISECONDS.sleep(30);
        });
        for (var member : cluster.members()) {
            cluster.awaitLog(member, MERGED.pattern());
        }

        hangDuringAMerge();
        fillDuringAMerge();
        turnReadOnlyDuringAMerge();
    }

    @Test
    void aPausedFollowerCatchesUpAlthoughOldAndNewDataDoNotFitOnItsDisk() throws Exception {
        var leader = startMostlyFull(3);
        var follower = cluster.without(leader).getFirst();
        assertValues(follower, "old");

        follower.pause();
        putValues(leader, "new");
        follower.resume();

        assertValues(follower, "new");
        cluster.put(leader, "key", "second");
        for (var member : cluster.members()) {
            cluster.awaitResponse(member, "/health", 200, "\"health\":\"true\"");
        }
    }

    @Test
    void aRenameWithoutRoomForTheNameReportsAFullDisk() throws IOException {
        var directory = cluster.directory().resolve("names");
        try (var loop = new LoopDisk(directory)) {
            loop.create(16);
            var disk = FileDisk.open(directory);
            var names = IntStream.range(0, 100).mapToObj(Integer::toString).toList();
            for (var name : names) {
                Files.createFile(directory.resolve(name));
            }
            loop.takeTheLastByte();

            assertThatExceptionOfType(DiskFullException.class)
                    .isThrownBy(() -> {
                        for (var name : names) {
                            disk.rename(name, name + "x".repeat(200));
                        }
                    });
        }
    }

    @Test
    void deletingAndCompactingFreesSpaceAfterAnotherFileTookTheLastByte() throws Exception {
        var member = startMostlyFull(1);
        var reserve = member.dataDirectory().resolve("revisions/reserve").toFile();
        cluster.await("it holds its reserve", () -> reserve.length() >= 3 * FILE_BYTES);
        // The last compaction may still free files.
        cluster.await(
                "it reports NOSPACE",
                () -> {
                    disk(member).takeTheLastByte();
                    return member.http().get("/health").body().contains("NOSPACE");
                });

        var delete =
                "{\"key\":\"%s\",\"range_end\":\"%s\"}"
                        .formatted(MemberHttpClient.base64("v"), MemberHttpClient.base64("w"));
        cluster.await("it deletes", () -> member.http().post("/v3/kv/deleterange", delete).isOk());
        compact(member);

        cluster.put(member, "key", LARGE_KEY);
        cluster.awaitResponse(member, "/health", 200, "\"health\":\"true\"");
    }

    /// Fills more than half of each disk with values. Returns the leader.
    private MemberProcess startMostlyFull(int size) throws Exception {
        start(
                size,
                VALUES * 4 / 5,
                member ->
                        member.set("internal.file_bytes", FILE_BYTES)
                                .set("snapshot.bytes_max", 2 * FILE_BYTES)
                                .set("internal.log_retention_bytes", FILE_BYTES));
        var leader = cluster.awaitLeader();
        putValues(leader, "old");
        assertThat(Files.getFileStore(leader.dataDirectory()).getTotalSpace())
                .isLessThan(2L * VALUES * LARGE_KEY.length());
        return leader;
    }

    private void putValues(MemberProcess member, String version) throws Exception {
        for (var i = 0; i < VALUES; i++) {
            cluster.put(member, "value" + i, version + i + LARGE_KEY);
            if (i % 10 == 9) {
                compact(member);
            }
        }
    }

    private void assertValues(MemberProcess member, String version) throws Exception {
        for (var i = 0; i < VALUES; i++) {
            var key = "value" + i;
            var expected = Optional.of(version + i + LARGE_KEY);
            cluster.await(
                    "member %d has the %s %s".formatted(member.id(), version, key),
                    () -> member.http().value(key).equals(expected));
        }
    }

    private void compact(MemberProcess member) throws Exception {
        var read = "{\"key\":\"%s\"}".formatted(MemberHttpClient.base64("key"));
        var response =
                Polling.until("a read", () -> member.http().post("/v3/kv/range", read).json());
        var compaction = "{\"revision\":%s}".formatted(response.at("/header/revision"));
        cluster.await(
                "it compacts",
                () -> {
                    var result = member.http().post("/v3/kv/compaction", compaction);
                    return result.isOk() || result.body().contains("has been compacted");
                });
    }

    /// Small log segments make a full disk noticeable soon, and no snapshot frees space.
    private void start(int size, int diskMebibytes, Cluster.Setup setup) throws Exception {
        cluster.start(
                size,
                member -> {
                    var disk = new LoopDisk(member.dataDirectory());
                    disks.put(member.id(), disk);
                    cluster.closeAfterTest(disk);
                    disk.create(diskMebibytes);
                    setup.configure(
                            member.set("internal.log_segment_bytes", 1 << 20)
                                    .set("snapshot.checkpoint_interval_secs", 0)
                                    .set("snapshot.entries_max", 0)
                                    .set("snapshot.bytes_max", 0));
                });
        cluster.put(cluster.awaitLeader(), "key", "first");
    }

    /// The key is too long for a URL.
    private void putLargeKey(MemberProcess member, int number) throws Exception {
        var key = MemberHttpClient.base64("large-" + number + KEY_PADDING);
        var put = "{\"key\":\"%s\"}".formatted(key);
        cluster.await(
                "it acknowledges a large key", () -> member.http().post("/v3/kv/put", put).isOk());
    }

    private void hangTheLeadersDisk() throws Exception {
        var faulty = cluster.awaitLeader();
        disk(faulty).freeze();
        // The hang goes unnoticed until something is written.
        probe(cluster.without(faulty).getFirst()).put("key", "hanging");

        assertFailsOver(faulty, "second");
        cluster.awaitResponse(faulty, "/health", 200, "\"disk\":\"stalled\"");
        cluster.awaitLog(faulty, "the disk has been stalled for");

        cluster.awaitValue(faulty, "key", "second");

        disk(faulty).thaw();
        cluster.awaitResponse(faulty, "/cluster/health", 200, "\"status\":\"HEALTHY\"");
    }

    /// Deletes fill the log, and need no space in the revision files.
    private void fillTheLeadersDisk() throws Exception {
        var delete = "{\"key\":\"%s\"}".formatted(MemberHttpClient.base64(LARGE_KEY));
        var faulty = cluster.awaitLeader();
        disk(faulty).fill();
        cluster.await(
                "the leader has no space for its log",
                () -> {
                    for (var member : cluster.members()) {
                        probe(member).post("/v3/kv/deleterange", delete);
                    }
                    return faulty.http().get("/health").matches(503, "\"disk\":\"full\"");
                });

        assertFailsOver(faulty, http -> http.post("/v3/kv/deleterange", delete).isOk());
        var leader = cluster.awaitLeader(cluster.without(faulty));
        cluster.put(leader, "small", "x");
        cluster.awaitLog(faulty, "writes are suspended until disk space is freed");

        disk(faulty).free();
        cluster.awaitResponse(faulty, "/health", 200, "\"healthy\",\"node_id\":\\d+}");
        cluster.put(leader, "key", "third");
        cluster.awaitValue(faulty, "key", "third");
    }

    private void shutDownWhileTheDiskHangs() throws Exception {
        var faulty = cluster.awaitLeader();
        disk(faulty).freeze();
        probe(cluster.without(faulty).getFirst()).put("key", "stopping");
        faulty.requestShutdown();

        assertFailsOver(faulty, "fourth");
        Polling.untilTrue("it stops responding", () -> probe(faulty).get("/health").status() == 0);

        disk(faulty).thaw();
        faulty.awaitExit();
    }

    private void hangDuringAMerge() throws Exception {
        var faulty = cluster.awaitLeader();
        pauseDuringAMerge(faulty);
        disk(faulty).freeze();
        faulty.resume();

        assertFailsOver(faulty, "fifth");

        disk(faulty).thaw();
        assertRecovers(faulty, "fifth");
    }

    private void fillDuringAMerge() throws Exception {
        var leader = cluster.awaitLeader();
        var faulty = cluster.without(leader).getFirst();
        pauseDuringAMerge(faulty);
        disk(faulty).fillExcept(8_000_000); // Enough for the log, but not for a second snapshot.
        faulty.resume();

        cluster.awaitLog(faulty, "MERGE_UNKNOWN.*disk is full");
        cluster.put(leader, "small", "x");

        disk(faulty).free();
        cluster.put(leader, "key", "sixth");
        assertRecovers(faulty, "sixth");
    }

    private void turnReadOnlyDuringAMerge() throws Exception {
        var faulty = cluster.awaitLeader();
        pauseDuringAMerge(faulty);
        disk(faulty).makeReadOnly();
        faulty.resume();

        assertThat(faulty.awaitExit()).isEqualTo(1);
        assertThat(faulty.log())
                .containsPattern("fatal error.*(Read-only file system|Input/output error)");
        assertFailsOver(faulty, "seventh");

        disk(faulty).repair();
        faulty.start();
        assertRecovers(faulty, "seventh");
    }

    private interface Write {
        boolean isAcknowledged(MemberHttpClient http) throws InterruptedException;
    }

    private void assertFailsOver(MemberProcess faulty, String value) throws Exception {
        assertFailsOver(faulty, http -> http.put("key", value));
    }

    /// Another member becomes the leader and accepts a write in time. The faulty one may exit.
    private void assertFailsOver(MemberProcess faulty, Write write) throws Exception {
        var start = System.nanoTime();
        var leader = cluster.awaitLeader(cluster.without(faulty));
        Polling.untilTrue(
                "the new leader accepts a write", () -> write.isAcknowledged(leader.http()));
        assertThat(Duration.ofNanos(System.nanoTime() - start)).isLessThanOrEqualTo(FAILOVER_MAX);
    }

    private void assertRecovers(MemberProcess member, String value) throws Exception {
        cluster.awaitValue(member, "key", value);
        var count =
                "{\"key\":\"%s\",\"range_end\":\"%s\",\"count_only\":true}"
                        .formatted(
                                MemberHttpClient.base64("large-"),
                                MemberHttpClient.base64("large."));
        var expected = "\"count\":\"%d\"".formatted(LARGE_KEYS);
        cluster.await(
                "it has all large keys",
                () -> member.http().post("/v3/kv/range", count).matches(200, expected));
        var before = merges(member);
        cluster.await("it merges again", () -> merges(member) > before);
    }

    private void pauseDuringAMerge(MemberProcess member) throws Exception {
        var draft = member.dataDirectory().resolve("snapshots/snapshot.draft").toFile();
        cluster.await(
                "member %d is in the middle of a merge".formatted(member.id()),
                () -> {
                    for (var poll = 0; poll < 1_000; poll++) {
                        if (draft.length() > 0) {
                            member.pause();
                            // A delta is much smaller, and at least half must be left to write.
                            if (draft.length() >= 1_000_000 && draft.length() <= 12_000_000) {
                                return true;
                            }
                            member.resume();
                        }
                        MILLISECONDS.sleep(2);
                    }
                    return false;
                });
    }

    private static long merges(MemberProcess member) {
        return MERGED.matcher(member.log()).results().count();
    }

    private static MemberHttpClient probe(MemberProcess member) {
        return member.http().withTimeout(PROBE_TIMEOUT);
    }

    private LoopDisk disk(MemberProcess member) {
        return Objects.requireNonNull(disks.get(member.id()));
    }

    private static String randomText(int length) {
        var bytes = new byte[length / 4 * 3];
        new SplittableRandom(1).nextBytes(bytes);
        return Base64.getEncoder().encodeToString(bytes);
    }
}
