package io.balsa.release;

import static org.assertj.core.api.Assertions.assertThat;

import static java.util.Objects.requireNonNull;

import com.exceptionfactory.jagged.x25519.X25519KeyPairGenerator;

import io.balsa.base.disk.FileDisk;
import io.balsa.cli.CliRunner;
import io.balsa.cli.Main;
import io.balsa.client.BalsaClient;
import io.balsa.client.Bytes;
import io.balsa.client.ClientOptions;
import io.balsa.client.Condition;
import io.balsa.client.Endpoint;
import io.balsa.client.KeyRange;
import io.balsa.client.Operation;
import io.balsa.client.RangeQuery;
import io.balsa.client.Transaction;
import io.balsa.client.users.Permission;
import io.balsa.testkit.TestCluster;

import org.assertj.core.api.ThrowingConsumer;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.stream.Stream;

/// This build finds the same content in the data directories, backups and snapshots of every
/// release. Each fixture has what its release read from the store, in [#LATEST] and [#HISTORY].
class ServerDataIT {
    private static final String LATEST = "latest.txt";
    private static final String HISTORY = "history.txt";
    private static final String PASSWORD = "secret";
    private static final long COMPACTED = 20;

    @RegisterExtension final TestCluster cluster = new TestCluster();
    @TempDir private Path directory;

    static List<Release> releases() throws IOException {
        return Release.all();
    }

    static Stream<Fixture> directories() throws IOException {
        return releases().stream()
                .flatMap(release ->
                        Stream.of("stopped", "killed", "rocksdb")
                                .map(name -> new Fixture(release, name)));
    }

    @ParameterizedTest
    @MethodSource("directories")
    void opensADataDirectory(Fixture fixture) throws Exception {
        fixture.unpack(directory);
        assertThat(run("data", "verify", "" + directory.resolve("data"))).isNotEmpty();

        var client =
                cluster.keep(
                        connect(
                                TestCluster.endpoint(
                                        cluster.start(settings(directory, fixture.name())))));

        assertThat(history(client)).isEqualTo(Files.readAllLines(directory.resolve(HISTORY)));
        assertHasLatestAndAcceptsWrites(client);
    }

    @ParameterizedTest
    @MethodSource("releases")
    void restoresAnEncryptedBackup(Release release) throws Exception {
        new Fixture(release, "backup").unpack(directory);

        restore("" + directory.resolve("backup"), "--key-file", "" + directory.resolve("key"));
    }

    @ParameterizedTest
    @MethodSource("releases")
    void restoresASnapshot(Release release) throws Exception {
        new Fixture(release, "snapshot").unpack(directory);

        restore("" + directory.resolve("snapshot.db"));
    }

    private void restore(String... source) throws Exception {
        var settings = settings(directory, "restored");
        settings.put("node.listen_addr", TestCluster.unusedEndpoint());
        var command = new ArrayList<>(List.of("restore"));
        command.addAll(List.of(source));
        settings.forEach((key, value) -> command.add("--set=%s=%s".formatted(key, value)));
        run(command.toArray(String[]::new));

        assertHasLatestAndAcceptsWrites(
                cluster.keep(connect(TestCluster.endpoint(cluster.start(settings)))));
    }

    private void assertHasLatestAndAcceptsWrites(BalsaClient client) throws IOException {
        assertThat(latest(client))
                .hasSizeGreaterThan(20)
                .isEqualTo(Files.readAllLines(directory.resolve(LATEST)));
        client.keys().put("new", "value");
    }

    private static Map<String, String> settings(Path home, String name) {
        var settings = new HashMap<>(TestCluster.settings(home.resolve("data")));
        settings.put("storage.log", name.equals("rocksdb") ? "rocksdb" : "segmented");
        settings.put("internal.log_segment_bytes", "1048576");
        settings.put("internal.file_bytes", "4096");
        return settings;
    }

    private static BalsaClient connect(String endpoint) {
        return BalsaClient.of(
                options(endpoint).withLogin(new ClientOptions.Login("root", PASSWORD)));
    }

    private static ClientOptions options(String endpoint) {
        return ClientOptions.of(endpoint).withTimeout(TestCluster.TIMEOUT);
    }

    private static String run(String... arguments) {
        var outcome = CliRunner.run(arguments);
        assertThat(outcome.exitCode()).as(outcome.err()).isZero();
        return outcome.out();
    }

    // ---- The content ----

    private static List<String> latest(BalsaClient client) {
        var lines = keyValues(client, 0);
        for (var lease : new TreeSet<>(client.leases().list())) {
            lines.add(
                    "lease %x %s"
                            .formatted(
                                    lease,
                                    client.leases().status(lease, false).orElseThrow().ttl()));
        }
        var users = client.users();
        users.list().forEach(user -> lines.add("user %s %s".formatted(user, users.rolesOf(user))));
        for (var role : users.roles()) {
            for (var permission : users.permissionsOf(role)) {
                lines.add(
                        "role %s %s %s"
                                .formatted(
                                        role, permission.type(), hex(permission.keys().first())));
            }
        }
        return lines;
    }

    private static List<String> history(BalsaClient client) {
        var lines = new ArrayList<String>();
        var last = client.keys().range(KeyRange.of("none")).origin().revision();
        for (var revision = COMPACTED; revision <= last; revision++) {
            lines.add("revision " + revision);
            lines.addAll(keyValues(client, revision));
        }
        return lines;
    }

    private static List<String> keyValues(BalsaClient client, long revision) {
        var lines = new ArrayList<String>();
        for (var each : client.keys().range(RangeQuery.of(KeyRange.ALL).at(revision)).keyValues()) {
            lines.add(
                    "key %s: %s bytes with hash %x, created %s, modified %s, version %s, lease %x"
                            .formatted(
                                    hex(each.key()),
                                    each.value().size(),
                                    Arrays.hashCode(each.value().toArray()),
                                    each.createRevision(),
                                    each.modRevision(),
                                    each.version(),
                                    each.lease()));
        }
        return lines;
    }

    private static String hex(Bytes bytes) {
        return HexFormat.of().formatHex(bytes.toArray());
    }

    // ---- Recording ----

    @BeforeAll
    static void record(@TempDir Path scratch) throws Exception {
        var release = Release.toRecord();
        if (release.isPresent()) {
            for (var name : List.of("stopped", "killed", "rocksdb", "backup", "snapshot")) {
                var home = Files.createDirectory(scratch.resolve(name));
                record(home, name);
                new Fixture(release.get(), name).pack(home);
            }
        }
    }

    /// Leaves cleaned and finished revision files, a snapshot with a delta, and the common commands
    /// both before it and in the log after it. The backup begins with a checkpoint that has values.
    private static void record(Path home, String name) throws Exception {
        var endpoint = TestCluster.unusedEndpoint();
        var settings = settings(home, name);
        settings.put("http.listen_addr", endpoint);
        serve(
                settings,
                false,
                client -> {
                    addRoot(endpoint);
                    for (var i = 0; i < COMPACTED; i++) {
                        client.keys().put("key-" + i % 15, i + "x".repeat(500));
                    }
                    client.keys().compact(COMPACTED);
                    writeEveryKind(client, "base");
                    client.admin().snapshot(Endpoint.parse(endpoint));
                });
        if (name.equals("backup")) {
            var key = new X25519KeyPairGenerator().generateKeyPair().getPrivate().getEncoded();
            settings.put("backup.key_file", "" + Files.write(home.resolve("key"), key));
            settings.put("backup.url", "" + home.resolve("backup"));
        }
        serve(
                settings,
                name.equals("killed"),
                client -> {
                    writeEveryKind(client, "delta");
                    client.admin().snapshot(Endpoint.parse(endpoint));
                    writeEveryKind(client, "log");
                    Files.write(home.resolve(LATEST), latest(client));
                    Files.write(home.resolve(HISTORY), history(client));
                    if (name.equals("snapshot")) {
                        run(
                                "snapshot",
                                "save",
                                "" + home.resolve("snapshot.db"),
                                "-e",
                                endpoint,
                                "--user",
                                "root:" + PASSWORD);
                    }
                });
        if (List.of("backup", "snapshot").contains(name)) {
            FileDisk.deleteDirectory(home.resolve("data"));
        }
    }

    private static void serve(
            Map<String, String> settings, boolean isKilled, ThrowingConsumer<BalsaClient> use)
            throws Exception {
        var command = Tool.java(Main.class);
        command.add("serve");
        settings.forEach((key, value) -> command.add("--set=%s=%s".formatted(key, value)));
        var member = new ProcessBuilder(command).redirectError(Redirect.INHERIT).start();
        try (var client = connect(requireNonNull(settings.get("http.listen_addr")))) {
            use.accept(client);
        } finally {
            if (isKilled) {
                member.destroyForcibly();
            } else {
                member.toHandle().destroy();
            }
            member.waitFor();
        }
    }

    private static void addRoot(String endpoint) {
        try (var anonymous = BalsaClient.of(options(endpoint))) {
            var users = anonymous.users();
            users.add(new ClientOptions.Login("root", PASSWORD));
            users.addRole("root");
            users.grantRole("root", "root");
            users.enable();
        }
    }

    private static void writeEveryKind(BalsaClient client, String name) {
        var keys = client.keys();
        var lease = client.leases().grant(Duration.ofDays(365)).id();
        var revoked = client.leases().grant(Duration.ofDays(1)).id();
        keys.put(name + "/leased", "ä", lease);
        keys.putKeepingLease(Bytes.of(name + "/leased"), Bytes.EMPTY);
        keys.put(name + "/revoked", "", revoked);
        client.leases().revoke(revoked);
        keys.put(
                Bytes.of(name).concat(Bytes.copyOf(new byte[] {0, -1})),
                Bytes.copyOf(new byte[9_000]));
        keys.commit(
                Transaction.when(Condition.absent(name + "/a"))
                        .then(
                                Operation.put(name + "/a", "1"),
                                Operation.put(name + "/b", "2"),
                                Operation.put(name + "/c", "3")));
        keys.commit(
                Transaction.when(Condition.value(name + "/a", "1"))
                        .then(Operation.put(name + "/a", "4")));
        keys.delete(KeyRange.of(name + "/b"));
        var users = client.users();
        users.addWithoutPassword(name);
        users.addRole(name);
        users.grant(name, Permission.Type.READWRITE, KeyRange.startingWith(Bytes.of(name)));
        users.grantRole(name, name);
    }
}
