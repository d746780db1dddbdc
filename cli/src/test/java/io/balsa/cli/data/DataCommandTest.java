package io.balsa.cli.data;

import static org.assertj.core.api.Assertions.assertThat;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.balsa.cli.CliRunner;
import io.balsa.cli.terminal.ExitCode;
import io.balsa.raft.log.disk.FileDisk;
import io.balsa.server.Server;
import io.balsa.server.config.ConfigReader;
import io.balsa.testkit.TestGroup;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;

class DataCommandTest {
    @RegisterExtension final TestGroup group = new TestGroup();

    @TempDir private Path folder;

    private String data = "";

    @BeforeEach
    void writeSomething() throws Exception {
        data = folder.resolve("data").toString();
        var server = start("segmented");
        var address = TestGroup.endpoint(server);
        TestGroup.await(() -> TestGroup.leads(server));
        assertThat(CliRunner.run("put", "color", "blue", "-e", address).exitCode()).isZero();
        assertThat(CliRunner.run("data", "verify", data).err()).contains("is in use by process");
        server.close();
    }

    private Server start(String log) throws Exception {
        return start(log, "memory");
    }

    private Server start(String log, String engine) throws Exception {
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
                        "storage.engine",
                        engine,
                        "storage.log",
                        log);
        return group.keep(Server.start(ConfigReader.withoutFile(settings)));
    }

    private void flipABit() throws IOException {
        var file = Path.of(data, "log", "0000000001.log").toFile();
        try (var bytes = new RandomAccessFile(file, "rw")) {
            bytes.seek(600);
            var old = bytes.read();
            bytes.seek(600);
            bytes.write(old ^ 1);
        }
    }

    @Test
    void showsWhatIsInSoundData() {
        var verified = CliRunner.run("data", "verify", data);
        assertThat(verified.exitCode()).as(verified.err()).isEqualTo(ExitCode.OK);
        assertThat(verified.out()).contains("0000000001.log").endsWith("The data is sound.\n");

        var log = CliRunner.run("data", "log", data).out();
        assertThat(log).contains("a new leader").contains("\"color\"").contains("\"blue\"");
        assertThat(CliRunner.run("log", "inspect", data).out()).isEqualTo(log);
        assertThat(CliRunner.run("data", "log", data, "--from", "2", "--limit", "1").out().lines())
                .singleElement()
                .asString()
                .startsWith("2\t");
        assertThat(CliRunner.run("data", "repair", data).out()).contains("Nothing was changed");
    }

    @Test
    void namesThePlaceOfDamageAndSetsItAside() throws IOException {
        flipABit();

        var verified = CliRunner.run("data", "verify", data);
        assertThat(verified.exitCode()).isEqualTo(ExitCode.FAILED);
        assertThat(verified.out()).contains("damaged: 0000000001.log, offset 512: ");
        assertThat(verified.err()).contains("it gets the data from them");

        assertThat(CliRunner.run("data", "repair", data).out()).contains("Set aside");
        assertThat(Path.of(data, "log", "0000000001.log.damaged")).exists();
        var repaired = CliRunner.run("data", "verify", data);
        assertThat(repaired.exitCode()).isEqualTo(ExitCode.OK);
        assertThat(repaired.out()).contains("sound, but not complete");
    }

    @Test
    void looksIntoALogInRocksDb() throws Exception {
        start("rocksdb").close();

        assertThat(CliRunner.run("data", "verify", data).out())
                .startsWith("the log is in RocksDB\n")
                .endsWith("The data is sound.\n");
        assertThat(CliRunner.run("data", "log", data).out()).contains("\"color\"");

        Files.writeString(Path.of(data, "log-rocksdb", "database", "CURRENT"), "damaged");
        var verified = CliRunner.run("data", "verify", data);
        assertThat(verified.exitCode()).isEqualTo(ExitCode.FAILED);
        assertThat(verified.err()).contains("damaged: the RocksDB log: CURRENT");
        assertThat(CliRunner.run("data", "repair", data).out()).contains("Set aside");
        assertThat(CliRunner.run("data", "verify", data).exitCode()).isEqualTo(ExitCode.OK);
    }

    /// There was no snapshot yet, so every key is in the log alone.
    @Test
    void savesWhatIsInTheLog() throws IOException {
        var file = folder.resolve("saved.db");
        var saved = CliRunner.run("data", "snapshot", data, file.toString());

        assertThat(saved.exitCode()).as(saved.err()).isEqualTo(ExitCode.OK);
        assertThat(saved.out()).contains("1 key");
        assertThat(Files.readString(file, ISO_8859_1)).contains("color").contains("blue");
        assertThat(Files.getPosixFilePermissions(file)).hasToString("[OWNER_READ, OWNER_WRITE]");
    }

    @Test
    void savesAMemberWithPairsOnDiskAndLeavesNothingElse() throws Exception {
        start("segmented", "rocksdb").close();

        var saved = CliRunner.run("data", "snapshot", data, folder.resolve("saved.db").toString());

        assertThat(saved.out()).as(saved.err()).contains("1 key");
        assertThat(folder.toFile().list()).containsExactlyInAnyOrder("data", "saved.db");
    }

    @Test
    void noticesThatTheLogIsGone() throws IOException {
        FileDisk.deleteFolder(Path.of(data, "log"));

        assertThat(CliRunner.run("data", "verify", data).out())
                .endsWith("the others send what it lacks.\n");
    }

    @Test
    void refusesAFolderOfSomethingElse() throws IOException {
        refuses(folder.toString(), "no data directory");
        refuses(folder.resolve("nowhere").toString(), "there is no such folder");
        refuses(Path.of(data, "FORMAT").toString(), "it is a file");

        Files.writeString(Path.of(data, "FORMAT"), "damaged");
        refuses(data, "FORMAT");
    }

    private static void refuses(String folder, String why) {
        var outcome = CliRunner.run("data", "verify", folder);
        assertThat(outcome.exitCode()).isEqualTo(ExitCode.FAILED);
        assertThat(outcome.err()).contains(why);
    }
}
