package io.balsa.release;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import io.balsa.cli.CliRunner;
import io.balsa.client.BalsaClient;
import io.balsa.client.Bytes;
import io.balsa.client.ClientOptions;
import io.balsa.client.KeyRange;
import io.balsa.client.KeyValue;
import io.balsa.raft.RaftMember;
import io.balsa.raft.StateMachine;
import io.balsa.testkit.TestCluster;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/// Data of format version 0 migrates through a snapshot. Commit d2454da18 wrote the fixture: the
/// data directory of one member, its continuous backup, and a snapshot.
class FormatZeroIT {
    private static final Path FIXTURE = Path.of("src/test/resources/io/balsa/release/format-0.zip");

    /// Longer than bcrypt can take.
    private static final String OF_ANN = "ä".repeat(50) + "!";

    @RegisterExtension final TestCluster cluster = new TestCluster();
    @TempDir private Path old;
    @TempDir private Path scratch;

    @BeforeEach
    void unpack() throws IOException {
        Fixture.unpack(FIXTURE, old);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "data verify OLD/data",
                "data log OLD/data",
                "data salvage OLD/data NEW/saved.db",
                "restore OLD/data --partial --data-dir NEW/data",
                "restore OLD/backup --partial --data-dir NEW/data",
                "backup verify --from OLD/backup"
            })
    void aCommandNamesTheFormatAndTheUpgradeAndChangesNothing(String command) throws IOException {
        var before = checksums();

        var outcome =
                CliRunner.run(
                        Stream.of(command.split(" "))
                                .map(word ->
                                        word.startsWith("OLD/")
                                                ? "" + old.resolve(word.substring(4))
                                                : word)
                                .map(word ->
                                        word.startsWith("NEW/")
                                                ? "" + scratch.resolve(word.substring(4))
                                                : word)
                                .toArray(String[]::new));

        assertThat(outcome.exitCode()).isNotZero();
        assertThat(outcome.out() + outcome.err())
                .contains("format version 0", "balsa snapshot save", "balsa restore")
                .doesNotContain("damaged");
        assertThat(checksums()).isEqualTo(before);
    }

    @Test
    void aMemberNamesTheFormatAndTheUpgradeAndChangesNothing() throws IOException {
        var before = checksums();

        assertThatThrownBy(() -> cluster.start(TestCluster.settings(old.resolve("data"))))
                .hasMessageContainingAll("format version 0", "balsa snapshot save", "balsa restore")
                .hasMessageNotContaining("damaged");
        assertThat(checksums()).isEqualTo(before);
    }

    @Test
    void theLibraryNamesTheFormatAndChangesNothing() throws IOException {
        var before = checksums();
        StateMachine<Integer> machine = (_, _) -> 0;
        var builder = RaftMember.of(machine).id(1).dataDirectory(old.resolve("data"));

        assertThatThrownBy(builder.initialMembers("1=" + TestCluster.unusedEndpoint())::start)
                .hasMessageContaining("format version 0");
        assertThat(checksums()).isEqualTo(before);
    }

    @Test
    void aRestoreKeepsKeysLeasesUsersAndPasswordsAndSoDoesTheNextSnapshot() throws Exception {
        var endpoint = restore(old.resolve("snapshot.db"), "first");
        assertHasEverything(endpoint);

        var again = scratch.resolve("again.db");
        var saved =
                CliRunner.run(
                        "snapshot", "save", "" + again, "-e", endpoint, "--user", "root:secret");

        assertThat(saved.exitCode()).as(saved.err()).isZero();
        assertHasEverything(restore(again, "second"));
    }

    /// Returns the endpoint of the restored member.
    private String restore(Path snapshot, String name) throws Exception {
        var settings = new HashMap<>(TestCluster.settings(scratch.resolve(name)));
        settings.put("node.listen_addr", TestCluster.unusedEndpoint());
        var command = new ArrayList<>(List.of("restore", "" + snapshot));
        settings.forEach((key, value) -> command.add("--set=%s=%s".formatted(key, value)));
        var outcome = CliRunner.run(command.toArray(String[]::new));
        assertThat(outcome.exitCode()).as(outcome.err()).isZero();
        return TestCluster.endpoint(cluster.start(settings));
    }

    private void assertHasEverything(String endpoint) {
        var root = connect(endpoint, "root", "secret");
        assertThat(root.keys().range(KeyRange.ALL).keyValues())
                .extracting(
                        KeyValue::key,
                        KeyValue::value,
                        KeyValue::createRevision,
                        KeyValue::modRevision,
                        KeyValue::version,
                        KeyValue::lease)
                .containsExactly(
                        tuple(
                                Bytes.copyOf(new byte[] {0, -1}),
                                Bytes.copyOf(new byte[9_000]),
                                7L,
                                7L,
                                1L,
                                0L),
                        tuple(Bytes.of("app/color"), Bytes.of("grün"), 2L, 3L, 2L, 0L),
                        tuple(Bytes.of("app/leased"), Bytes.EMPTY, 6L, 6L, 1L, 7L));
        assertThat(root.leases().status(7, false).orElseThrow().ttl())
                .isEqualTo(Duration.ofDays(365));
        assertThat(root.users().isEnabled()).isTrue();
        assertThat(root.users().list()).containsExactly("ann", "root", "web");
        assertThat(root.users().rolesOf("web")).containsExactly("reader");

        var ann = connect(endpoint, "ann", OF_ANN).keys();
        assertThat(ann.range(KeyRange.of("app/color")).keyValues()).hasSize(1);
        assertThatThrownBy(() -> ann.put("app/color", "red"))
                .hasMessageContaining("permission denied");
        var wrong = connect(endpoint, "ann", OF_ANN.replace('!', '?')).keys();
        assertThatThrownBy(() -> wrong.range(KeyRange.of("app/color")))
                .hasMessageContaining("authentication failed");
    }

    private BalsaClient connect(String endpoint, String user, String password) {
        var options = ClientOptions.of(endpoint).withTimeout(TestCluster.TIMEOUT);
        return cluster.keep(
                BalsaClient.of(options.withLogin(new ClientOptions.Login(user, password))));
    }

    /// Of every file but the lock.
    private Map<Path, Integer> checksums() throws IOException {
        var checksums = new TreeMap<Path, Integer>();
        try (var files = Files.walk(old)) {
            for (var file : files.filter(Files::isRegularFile).toList()) {
                checksums.put(file, Arrays.hashCode(Files.readAllBytes(file)));
            }
        }
        checksums.remove(old.resolve("data/LOCK"));
        return checksums;
    }
}
