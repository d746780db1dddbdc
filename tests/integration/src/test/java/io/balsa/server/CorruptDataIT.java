package io.balsa.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import static java.util.Objects.requireNonNull;

import com.google.protobuf.ByteString;

import io.balsa.base.disk.FileDisk;
import io.balsa.raft.core.SnapshotMetadata;
import io.balsa.raft.log.snapshot.file.DiskSnapshots;
import io.balsa.raft.model.EntryId;
import io.balsa.raft.model.LogTrust;
import io.balsa.server.main.startup.StartException;
import io.balsa.testkit.TestCluster;
import io.balsa.wire.etcd.KVGrpc;
import io.balsa.wire.etcd.KeyValue;
import io.balsa.wire.etcd.PutRequest;
import io.balsa.wire.etcd.RangeRequest;

import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// Flips a byte of a stopped member's real files, and starts it again.
@Order(2) // Slow classes start first.
class CorruptDataIT {
    private static final ByteString VALUE = ByteString.copyFrom(new byte[20_000]);
    private static final int KEYS = 80;

    /// In a revision file. Unlike a damaged value, it hides all later records.
    private static final int FIRST_METADATA = 10;

    @RegisterExtension final TestCluster members = new TestCluster();

    /// @param kind the directory of the file
    /// @param suffix the suffix of its name, or `missing` to delete the directory
    @ParameterizedTest
    @CsvSource({
        "segmented, log, .log",
        "segmented, revisions, .tail",
        "rocksdb, revisions, missing",
        "rocksdb, snapshots, .delta",
        "rocksdb, log-rocksdb/database, .log"
    })
    void peersRepairCorruptData(String log, String kind, String suffix) throws Exception {
        var settings = members.settingsOfThree();
        settings.forEach(CorruptDataIT::takeSnapshotsOften);
        settings.forEach(member -> member.put("storage.log", log));
        var servers = members.startAll(settings);
        var leader = TestCluster.leader(servers);
        put(leader, "before");
        var corrupt = servers.indexOf(leader) == 0 ? 1 : 0;
        TestCluster.await(() ->
                servers.get(corrupt).state().appliedIndex() > KEYS
                        && hasSnapshot(settings, corrupt));
        servers.get(corrupt).close();
        var data = Path.of(settings.get(corrupt).get("node.data_dir"));
        if (suffix.equals(".delta")) {
            addDelta(data.resolve(kind));
        }
        if (suffix.equals("missing")) {
            FileDisk.deleteDirectory(data.resolve(kind));
        } else {
            flipAByte(data.resolve(kind), suffix, place(suffix));
        }
        put(leader, "after");

        var repaired = members.start(settings.get(corrupt));

        TestCluster.await(() -> repaired.state().logTrust() == LogTrust.PROVEN);
        TestCluster.await(() -> repaired.state().appliedIndex() >= leader.state().commitIndex());
        assertThat(keysAt(repaired)).hasSize(2 * KEYS).isEqualTo(keysAt(leader));
    }

    /// A RocksDB log is not restored entry by entry. Without a leader, damaged files are
    /// quarantined once a member has shown a log that is as long.
    @Test
    void theOnlyIntactMemberRepairsTheSnapshotsOfAllOthersWithRocksDb() throws Exception {
        var settings = members.settingsOfThree();
        settings.forEach(CorruptDataIT::takeSnapshotsOften);
        settings.forEach(member -> member.put("storage.log", "rocksdb"));
        var servers = members.startAll(settings);
        var leader = TestCluster.leader(servers);
        put(leader, "key");
        var last = leader.state().lastEntry().index();
        for (var server : servers) {
            TestCluster.await(() ->
                    server.state().appliedIndex() >= last
                            && server.state().log().snapshot().index() > 0);
        }
        for (var number = 0; number < servers.size(); number++) {
            if (!servers.get(number).equals(leader)) {
                servers.get(number).close();
                var data = Path.of(settings.get(number).get("node.data_dir"));
                flipAByte(data.resolve("snapshots"), ".snapshot", 4_200);
            }
        }
        leader.close();

        // The last one starts first. A damaged member waits in its start.
        settings.add(settings.remove(servers.indexOf(leader)));
        for (var server : members.startAll(settings)) {
            TestCluster.await(() -> server.state().appliedIndex() >= last);
            assertThat(keysAt(server)).hasSize(KEYS);
        }
    }

    private static long place(String suffix) {
        return switch (suffix) {
            case ".delta" -> 10_000;
            case ".tail" -> FIRST_METADATA;
            default -> 300_000;
        };
    }

    /// Ensures that there is a delta. Its content is irrelevant, because it will be corrupted.
    private static void addDelta(Path directory) throws IOException {
        try (var snapshots = DiskSnapshots.open(FileDisk.open(directory))) {
            var base = requireNonNull(snapshots.latest());
            var last = new EntryId(base.last().term(), base.last().index() + 1);
            try (var draft = snapshots.extend(new SnapshotMetadata(last, base.membership()))) {
                draft.stream().write(new byte[400_000]);
                draft.finish();
            }
        }
    }

    private List<KeyValue> keysAt(Server server) {
        return KVGrpc.newBlockingStub(members.channel(server)).range(allKeys()).getKvsList();
    }

    private static RangeRequest allKeys() {
        return RangeRequest.newBuilder()
                .setKey(zero())
                .setRangeEnd(zero())
                .setSerializable(true)
                .build();
    }

    private static void takeSnapshotsOften(Map<String, String> settings) {
        settings.put("snapshot.entries_max", "50");
        settings.put("internal.log_retention_entries", "0");
        settings.put("internal.log_segment_bytes", "1048576");
    }

    private static boolean hasSnapshot(List<Map<String, String>> settings, int member) {
        var directory = Path.of(settings.get(member).get("node.data_dir"), "snapshots");
        return directory.toFile().list((_, name) -> name.endsWith(".snapshot")).length > 0;
    }

    private void put(Server server, String prefix) {
        var keys = KVGrpc.newBlockingStub(members.channel(server));
        for (var number = 0; number < KEYS; number++) {
            var key = ByteString.copyFromUtf8(prefix + number);
            keys.put(PutRequest.newBuilder().setKey(key).setValue(VALUE).build());
        }
    }

    private static ByteString zero() {
        return ByteString.copyFrom(new byte[1]);
    }

    /// In the first file that has data there.
    private static void flipAByte(Path directory, String suffix, long place) throws IOException {
        try (var files = Files.list(directory)) {
            var file =
                    files.filter(path -> path.toString().endsWith(suffix))
                            .filter(path -> path.toFile().length() > place)
                            .sorted()
                            .findFirst()
                            .orElseThrow();
            try (var bytes = new RandomAccessFile(file.toFile(), "rw")) {
                bytes.seek(place);
                var old = bytes.read();
                bytes.seek(place);
                bytes.write(old ^ 1);
            }
        }
    }

    @Test
    void aMemberWithoutOthersDoesNotStart() throws Exception {
        var settings = TestCluster.settings(members.directory());
        var server = members.start(settings);
        TestCluster.awaitLeader(server);
        put(server, "a");
        server.close();
        flipAByte(Path.of(settings.get("node.data_dir"), "log"), ".log", 300_000);

        assertThatThrownBy(() -> members.start(settings))
                .isInstanceOf(StartException.class)
                .hasMessageContaining("offset")
                .hasMessageContaining("Nothing was changed");
    }

    @Test
    void aMemberWithoutOthersServesTheValuesBehindADamagedRecord() throws Exception {
        var settings = new HashMap<>(TestCluster.settings(members.directory()));
        takeSnapshotsOften(settings);
        var server = members.start(settings);
        TestCluster.awaitLeader(server);
        put(server, "a");
        TestCluster.await(() -> hasSnapshot(List.of(settings), 0));
        server.close();
        var revisions = Path.of(settings.get("node.data_dir"), "revisions");
        flipAByte(revisions, ".tail", FIRST_METADATA);

        var restarted = members.start(settings);

        TestCluster.awaitLeader(restarted);
        put(restarted, "b");
        var behind = allKeys().toBuilder().setKey(ByteString.copyFromUtf8("a1")).build();
        assertThat(KVGrpc.newBlockingStub(members.channel(restarted)).range(behind).getKvsList())
                .hasSize(2 * KEYS - 1)
                .allMatch(keyValue -> keyValue.getValue().equals(VALUE));
    }
}
