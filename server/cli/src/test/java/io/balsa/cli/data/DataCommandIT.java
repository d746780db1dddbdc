package io.balsa.cli.data;

import static org.assertj.core.api.Assertions.assertThat;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.balsa.base.disk.FileDisk;
import io.balsa.cli.CliRunner;
import io.balsa.cli.terminal.ExitCode;
import io.balsa.kv.store.files.Checkpoint;
import io.balsa.kv.store.files.Upkeep;
import io.balsa.raft.core.SnapshotMetadata;
import io.balsa.raft.log.repair.SegmentFiles;
import io.balsa.raft.log.segment.SegmentedLog;
import io.balsa.raft.log.snapshot.file.DiskSnapshots;
import io.balsa.raft.model.Ballot;
import io.balsa.raft.model.EntryId;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.model.Membership;
import io.balsa.raft.model.MembershipEntry;
import io.balsa.raft.spi.LogWrite;
import io.balsa.server.Server;
import io.balsa.server.main.config.ConfigReader;
import io.balsa.testkit.TestCluster;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

class DataCommandIT {
    private static final int SNAPSHOT_ENTRIES = 20;

    @RegisterExtension final TestCluster cluster = new TestCluster();

    @TempDir private Path directory;

    private String data = "";

    @BeforeEach
    void writeSomething() throws Exception {
        data = directory.resolve("data").toString();
        var server = start("segmented");
        var address = TestCluster.endpoint(server);
        TestCluster.await(() -> TestCluster.leads(server));
        assertThat(CliRunner.run("put", "color", "blue", "-e", address).exitCode()).isZero();
        assertThat(CliRunner.run("data", "verify", data).err()).contains("is in use by process");
        server.close();
    }

    private Server start(String log) throws Exception {
        return start(log, "cluster.force_new", "false");
    }

    private Server start(String log, String setting, String value) throws Exception {
        var settings =
                Map.of(
                        "node.data_dir",
                        data,
                        "node.listen_addr",
                        "127.0.0.1:0",
                        "http.listen_addr",
                        "127.0.0.1:0",
                        "cluster.bootstrap",
                        "true",
                        "snapshot.entries_max",
                        "" + SNAPSHOT_ENTRIES,
                        setting,
                        value,
                        "storage.log",
                        log);
        return cluster.keep(Server.start(ConfigReader.withoutFile(settings)));
    }

    private void flipABit() throws IOException {
        flipABit(Path.of(data, "log", "0000000001.log"), 600);
    }

    private static void flipABit(Path file, long place) throws IOException {
        try (var bytes = new RandomAccessFile(file.toFile(), "rw")) {
            bytes.seek(place);
            var old = bytes.read();
            bytes.seek(place);
            bytes.write(old ^ 1);
        }
    }

    @Test
    void inspectsIntactData() {
        var verified = CliRunner.run("data", "verify", data);
        assertThat(verified.exitCode()).as(verified.err()).isEqualTo(ExitCode.OK);
        assertThat(verified.out()).contains("0000000001.log").endsWith("The data is intact.\n");

        var log = CliRunner.run("data", "log", data).out();
        assertThat(log).contains("no-op (new leader)").contains("\"color\"").contains("\"blue\"");
        assertThat(CliRunner.run("data", "log", data, "--from", "2", "--limit", "1").out().lines())
                .singleElement()
                .asString()
                .startsWith("2\t");
    }

    @Test
    void locatesCorruption() throws IOException {
        flipABit();

        var verified = CliRunner.run("data", "verify", data);
        assertThat(verified.exitCode()).isEqualTo(ExitCode.FAILED);
        assertThat(verified.out()).contains("corrupt: 0000000001.log, offset 512: ");
        assertThat(verified.err()).contains("it recovers the data from them");
    }

    @Test
    void reportsAllCorruptionInLogAndSnapshotsInOneRun() throws IOException {
        var files = writeSnapshots();
        flipABit();
        flipABit(files.get(0), 10_000);
        flipABit(files.get(0), 150_000);
        flipABit(files.get(1), 20);
        Files.delete(files.get(3));

        var verified = CliRunner.run("data", "verify", data);

        assertThat(verified.exitCode()).isEqualTo(ExitCode.FAILED);
        assertThat(verified.out())
                .contains(
                        "corrupt: 0000000001.log, offset 512: ",
                        "corrupt: " + files.get(0).getFileName() + ": block 0 ",
                        "corrupt: " + files.get(0).getFileName() + ": block 2 ",
                        "corrupt: " + files.get(1).getFileName(),
                        "intact: " + files.get(2).getFileName(),
                        files.get(4).getFileName() + ": the snapshot that this delta follows");
    }

    /// A base and four deltas.
    private List<Path> writeSnapshots() throws IOException {
        var place = Path.of(data, "snapshots");
        var voters = Membership.ofVoters(new TreeMap<>(Map.of(MemberId.of(1), "127.0.0.1:1")));
        var membership = new MembershipEntry(new EntryId(1, 1), voters);
        try (var store = DiskSnapshots.open(FileDisk.open(place))) {
            for (var index = 101; index <= 105; index++) {
                var metadata = new SnapshotMetadata(new EntryId(1, index), membership);
                try (var draft = index == 101 ? store.begin(metadata) : store.extend(metadata)) {
                    draft.stream().write(new byte[200_000]);
                    draft.finish();
                }
            }
        }
        try (var files = Files.list(place)) {
            return files.sorted().toList();
        }
    }

    @Test
    void inspectsALogInRocksDb() throws Exception {
        start("rocksdb").close();

        assertThat(CliRunner.run("data", "verify", data).out())
                .startsWith("the log is in RocksDB\n")
                .endsWith("The data is intact.\n");
        assertThat(CliRunner.run("data", "log", data).out()).contains("\"color\"");

        Files.writeString(Path.of(data, "log-rocksdb", "database", "CURRENT"), "damaged");
        var verified = CliRunner.run("data", "verify", data);
        assertThat(verified.exitCode()).isEqualTo(ExitCode.FAILED);
        assertThat(verified.err()).contains("corrupt: the RocksDB log: CURRENT");
    }

    /// There was no snapshot yet, so every key is in the log alone.
    @Test
    void savesWhatIsInTheLog() throws IOException {
        var file = directory.resolve("saved.db");
        var saved = CliRunner.run("data", "salvage", data, file.toString());

        assertThat(saved.exitCode()).as(saved.err()).isEqualTo(ExitCode.OK);
        assertThat(saved.out()).contains("1 key");
        assertThat(Files.readString(file, ISO_8859_1)).contains("color").contains("blue");
        assertThat(Files.getPosixFilePermissions(file)).hasToString("[OWNER_READ, OWNER_WRITE]");
    }

    /// The member's last revision file must be cut back to its snapshot, and its log replayed.
    @Test
    void savesAMemberWithoutChangingItsRevisionFiles() throws Exception {
        var server = start("segmented", "internal.log_retention_entries", "0");
        var address = TestCluster.endpoint(server);
        putUntilASnapshot(server);
        TestCluster.await(() -> server.state().log().purged().index() > 0);
        var large = "x".repeat(100_000);
        assertThat(CliRunner.run("put", "size", large, "-e", address).exitCode()).isZero();
        server.close();
        var before = revisionFiles();
        var file = directory.resolve("saved.db");

        var saved = CliRunner.run("data", "salvage", data, file.toString());

        assertThat(saved.out()).as(saved.err()).contains("3 keys");
        assertThat(Files.readString(file, ISO_8859_1)).contains("blue", large);
        assertThat(revisionFiles()).isNotEmpty().isEqualTo(before);
        assertThat(directory.toFile().list()).containsExactlyInAnyOrder("data", "saved.db");
    }

    private void stopWithAPutAfterTheSnapshot() throws Exception {
        var server = start("segmented");
        putUntilASnapshot(server);
        var put = CliRunner.run("put", "size", "large", "-e", TestCluster.endpoint(server));
        assertThat(put.exitCode()).isZero();
        server.close();
    }

    private static void putUntilASnapshot(Server server) throws Exception {
        var address = TestCluster.endpoint(server);
        TestCluster.await(() -> TestCluster.leads(server));
        for (var i = 0; i < SNAPSHOT_ENTRIES; i++) {
            assertThat(CliRunner.run("put", "shape", "" + i, "-e", address).exitCode()).isZero();
        }
        TestCluster.await(() -> server.state().log().snapshot().index() > 0);
    }

    private Map<Path, String> revisionFiles() throws IOException {
        var contents = new TreeMap<Path, String>();
        try (var files = Files.list(Path.of(data, "revisions"))) {
            for (var file : files.toList()) {
                contents.put(file, Files.readString(file, ISO_8859_1));
            }
        }
        return contents;
    }

    /// Replaces the data with a restored copy, which has one finished revision file.
    private Path restore() throws IOException {
        var file = directory.resolve("saved.db").toString();
        assertThat(CliRunner.run("data", "salvage", data, file).exitCode()).isZero();
        data = directory.resolve("restored").toString();
        var restored =
                CliRunner.run("restore", file, "--data-dir=" + data, "--set=cluster.name=new");
        assertThat(restored.exitCode()).as(restored.err()).isZero();
        assertThat(CliRunner.run("data", "verify", data).out())
                .contains("intact: 1 of 1 finished revision files")
                .endsWith("The data is intact.\n");
        return revisionFiles().keySet().iterator().next();
    }

    @Test
    void locatesADamagedBlockAndKeepsItsFile() throws IOException {
        var file = restore();
        flipABit(file, 10);

        var verified = CliRunner.run("data", "verify", data);

        assertThat(verified.exitCode()).isEqualTo(ExitCode.FAILED);
        assertThat(verified.out()).contains("corrupt: " + file.getFileName(), "(offset 0)");
    }

    @Test
    void restoresADataDirectoryAndOneThatIsDamagedOnlyOnRequest() throws Exception {
        var into = "--data-dir=" + directory.resolve("copy");
        assertThat(CliRunner.run("restore", data, "--data-dir=" + directory.resolve("whole")).out())
                .startsWith("restored revision ");
        flipABit(restore(), 10);

        assertThat(CliRunner.run("restore", data, into).err()).contains("Missing:", "--partial");
        var partial = CliRunner.run("restore", data, into, "--partial");

        assertThat(partial.out()).startsWith("restored a part of revision ");
        assertThat(partial.err()).contains("missing: the value of key \"color\"");
    }

    @Test
    void salvagesAValueThatIsLostAsLost() throws Exception {
        flipABit(restore(), 10);
        var file = directory.resolve("b.db").toString();

        var saved = CliRunner.run("data", "salvage", data, file);

        assertThat(saved.err()).contains("missing: the value of key \"color\"");
        data = directory.resolve("salvaged").toString();
        assertThat(CliRunner.run("restore", file, "--data-dir=" + data).exitCode()).isZero();
        var server = start("segmented");
        var address = TestCluster.endpoint(server);
        TestCluster.await(() -> TestCluster.leads(server));
        assertThat(CliRunner.run("get", "color", "-e", address).err())
                .contains("value is lost", "color");
        assertThat(CliRunner.run("put", "color", "red", "-e", address).exitCode()).isZero();
        assertThat(CliRunner.run("get", "color", "-e", address).out()).contains("red");
    }

    @Test
    void salvagesEachValueFromTheDirectoryThatHasIt() throws IOException {
        var damaged = restore();
        var copy = copyOfData();
        flipABit(damaged, 10);

        var saved =
                CliRunner.run("data", "salvage", data, copy, directory.resolve("b.db").toString());

        assertThat(saved.err()).doesNotContain("missing");
        assertThat(Files.readString(directory.resolve("b.db"), ISO_8859_1)).contains("blue");
    }

    @Test
    void salvagesEachEntryFromTheLogThatHasIt() throws IOException {
        var copy = copyOfData();
        var log = Path.of("log", "0000000001.log");
        flipABit(
                Path.of(data).resolve(log),
                Files.readString(Path.of(data).resolve(log), ISO_8859_1).indexOf("blue"));
        flipABit(Path.of(copy).resolve(log), 600);

        var alone = CliRunner.run("data", "salvage", copy, directory.resolve("a.db").toString());
        var both =
                CliRunner.run("data", "salvage", data, copy, directory.resolve("b.db").toString());

        assertThat(alone.err()).contains("missing: log entries 1 to ");
        assertThat(both.err()).doesNotContain("log entries");
        assertThat(Files.readString(directory.resolve("b.db"), ISO_8859_1)).contains("blue");
    }

    /// A member that waits for another's snapshot keeps its files as received ones.
    @ParameterizedTest
    @ValueSource(strings = {".rev", ".received"})
    void salvagesTheValuesWithoutASnapshot(String suffix) throws IOException {
        var file = restore();
        Files.move(file, Path.of(file.toString().replace(".rev", suffix)));
        try (var snapshots = Files.list(Path.of(data, "snapshots"))) {
            flipABit(snapshots.findFirst().orElseThrow(), 4_100);
        }

        var saved = CliRunner.run("data", "salvage", data, directory.resolve("b.db").toString());

        assertThat(saved.err()).contains("missing: the snapshot");
        assertThat(Files.readString(directory.resolve("b.db"), ISO_8859_1))
                .contains("color", "blue");
    }

    @Test
    void salvagesWritesWhoseEntriesAreMissingFromTheRevisionFiles() throws IOException {
        var log = Path.of(data, "log", "0000000001.log");
        flipABit(log, Files.readString(log, ISO_8859_1).indexOf("blue"));

        var saved = CliRunner.run("data", "salvage", data, directory.resolve("b.db").toString());

        assertThat(saved.err()).contains("missing: log entries", "users, roles and leases");
        assertThat(Files.readString(directory.resolve("b.db"), ISO_8859_1))
                .contains("color", "blue");
    }

    @Test
    void salvagesTheValuesOfAMissingFileFromALogThatHasAllEntries() throws Exception {
        var server = start("segmented");
        putUntilASnapshot(server);
        server.close();
        FileDisk.deleteDirectory(Path.of(data, "revisions"));

        assertThat(salvage(data)).doesNotContain("missing");
        assertThat(salvaged()).contains("color", "blue");
    }

    @Test
    void salvagesAValueThatWasDeclaredLostFromTheEntryThatWroteIt() throws Exception {
        var server = start("segmented");
        putUntilASnapshot(server);
        server.close();
        var file = revisionFiles().keySet().iterator().next();
        flipABit(file, Files.readString(file, ISO_8859_1).indexOf("blue"));
        server = start("segmented");
        var address = TestCluster.endpoint(server);
        TestCluster.await(
                () -> CliRunner.run("get", "color", "-e", address).err().contains("value is lost"));
        server.close();

        assertThat(salvage(data)).doesNotContain("missing");
        assertThat(salvaged()).contains("color", "blue");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void salvagesADirectoryWithoutAnIntactFormatFileAndSaysSo(boolean isDeleted)
            throws IOException {
        var copy = copyOfData();
        Files.writeString(Path.of(data, "FORMAT"), "damaged");
        if (isDeleted) {
            Files.delete(Path.of(data, "FORMAT"));
        }

        assertThat(salvage(data)).contains("missing: the cluster ID of " + data);
        assertThat(salvaged()).contains("color", "blue");
        assertThat(salvage(data, copy)).contains("cluster ID of " + data).doesNotContain(copy);
        assertThat(salvage(directory.toString())).contains("not a data directory");
    }

    /// A link to itself fails like an inode that cannot be read.
    @Test
    void salvagesADirectoryWhoseFormatFileCannotBeLookedUp() throws IOException {
        var format = Path.of(data, "FORMAT");
        Files.delete(format);
        Files.createSymbolicLink(format, format);

        assertThat(salvage(data)).contains("missing: the cluster ID of " + data);
    }

    @Test
    void salvagesNoDirectoriesOfDifferentClusters() throws IOException {
        var unknown = data;
        var copy = copyOfData();
        restore();
        Files.delete(Path.of(unknown, "FORMAT"));

        assertThat(salvage(unknown, copy, data)).contains("different clusters");
    }

    @Test
    void warnsOfMissingWritesIfNoMemberHasCaughtUpSinceItsRepair() throws IOException {
        var copy = copyOfData();
        var segments = FileDisk.open(Path.of(data, "log"));
        try (var log = new SegmentFiles(segments, SegmentedLog.SEGMENT_BYTES).open()) {
            var ballot = log.recovery().ballot().withCorruption(Ballot.UNKNOWN);
            log.write(new LogWrite(ballot, log.recovery().log().lastIndex(), List.of()));
        }

        assertThat(salvage(data)).contains("missing: perhaps the latest writes");
        assertThat(salvage(data, copy)).doesNotContain("missing");
    }

    @Test
    void salvagesWhatAForcedMemberHadOnlyInItsRevisionFiles() throws Exception {
        stopWithAPutAfterTheSnapshot();
        FileDisk.deleteDirectory(Path.of(data, "log"));

        var forced = start("segmented", "cluster.force_new", "true");
        TestCluster.await(() -> TestCluster.leads(forced));
        forced.close();

        var kept = Files.createDirectories(directory.resolve("kept/revisions"));
        try (var files = Files.newDirectoryStream(Path.of(data, "recovery"), "*.{rev,tail}")) {
            for (var file : files) {
                Files.move(file, kept.resolve(file.getFileName()));
            }
        }
        assertThat(salvage(directory.resolve("kept").toString())).doesNotContain("cannot");
        assertThat(salvaged()).contains("size", "large");
    }

    /// On a small disk, received files take the place of kept ones.
    @ParameterizedTest
    @ValueSource(strings = {".kept", ".received"})
    void salvagesWhatAMemberHasKeptWhenItGaveUpItsLog(String suffix) throws Exception {
        stopWithAPutAfterTheSnapshot();
        var revisions = FileDisk.open(Path.of(data, "revisions"));
        Upkeep.keepBeyond(Checkpoint.NONE, revisions);
        for (var name : revisions.list()) {
            revisions.rename(name, name.replace(".kept", suffix));
        }
        FileDisk.deleteDirectory(Path.of(data, "recovery"));
        FileDisk.deleteDirectory(Path.of(data, "log"));
        new SegmentFiles(FileDisk.open(Path.of(data, "log")), SegmentedLog.SEGMENT_BYTES).replace();

        assertThat(salvage(data)).contains("missing: log entries after");
        assertThat(salvaged()).contains("color", "blue", "size", "large");
    }

    @Test
    void makesUpForAnEntryFromAReceivedFileThatHasReplacedAKeptOne() throws Exception {
        var server = start("segmented", "internal.file_bytes", "65536");
        var address = TestCluster.endpoint(server);
        TestCluster.await(() -> TestCluster.leads(server));
        CliRunner.run("put", "early", "damaged" + ".".repeat(70_000), "-e", address);
        CliRunner.run("put", "late", "intact", "-e", address);
        server.close();
        var segment = Path.of(data, "log", "0000000001.log");
        flipABit(segment, Files.readString(segment, ISO_8859_1).indexOf("damaged"));
        var revisions = FileDisk.open(Path.of(data, "revisions"));
        Upkeep.keepBeyond(Checkpoint.NONE, revisions);
        var first = revisions.list().getFirst();
        revisions.rename(first, first.replace(".kept", ".received"));

        assertThat(salvage(data)).contains("have made up for the writes up to revision 4");
        assertThat(salvaged()).contains("early", "damaged", "late", "intact");
    }

    /// The compare names a revision, which the missing entry has shifted.
    @Test
    void salvagesNoWriteAgainThatTheRevisionFilesHaveMadeUpFor() throws Exception {
        var server = start("segmented");
        var address = TestCluster.endpoint(server);
        TestCluster.await(() -> TestCluster.leads(server));
        for (var command :
                List.of(
                        "put other damaged",
                        "put other again",
                        "put account old",
                        "txn --if-revision account 5 --put account new")) {
            assertThat(CliRunner.run((command + " -e " + address).split(" ")).exitCode()).isZero();
        }
        server.close();
        var segment = Path.of(data, "log", "0000000001.log");
        flipABit(segment, Files.readString(segment, ISO_8859_1).indexOf("damaged"));

        assertThat(salvage(data))
                .contains("have made up for the writes up to revision 6")
                .contains("the history before revision 5");
        assertThat(salvaged()).contains("again", "new").doesNotContain("old");
    }

    @Test
    void salvagesNoDirectoriesOfDifferentHistories() throws Exception {
        var copy = copyOfData();
        for (var each : List.of(copy, data)) {
            data = each;
            var server = start("segmented");
            putUntilASnapshot(server);
            server.close();
        }

        assertThat(salvage(data, copy)).contains("1 and 2 of the list have different histories");
    }

    /// Returns the standard error.
    private String salvage(String... directories) throws IOException {
        var file = directory.resolve("salvaged.db");
        Files.deleteIfExists(file);
        var arguments = new ArrayList<>(List.of("data", "salvage"));
        arguments.addAll(List.of(directories));
        arguments.add(file.toString());
        return CliRunner.run(arguments.toArray(String[]::new)).err();
    }

    private String salvaged() throws IOException {
        return Files.readString(directory.resolve("salvaged.db"), ISO_8859_1);
    }

    private String copyOfData() throws IOException {
        var copy = directory.resolve("copy");
        try (var files = Files.walk(Path.of(data))) {
            for (var file : files.toList()) {
                Files.copy(file, copy.resolve(Path.of(data).relativize(file)));
            }
        }
        return copy.toString();
    }

    @Test
    void noticesThatARevisionFileIsGone() throws IOException {
        Files.delete(restore());

        var verified = CliRunner.run("data", "verify", data);

        assertThat(verified.exitCode()).isEqualTo(ExitCode.FAILED);
        assertThat(verified.err()).contains("revisions 2 to 2 are in no file");
    }

    @Test
    void savesNothingOfAMemberThatWasWiped() throws IOException {
        FileDisk.deleteDirectory(Path.of(data, "log"));
        FileDisk.deleteDirectory(Path.of(data, "snapshots"));
        FileDisk.deleteDirectory(Path.of(data, "revisions"));
        var file = directory.resolve("saved.db").toString();

        assertThat(CliRunner.run("data", "salvage", data, file).err()).contains("there is no data");
        assertThat(directory.toFile().list()).containsExactly("data");
    }

    @Test
    void noticesThatTheLogIsGone() throws IOException {
        FileDisk.deleteDirectory(Path.of(data, "log"));

        assertThat(CliRunner.run("data", "verify", data).out())
                .endsWith("it gets the rest from its peers.\n");
    }

    @Test
    void rejectsAPathThatIsNotADataDirectory() throws IOException {
        assertRejected(directory.toString(), "not a data directory");
        assertRejected(directory.resolve("nowhere").toString(), "no such directory");
        assertRejected(Path.of(data, "FORMAT").toString(), "it is a file");

        Files.writeString(Path.of(data, "FORMAT"), "damaged");
        assertRejected(data, "FORMAT");
    }

    private static void assertRejected(String directory, String why) {
        var outcome = CliRunner.run("data", "verify", directory);
        assertThat(outcome.exitCode()).isEqualTo(ExitCode.FAILED);
        assertThat(outcome.err()).contains(why);
    }
}
