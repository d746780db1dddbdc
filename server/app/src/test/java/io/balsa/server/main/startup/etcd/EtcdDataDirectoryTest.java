package io.balsa.server.main.startup.etcd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import static java.util.Objects.requireNonNull;

import io.balsa.base.disk.FileDisk;
import io.balsa.kv.store.KvStore;
import io.balsa.kv.store.StoreOptions;
import io.balsa.raft.data.DataDirectory;
import io.balsa.raft.log.snapshot.file.DiskSnapshots;
import io.balsa.raft.model.EntryId;
import io.balsa.raft.model.MemberId;
import io.balsa.server.kernel.snapshot.SnapshotFile.Progress;
import io.balsa.server.kernel.snapshot.SnapshotWriter;
import io.balsa.server.main.config.ConfigReader;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Map;
import java.util.TreeMap;

/// The logs are the first bytes of real ones. The restored ones belong to `b`, one of three members
/// `a`, `b` and `c`. etcd has run on the used one after a restore.
class EtcdDataDirectoryTest {
    private static final String RESTORED = "restored-3.7.wal";

    @TempDir private Path root;

    @ParameterizedTest
    @ValueSource(strings = {"restored-3.4.wal", RESTORED})
    void importsARestoreWithItsMembersOnce(String log) throws Exception {
        restore(log, root.resolve("member/wal"), 1);
        var database = Files.readAllBytes(root.resolve("member/snap/db"));

        var data = start(null);

        assertThat(DataDirectory.ownerOf(data).orElseThrow().member()).isEqualTo(MemberId.of(2));
        try (var snapshots = DiskSnapshots.open(FileDisk.open(data.resolve("snapshots")))) {
            assertThat(
                            requireNonNull(snapshots.latest())
                                    .membership()
                                    .membership()
                                    .addresses()
                                    .values())
                    .containsExactly("127.0.0.1:25011", "127.0.0.1:25012", "127.0.0.1:25013");
        }
        assertThat(data.resolve("imported-snap/db")).hasBinaryContent(database);
        var imported = files();
        start(null);
        assertThat(files()).isEqualTo(imported);
    }

    @Test
    void findsTheLogInItsOwnDirectory() throws Exception {
        restore(RESTORED, root.resolve("fast"), 1);
        assertThatThrownBy(() -> start(null)).hasMessageContaining("--wal-dir");

        assertThat(DataDirectory.exists(start(root.resolve("fast")))).isTrue();
    }

    @Test
    void importsARestoreThatWasMadeWithoutTheLogsDirectory() throws Exception {
        restore(RESTORED, root.resolve("member/wal"), 1);

        assertThat(DataDirectory.exists(start(root.resolve("fast")))).isTrue();
    }

    @Test
    void namesItsOwnDataIfEtcdHasRunBesideIt() throws Exception {
        restore(RESTORED, root.resolve("member/wal"), 1);
        var data = start(null);
        assertThat(root.resolve("member/snap")).isRegularFile();

        Files.write(restore(RESTORED, root.resolve("other"), 1), new byte[0]);
        FileDisk.deleteDirectory(root.resolve("member/wal"));
        Files.move(root.resolve("other"), root.resolve("member/wal"));

        assertIsRejected("Balsa's data is still there, in " + data);
    }

    @Test
    void locksEtcdOutOfADirectoryOfBalsasOwnLayout() throws Exception {
        DataDirectory.open(root, 1, MemberId.of(1)).close();

        assertThat(start(null)).isEqualTo(root);

        assertThat(root.resolve("member/snap")).isRegularFile();
        assertThat(start(null)).isEqualTo(root);
    }

    @Test
    void aRestoredClusterDiffersFromTheOneThatWroteItsSnapshot() throws Exception {
        restore(RESTORED, root.resolve("member/wal"), 1);
        var first = DataDirectory.ownerOf(start(null)).orElseThrow().cluster();
        Files.move(root.resolve("member"), root.resolve("member.old"));

        restore(RESTORED, root.resolve("member/wal"), first);

        assertThat(DataDirectory.ownerOf(start(null)).orElseThrow().cluster()).isNotEqualTo(first);
    }

    /// A snapshot of etcd has no cluster id.
    @ParameterizedTest
    @CsvSource({"0, false", "1, true"})
    void bumpsTheRevisionUnlessItIsAMigration(long sourceCluster, boolean isBumped)
            throws Exception {
        restore(RESTORED, root.resolve("member/wal"), sourceCluster);

        var data = start(null);

        try (var snapshots = DiskSnapshots.open(FileDisk.open(data.resolve("snapshots")));
                var snapshot = requireNonNull(snapshots.open());
                var store =
                        new KvStore(
                                FileDisk.open(data.resolve("revisions")), StoreOptions.DEFAULT)) {
            store.restore(snapshot.stream());
            assertThat(store.needsBump()).isEqualTo(isBumped);
        }
    }

    @Test
    void startsOverAfterACrashBeforeTheDatabaseWasMoved() throws Exception {
        restore(RESTORED, root.resolve("member/wal"), 1);
        Files.createDirectories(root.resolve("member/balsa.importing/torn"));

        var data = start(null);

        assertThat(DataDirectory.exists(data)).isTrue();
        assertThat(data.resolve("torn")).doesNotExist();
    }

    @Test
    void finishesAfterACrashAfterTheDatabaseWasMoved() throws Exception {
        restore(RESTORED, root.resolve("member/wal"), 1);
        var data = start(null);
        var imported = files();
        Files.move(data, root.resolve("member/balsa.importing"));

        start(null);

        assertThat(files()).isEqualTo(imported);
    }

    @Test
    void leavesADirectoryThatEtcdHasUsedUntouched() throws Exception {
        restore("used-3.7.wal", root.resolve("member/wal"), 1);

        assertIsRejected("etcdctl snapshot save");
        FileDisk.deleteDirectory(root.resolve("member/snap"));
        assertIsRejected("etcdctl snapshot save");
    }

    @Test
    void rejectsADamagedLog() throws Exception {
        var log = restore(RESTORED, root.resolve("member/wal"), 1);
        var bytes = Files.readAllBytes(log);
        for (var position : new int[] {0, 7, 0x27, 0xb3}) {
            var damaged = bytes.clone();
            damaged[position] ^= 1;
            Files.write(log, damaged);

            assertIsRejected("has been left untouched");
        }
    }

    @Test
    void rejectsARestoreThatWasCopiedOverAMember() throws Exception {
        restore(RESTORED, root.resolve("member/wal"), 1);
        start(null);
        restore(RESTORED, root.resolve("member/wal"), 1);

        assertIsRejected("holds both");
    }

    private void assertIsRejected(String message) throws IOException {
        var before = files();
        assertThatThrownBy(() -> start(null)).hasMessageContaining(message);
        assertThat(files()).isEqualTo(before);
    }

    private Path start(@Nullable Path wal) throws Exception {
        var directory = new EtcdDataDirectory(root, wal);
        directory.prepare(
                ConfigReader.withoutFile(Map.of("internal.log_segment_bytes", "1048576")));
        return directory.data();
    }

    /// Returns the log's file.
    private Path restore(String log, Path wal, long sourceCluster) throws IOException {
        var snapshot =
                new SnapshotWriter(
                        new KvStore().content(),
                        sourceCluster,
                        new EntryId(1, 1),
                        Progress.IGNORED);
        Files.deleteIfExists(root.resolve("member/snap"));
        var snap = Files.createDirectories(root.resolve("member/snap"));
        try (var database = Files.newOutputStream(snap.resolve("db"));
                var in = getClass().getResourceAsStream(log)) {
            snapshot.writeTo(database);
            var segment =
                    Files.createDirectories(wal).resolve("0000000000000000-0000000000000000.wal");
            return Files.write(segment, in.readAllBytes());
        }
    }

    /// A hash of each file.
    private Map<Path, Integer> files() throws IOException {
        var hashes = new TreeMap<Path, Integer>();
        try (var files = Files.walk(root)) {
            for (var file : files.toList()) {
                hashes.put(
                        file,
                        Files.isDirectory(file) ? 0 : Arrays.hashCode(Files.readAllBytes(file)));
            }
        }
        return hashes;
    }
}
