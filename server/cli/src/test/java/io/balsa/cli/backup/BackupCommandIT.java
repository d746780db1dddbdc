package io.balsa.cli.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Comparator.naturalOrder;
import static java.util.Objects.requireNonNull;

import com.exceptionfactory.jagged.x25519.X25519KeyPairGenerator;

import io.balsa.cli.CliRunner;
import io.balsa.raft.testkit.network.FreePorts;
import io.balsa.server.Server;
import io.balsa.server.features.BackupLocation;
import io.balsa.server.features.backup.BackupStores;
import io.balsa.server.kernel.time.TimeMarker.RevisionBump;
import io.balsa.server.main.config.ConfigException;
import io.balsa.server.main.config.ConfigReader;
import io.balsa.server.main.startup.StartException;
import io.balsa.testkit.TestCluster;

import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Pattern;

class BackupCommandIT {
    @RegisterExtension final TestCluster cluster = new TestCluster();

    @TempDir private Path directory;

    @BeforeAll
    static void setCredentials() {
        System.setProperty("aws.accessKeyId", "test");
        System.setProperty("aws.secretAccessKey", "test");
    }

    @Test
    void restoresAnEncryptedBackupFromS3AndAnotherMemberJoins() throws Exception {
        var s3 = cluster.keep(new InProcessS3());
        var url = s3.url("some/path");
        var key = newKeyFile("key");
        var writerKey =
                Files.writeString(directory.resolve("writer"), run("backup", "key", key))
                        .toString();
        var server = backUp(Map.of("backup.url", url, "backup.key_file", writerKey));
        assertThat(run("status", "-e", TestCluster.endpoint(server)))
                .contains("The backup restores revision 3, ");
        server.close();
        assertThat(fail("backup", "verify", "--from", url, "--key-file", writerKey))
                .contains("only the key for writing");

        assertThat(s3.objects().values())
                .allSatisfy(content ->
                        assertThat(new String(content, UTF_8))
                                .contains("age-encryption.org/v1\n")
                                .doesNotContain("second"));
        assertThat(run("backup", "list", "--from", url)).contains(" to 3");
        assertThat(run("backup", "verify", "--from", url, "--key-file", key))
                .contains(
                        "revision 3, ",
                        "1 keys",
                        "as the cluster recorded it",
                        "It is authenticated");
        assertThat(fail("backup", "verify", "--from", url)).contains("needs a key file");
        assertThat(fail("backup", "verify", "--from", url, "--key-file", newKeyFile("other")))
                .contains("not written with this key");
        var into = "--data-dir=" + directory.resolve("partial");
        assertThat(fail("restore", url, into, "--partial", "--key-file", newKeyFile("other")))
                .contains("check the key");

        restoreAndJoin(url, key);

        var last =
                s3.objects().keySet().stream()
                        .filter(name -> name.contains("/changes/"))
                        .toList()
                        .getLast();
        s3.objects().put(last, new byte[1]);
        assertThat(fail("backup", "verify", "--from", url, "--key-file", key))
                .contains(
                        last.substring("some/path/".length()),
                        "The latest restorable point before it is");
    }

    @Test
    void deletesNoObjectFromS3WhileItIsLocked() throws Exception {
        var s3 = cluster.keep(new InProcessS3());
        List.of("p/expired", "p/free", "p/held", "p/retained")
                .forEach(key -> s3.objects().put(key, new byte[1]));
        s3.retain("p/expired", Instant.now().minusSeconds(60));
        s3.retain("p/retained", Instant.now().plusSeconds(3_600));
        s3.hold("p/held");

        try (var archive = BackupStores.open(new BackupLocation(s3.url("p"), null))) {
            archive.store().delete(List.of("absent", "expired", "free"));
            for (var locked : List.of("held", "retained")) {
                assertThatThrownBy(() -> archive.store().delete(List.of(locked)))
                        .isInstanceOf(AccessDeniedException.class);
            }
        }

        assertThat(s3.objects()).containsOnlyKeys("p/held", "p/retained");
    }

    private void restoreAndJoin(String url, String key) throws Exception {
        var before = RevisionBump.at(Instant.now()).revision();
        var first = settings("one");
        var command = new ArrayList<>(List.of("restore", url, "--key-file", key));
        first.forEach((name, value) -> command.addAll(List.of("--set", name + "=" + value)));
        assertThat(run(command.toArray(String[]::new))).startsWith("restored revision 3, ");
        start(first);
        var second = settings("two");
        second.put("cluster.join_addrs", first.get("node.listen_addr"));
        var joined = start(second);
        TestCluster.await(() ->
                CliRunner.run("get", "a", "-e", TestCluster.endpoint(joined)).exitCode() == 0);

        assertThat(run("get", "a", "-e", TestCluster.endpoint(joined))).contains("second");
        assertThat(fail("get", "a", "--revision", "" + before, "-e", TestCluster.endpoint(joined)))
                .contains("compacted");
    }

    @Test
    @Tag("nightly")
    void emptyMembersRestoreADirectoryAndOneThatLosesItsDiskJoinsTheOthers() throws Exception {
        var url = directory.resolve("backups").toString();
        backUp(Map.of("backup.url", url));
        var all = List.of(settings("a"), settings("b"), settings("c"));
        var addresses = all.stream().map(each -> each.get("node.listen_addr")).toList();
        for (var settings : all) {
            settings.put("cluster.join_addrs", String.join(",", addresses));
            settings.put("cluster.expected_voters", "3");
            settings.putAll(Map.of("restore.from", url, "restore.to", "2"));
        }

        var starts = all.stream().map(this::startInBackground).toList();
        var members = starts.stream().map(CompletableFuture::join).map(cluster::keep).toList();
        var third = TestCluster.endpoint(members.getLast());
        TestCluster.await(
                () -> members.getLast().state().committed().membership().voters().size() == 3);
        assertThat(run("get", "a", "-e", third)).contains("first");
        run("put", "a", "third", "-e", third);

        members.getFirst().close();
        all.getFirst().put("node.data_dir", directory.resolve("empty").toString());
        var replaced = start(all.getFirst());
        replaced.ready().join();
        assertThat(run("get", "a", "-e", TestCluster.endpoint(replaced))).contains("third");
    }

    @Test
    void aSingleMemberRestoresASnapshotAfterAnInterruptedAttempt() throws Exception {
        var old = TestCluster.endpoint(cluster.alone(Map.of()));
        var file = directory.resolve("snapshot.db").toString();
        run("put", "a", "first", "-e", old);
        run("snapshot", "save", file, "-e", old);
        var settings = settings("one");
        settings.put("restore.from", file);
        assertThatThrownBy(() -> start(settings)).hasMessageContaining("requires --join");
        settings.put("cluster.join_addrs", settings.get("node.listen_addr"));
        settings.put("cluster.expected_voters", "1");
        Files.createDirectories(directory.resolve("one/balsa-unfinished"));
        Files.createDirectories(directory.resolve("one/revisions"));

        var restored = start(settings);
        assertThat(run("get", "a", "-e", TestCluster.endpoint(restored))).contains("first");
        run("put", "a", "second", "-e", TestCluster.endpoint(restored));
        restored.close();

        assertThat(run("get", "a", "-e", TestCluster.endpoint(start(settings)))).contains("second");
    }

    private CompletableFuture<Server> startInBackground(Map<String, String> settings) {
        var started = new CompletableFuture<Server>();
        Thread.startVirtualThread(() -> {
            try {
                started.complete(Server.start(ConfigReader.withoutFile(settings)));
            } catch (ConfigException | StartException | RuntimeException failure) {
                started.completeExceptionally(failure);
            }
        });
        return started;
    }

    @Test
    void offersTheCheckpointOfATimelineThatHasLostItsChanges() throws Exception {
        backUp(Map.of("backup.url", directory.toString())).close();
        var timeline = directory.resolve(directory.toFile().list()[0]);
        Files.move(timeline.resolve("changes"), directory.resolve("lost"));

        assertThat(fail("backup", "verify", "--from", timeline.toString()))
                .contains("the changes after revision 1 are missing", "before it is revision 1,");
        run("backup", "verify", "--from", timeline.toString(), "--revision", "1");
    }

    /// If it counted as damage, a restore would offer an earlier state, and a leader replace it.
    @Test
    void refusesAnObjectOfANewerFormat() throws Exception {
        var url = directory.resolve("backup").toString();
        backUp(Map.of("backup.url", url)).close();
        Path last;
        try (var files = Files.walk(Path.of(url))) {
            last =
                    files.filter(file -> requireNonNull(file.getParent()).endsWith("changes"))
                            .max(naturalOrder())
                            .orElseThrow();
        }
        var bytes = Files.readAllBytes(last);
        bytes["balsa".length()]++;
        var checksum =
                HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(bytes), 0, 8);
        Files.write(Path.of(last.toString().replaceFirst("\\w+$", checksum)), bytes);
        Files.delete(last);

        assertThat(fail("backup", "verify", "--from", url))
                .contains("has format version 2", "use a newer version of Balsa")
                .doesNotContain("restorable point");
    }

    @Test
    void rejectsWhatIsNoBackup() {
        assertThat(fail("backup", "list", "--from", directory.toString()))
                .contains("contains no backup");
        assertThat(fail("backup", "list", "--from", "gs://bucket")).contains("must be s3://");
        assertThat(fail("backup", "list", "--from", "s3://bucket?host=a")).contains("endpoint=URL");
    }

    /// Leaves a checkpoint of revision 1, and changes up to revision 3.
    private Server backUp(Map<String, String> destination) throws Exception {
        var settings = new HashMap<>(destination);
        settings.put("backup.interval_secs", "1");
        var server = cluster.alone(settings);
        var endpoint = TestCluster.endpoint(server);
        awaitBackup(endpoint, 1);
        run("put", "a", "first", "-e", endpoint);
        run("put", "a", "second", "-e", endpoint);
        awaitBackup(endpoint, 3);
        return server;
    }

    private static void awaitBackup(String endpoint, int revision) throws Exception {
        try (var http = HttpClient.newHttpClient()) {
            var request =
                    HttpRequest.newBuilder(URI.create("http://" + endpoint + "/metrics")).build();
            var line = "\nbackup_revision(\\{.*})? %d\n".formatted(revision);
            TestCluster.await(() ->
                    Pattern.compile(line)
                            .matcher(
                                    http.sendAsync(request, HttpResponse.BodyHandlers.ofString())
                                            .join()
                                            .body())
                            .find());
        }
    }

    private String newKeyFile(String name) throws Exception {
        var key = new X25519KeyPairGenerator().generateKeyPair().getPrivate().getEncoded();
        return Files.write(directory.resolve(name), key).toString();
    }

    private Map<String, String> settings(String name) throws Exception {
        var settings = new HashMap<String, String>();
        settings.put("node.name", name);
        settings.put("node.listen_addr", "127.0.0.1:" + FreePorts.choose(1).getFirst());
        settings.put("node.data_dir", directory.resolve(name).toString());
        settings.put("http.listen_addr", "127.0.0.1:0");
        settings.put("internal.log_segment_bytes", "" + (2 << 20));
        return settings;
    }

    private Server start(Map<String, String> settings) throws Exception {
        return cluster.keep(Server.start(ConfigReader.withoutFile(settings)));
    }

    private static String run(String... command) {
        var outcome = CliRunner.run(command);
        assertThat(outcome.exitCode()).as(outcome.err()).isZero();
        return outcome.out();
    }

    private static String fail(String... command) {
        var outcome = CliRunner.run(command);
        assertThat(outcome.exitCode()).as(outcome.out()).isNotZero();
        return outcome.err();
    }
}
