package io.balsa.cli.snapshot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import io.balsa.cli.CliRunner;
import io.balsa.cli.terminal.ExitCode;
import io.balsa.kv.store.KvStore;
import io.balsa.kv.store.KvStore.StoreContent;
import io.balsa.kv.store.auth.AuthState;
import io.balsa.kv.store.auth.User;
import io.balsa.kv.store.lease.Lease;
import io.balsa.kv.store.model.Bytes;
import io.balsa.kv.store.model.KeyValue;
import io.balsa.raft.model.EntryId;
import io.balsa.raft.testkit.network.FreePorts;
import io.balsa.server.Server;
import io.balsa.server.kernel.snapshot.SnapshotFile.Progress;
import io.balsa.server.kernel.snapshot.SnapshotWriter;
import io.balsa.server.kernel.time.TimeMarker.RevisionBump;
import io.balsa.server.main.config.ConfigReader;
import io.balsa.testkit.TestCluster;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

class SnapshotCommandIT {
    @RegisterExtension final TestCluster cluster = new TestCluster();

    @TempDir private Path directory;

    @Test
    void savesAtAMemberWithoutAQuorumOnlyIfAStaleCopyIsWanted() throws Exception {
        var settings = cluster.settingsOfThree();
        settings.forEach(each -> each.put("internal.request_timeout_ms", "1000"));
        var servers = cluster.startAll(settings);
        var survivor = TestCluster.endpoint(servers.getLast());
        run("put", "a", "1", "-e", survivor);
        servers.subList(0, 2).forEach(Server::closeWithoutTransfer);
        var file = directory.resolve("saved");

        var refused = CliRunner.run("snapshot", "save", "" + file, "-e", survivor, "--timeout=2s");

        assertThat(refused.exitCode()).as(refused.err()).isNotZero();
        assertThat(file).doesNotExist();
        assertThat(run("snapshot", "save", "" + file, "-e", survivor, "--stale"))
                .startsWith("revision 2, 1 keys");
    }

    @Test
    void restoresAMemberFromAnotherClustersSnapshot() throws Exception {
        var old = TestCluster.endpoint(cluster.alone());
        run("put", "a", "1", "-e", old);
        run("put", "a", "2", "-e", old);
        var file = directory.resolve("saved").toString();
        assertThat(run("snapshot", "save", file, "-e", old)).startsWith("revision 3, 1 keys, 0 ");
        assertThat(run("snapshot", "status", file)).startsWith("revision 3, 1 keys, 0 leases, ");
        run("put", "a", "later", "-e", old);

        var before = RevisionBump.at(Instant.now()).revision();
        var settings =
                Map.of(
                        "node.name",
                        "one",
                        "node.listen_addr",
                        "127.0.0.1:" + FreePorts.choose(1).getFirst(),
                        "node.data_dir",
                        directory.resolve("one").toString(),
                        "http.listen_addr",
                        "127.0.0.1:0");
        var command = new ArrayList<>(List.of("restore", file));
        settings.forEach((key, value) -> command.addAll(List.of("--set", key + "=" + value)));
        assertThat(run(command.toArray(String[]::new)))
                .startsWith("restored revision 3 into ")
                .contains("1 keys, 0 leases, 0 users", "--join 127.0.0.1:");

        var restored =
                TestCluster.endpoint(
                        cluster.keep(Server.start(ConfigReader.withoutFile(settings))));
        assertThat(run("get", "a", "-e", restored)).contains("2");
        run("put", "b", "3", "-e", restored);
        assertThat(CliRunner.run("get", "a", "--revision", "" + before, "-e", restored).err())
                .contains("compacted");
    }

    @Test
    void namesAKeyWithoutItsLeaseAndAPasswordHashThatTakesDays() throws Exception {
        var hash = "$2a$31$" + "A".repeat(53);
        var auth = AuthState.of(false, 2, List.of(new User("ann", hash, 2, Set.of())), List.of());
        var orphan = KeyValue.created(Bytes.of("orphan"), Bytes.EMPTY, 2, 0, 7);
        var file = save(new Content(orphan, auth));

        assertThat(restoreError(file, "--keep-revisions"))
                .contains("user ann", "\"orphan\"", "--partial");

        var partial =
                CliRunner.run(
                        "restore",
                        "" + file,
                        "--partial",
                        "--data-dir=" + directory.resolve("restored"));
        assertThat(partial.out())
                .contains("restored a part of revision 2", "1 keys, 1 leases, 1 users");
        assertThat(partial.err()).contains("user ann", "\"orphan\"");
    }

    private record Content(KeyValue only, AuthState auth) implements StoreContent {
        @Override
        public long revision() {
            return only.modRevision();
        }

        @Override
        public long compactedRevision() {
            return revision();
        }

        @Override
        public List<Lease> leases() {
            return List.of();
        }

        @Override
        public void keyValues(Consumer<KeyValue> consumer) {
            consumer.accept(only);
        }

        @Override
        public void keyValuesAt(long revision, Consumer<KeyValue> consumer) {
            consumer.accept(only);
        }

        @Override
        public void changes(Consumer<KeyValue> consumer) {}
    }

    @Test
    void neverOverwritesExistingFiles() throws Exception {
        var old = TestCluster.endpoint(cluster.alone());
        var file = directory.resolve("saved").toString();
        run("snapshot", "save", file, "-e", old);
        var full = Files.createDirectory(directory.resolve("full"));
        Files.writeString(full.resolve("precious"), "");

        var again = CliRunner.run("snapshot", "save", file, "-e", old);
        assertThat(again.err()).contains("exists: choose another name");
        assertThat(again.exitCode()).isEqualTo(ExitCode.USAGE);
        var into = CliRunner.run("restore", file, "--data-dir", full.toString());
        assertThat(into.err()).contains("is not empty", "move its data away");
        var missing = CliRunner.run("snapshot", "status", directory.resolve("no").toString());
        assertThat(missing.err()).contains("no such file: ");
        assertThat(full).isDirectoryContaining(path -> path.endsWith("precious"));
    }

    @Test
    void rejectsATruncatedFileAndNeedsAnOptionForOneWithoutAChecksum() throws Exception {
        var bytes = Files.readAllBytes(saveEmptyStore());
        var cut = Files.write(directory.resolve("cut"), Arrays.copyOf(bytes, bytes.length - 10));
        var raw = Files.write(directory.resolve("db"), Arrays.copyOf(bytes, bytes.length - 32));

        assertThat(CliRunner.run("snapshot", "status", "" + cut).err()).contains("truncated");
        assertThat(restoreError(cut, "--skip-hash-check")).contains("truncated");
        assertThat(CliRunner.run("snapshot", "status", "" + raw).err()).contains("no checksum");
        assertThat(restoreError(raw, "--keep-revisions")).contains("--skip-hash-check");
        run("snapshot", "status", "" + raw, "--skip-hash-check");
        var data = "--data-dir=" + directory.resolve("restored");
        run("restore", "" + raw, data, "--skip-hash-check");
    }

    @Test
    void leavesNoFileOfADownloadThatEndedEarly() throws Exception {
        var bytes = Files.readAllBytes(saveEmptyStore());
        var target = Files.createDirectory(directory.resolve("target"));

        assertThatIOException()
                .isThrownBy(() ->
                        SnapshotSummary.save(
                                target.resolve("saved"),
                                out -> out.write(bytes, 0, bytes.length - 32),
                                new PrintWriter(new StringWriter())));

        assertThat(target).isEmptyDirectory();
    }

    @Test
    void rejectsOptionsThatAreOutOfRange() throws Exception {
        var file = saveEmptyStore();

        assertThat(restoreError(file, "--start-revision=" + Long.MAX_VALUE))
                .contains("and at most to");
        assertThat(restoreError(file, "--start-revision=1")).contains("the backup is at 1");
        assertThat(restoreError(file, "--lease-grace=2600000h"))
                .contains("--lease-grace must be at most");
    }

    private Path saveEmptyStore() throws Exception {
        return save(new KvStore().content());
    }

    private Path save(StoreContent content) throws Exception {
        var file = directory.resolve("saved");
        var writer = new SnapshotWriter(content, 17, new EntryId(1, 1), Progress.IGNORED);
        try (var out = Files.newOutputStream(file)) {
            writer.writeTo(out);
        }
        return file;
    }

    private String restoreError(Path file, String option) {
        var data = directory.resolve("restored");
        var outcome = CliRunner.run("restore", "" + file, "--data-dir=" + data, option);
        assertThat(outcome.exitCode()).isNotZero();
        assertThat(data).doesNotExist();
        return outcome.err();
    }

    private static String run(String... command) {
        var outcome = CliRunner.run(command);
        assertThat(outcome.exitCode()).as(outcome.err()).isZero();
        return outcome.out();
    }
}
