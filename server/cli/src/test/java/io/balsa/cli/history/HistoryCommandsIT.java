package io.balsa.cli.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.cli.CliRunner;
import io.balsa.cli.CliRunner.Outcome;
import io.balsa.cli.history.RevertCommand.RevertPlan;
import io.balsa.cli.member.CommandLineClient;
import io.balsa.cli.member.ConnectionOptions;
import io.balsa.client.BalsaClient;
import io.balsa.client.Bytes;
import io.balsa.client.Endpoint;
import io.balsa.client.KeyRange;
import io.balsa.client.Operation;
import io.balsa.client.Transaction;
import io.balsa.server.Server;
import io.balsa.server.main.config.ConfigReader;
import io.balsa.testkit.TestCluster;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

class HistoryCommandsIT {
    @RegisterExtension final TestCluster cluster = new TestCluster();

    @TempDir private Path directory = Path.of("");

    private String endpoint = "";
    private BalsaClient client;
    private Server server;

    @BeforeEach
    void start() throws Exception {
        server =
                Server.start(
                        ConfigReader.withoutFile(
                                Map.of(
                                        "node.data_dir", directory.resolve("data").toString(),
                                        "node.listen_addr", "127.0.0.1:0",
                                        "http.listen_addr", "127.0.0.1:0",
                                        "internal.log_segment_bytes", "4194304",
                                        "cluster.bootstrap", "true")));
        endpoint = TestCluster.endpoint(cluster.keep(server));
        client = cluster.keep(BalsaClient.of(endpoint));
    }

    @Test
    void showsTheChangesOfAKeyOrAPrefixWithTheirDeletions() {
        does("put a/1 one", "put a/2 two", "put b other", "del a/1", "put a/1 three");

        assertThat(history("a/1"))
                .containsExactly("6 put a/1 three", "5 delete a/1", "2 put a/1 one");
        assertThat(history("--prefix a/"))
                .containsExactly(
                        "6 put a/1 three", "5 delete a/1", "3 put a/2 two", "2 put a/1 one");
        assertThat(history("--prefix a/ --limit 2"))
                .containsExactly("6 put a/1 three", "5 delete a/1");
        assertThat(run("history a/1 --limit 2").err()).contains("and earlier ones");
        does("compact 4");
        assertThat(history("--prefix a/")).containsExactly("6 put a/1 three", "5 delete a/1");
        assertThat(run("history --prefix c").exitCode()).isOne();
    }

    @Test
    void showsADeletionThatAPutOfTheSameRevisionFollows() {
        does("put a one");
        var all = Operation.delete(KeyRange.from(Bytes.of("a")));
        var _ = client.keys().commit(Transaction.when().then(all, Operation.put("a", "two")));

        assertThat(history("a")).containsExactly("3 put a two", "3 delete a", "2 put a one");
    }

    @Test
    void findsOldChangesOfAQuietPrefix() {
        does("put quiet/1 x");
        IntStream.range(0, 40).forEach(i -> client.keys().put("busy", "" + i));

        assertThat(history("--prefix quiet/ --limit 1")).containsExactly("2 put quiet/1 x");
    }

    private List<String> history(String arguments) {
        var lines = does("history " + arguments).lines();
        return lines.map(line -> line.replaceFirst("\t[^\t]*Z\t", " ").replace('\t', ' ')).toList();
    }

    @Test
    void revertsADeletedPrefixOnlyWhenConfirmed() {
        for (var first = 0; first < 300; first += 100) {
            var puts =
                    IntStream.range(first, first + 100)
                            .mapToObj(i -> Operation.put("a/" + i, "" + i));
            client.keys().commit(Transaction.of(puts.toArray(Operation[]::new)));
        }
        var before = does("get --prefix a/");
        does("del --prefix a/", "put a/7 changed", "put a/new x", "put b kept");

        assertThat(does("revert a/ --to 4 --dry-run"))
                .contains("299 to create, 1 to update, 1 to delete");
        assertThat(run("revert a/ --to 4").err()).contains("Add --yes");
        assertThat(does("get a/7")).isEqualTo("changed\n");
        assertThat(does("revert a/ --to 4 --yes"))
                .contains("keys reverted: 301. To undo it, revert to 8");

        assertThat(does("get --prefix a/")).isEqualTo(before);
        assertThat(does("get b")).isEqualTo("kept\n");
        assertThat(does("revert a/ --to 4")).startsWith("nothing to revert");
    }

    @Test
    void revertsToATimeAlsoAfterARestart() throws Exception {
        does("put a good");
        var member = Endpoint.parse(endpoint);
        TestCluster.await(() -> {
            var asked = Instant.now(); // A provisional mark ends later.
            return client.admin().revisionTimes(member).stream()
                    .anyMatch(mark -> mark.revision() == 2 && mark.until().isBefore(asked));
        });
        var then = Instant.now();
        does("put a bad");
        server.close();
        start();

        does("revert a --yes --to " + then);

        assertThat(does("get a")).isEqualTo("good\n");
        assertThat(run("revert a --to 1d").err()).contains("has no record");
    }

    @Test
    void revertsFromTheBackupWhatIsCompacted() throws Exception {
        var backup = directory.resolve("backup").toString();
        endpoint =
                TestCluster.endpoint(
                        cluster.alone(Map.of("backup.url", backup, "backup.interval_secs", "1")));
        does("put a/1 one", "put a/2 two", "put b other");
        TestCluster.await(() ->
                CliRunner.run("backup", "verify", "--from", backup, "--revision", "4").exitCode()
                        == 0);
        does("del --prefix a/", "put b kept", "compact 6");
        assertThat(run("revert a/ --to 4 --yes").err()).contains("is compacted", "--backup");

        does("revert a/ --to 4 --yes --backup " + backup);

        assertThat(does("get --prefix")).isEqualTo("a/1\tone\na/2\ttwo\nb\tkept\n");
    }

    @Test
    void revertsFromTheBackupOfAnotherClusterOnlyIfItsTimelineIsNamed() throws Exception {
        var backup = Files.createDirectory(directory.resolve("backup"));
        endpoint =
                TestCluster.endpoint(
                        cluster.alone(
                                Map.of(
                                        "cluster.name",
                                        "other",
                                        "backup.url",
                                        "" + backup,
                                        "backup.interval_secs",
                                        "1")));
        does("put a old");
        TestCluster.await(() ->
                CliRunner.run("backup", "verify", "--from", "" + backup, "--revision", "2")
                                .exitCode()
                        == 0);
        var timeline = backup.toFile().list()[0];
        Files.createDirectories(backup.resolve("%016x-%016x/changes".formatted(1, 1)));
        var revert = "revert a --to 2 --yes --backup ";
        assertThat(does("put a new", "compact 3", revert + backup, "get a")).isEqualTo("old\n");

        endpoint = TestCluster.endpoint(server);
        does("put a 1", "put a 2", "compact 3");
        assertThat(run(revert + backup).err()).contains("no backup of this cluster", timeline);
        assertThat(does(revert + backup.resolve(timeline), "get a")).isEqualTo("old\n");
    }

    @Test
    void leavesKeysThatChangeAfterThePlan() {
        does("put a/1 old", "put a/2 old", "put a/3 old", "del a/1", "put a/2 new", "put a/3 new");
        var settings = new ConnectionOptions().settings(Map.of("BALSA_ENDPOINTS", endpoint));
        try (var command = CommandLineClient.open(settings, TestCluster.TIMEOUT)) {
            var keys = KeyRange.startingWith("a/");
            var plan =
                    RevertPlan.of(
                            new PagedRange(command, keys, 4),
                            new PagedRange(command, keys, 0),
                            _ -> false);
            does("put a/1 meanwhile", "put a/2 meanwhile");

            assertThat(plan.execute(command).conflicts())
                    .containsExactly(Bytes.of("a/1"), Bytes.of("a/2"));
        }
        assertThat(does("get --prefix a/")).isEqualTo("a/1\tmeanwhile\na/2\tmeanwhile\na/3\told\n");
    }

    @Test
    void aLeaseThatExpiresAfterThePlanHoldsUpNoOtherKey() {
        var expired = new BatchWriter.Write(Bytes.of("a"), Bytes.of("x"), 7, 0);
        var other = new BatchWriter.Write(Bytes.of("b"), Bytes.of("x"), 0, 0);
        var settings = new ConnectionOptions().settings(Map.of("BALSA_ENDPOINTS", endpoint));
        try (var command = CommandLineClient.open(settings, TestCluster.TIMEOUT)) {
            assertThat(new RevertPlan(List.of(expired, other), List.of()).execute(command))
                    .isEqualTo(new RevertPlan.Outcome(1, List.of(expired.key())));
        }
    }

    @Test
    void rejectsATimeInTheFuture() {
        var outcome = run("revert a --to " + Instant.now().plusSeconds(1_000));

        assertThat(outcome.err()).contains("is in the future");
    }

    @Test
    void revivesNoKeyOfAnEndedLeaseAndDeletesNoneOfANewOne() {
        var live = does("lease grant 1h").split(" ", -1)[1];
        var ended = does("lease grant 1h").split(" ", -1)[1];
        does("put a/live x --lease " + live, "put a/ended x --lease " + ended);
        does("lease revoke " + ended, "del a/live", "put a/new x --lease " + live);

        assertThat(does("revert a/ --to 3 --yes"))
                .contains("1 to create, 0 to update, 0 to delete, 2 to skip");

        assertThat(does("get --prefix --keys-only")).isEqualTo("a/live\na/new\n");
        assertThat(does("export a/")).isEmpty();
        assertThat(does("export a/ --leased")).hasLineCount(2);
    }

    @Test
    void movesAPrefixWithBinaryDataAndKeepsOtherValues() throws Exception {
        var binary = Bytes.copyOf(new byte[] {-1, 0, '\n'});
        client.keys().put(Bytes.of("a/").concat(binary), binary);
        does("put a/text 9007199254740993é", "put a/taken one", "put b/taken other");
        var file = Files.writeString(directory.resolve("keys"), does("export a/"));

        var first = run("import %s --rename a/ b/".formatted(file));

        assertThat(first.exitCode()).isOne();
        assertThat(first.out())
                .isEqualTo("has another value: b/taken\nkeys written: 2, unchanged: 0\n");
        assertThat(client.keys().get(Bytes.of("b/").concat(binary)).orElseThrow().value())
                .isEqualTo(binary);
        assertThat(does("get b/text")).isEqualTo("9007199254740993é\n");
        does("import %s --rename a/ b/ --overwrite".formatted(file));
        assertThat(does("import %s --rename a/ b/".formatted(file)))
                .contains("written: 0, unchanged: 3");
    }

    @Test
    void importSkipsAByteOrderMarkAndNamesAnOversizedKey() throws Exception {
        var line = "{\"key\":\"%s\",\"value\":\"%s\"}\n";
        var lines = line.formatted("a", "1") + line.formatted("huge", "x".repeat(3 << 20));
        var file = Files.writeString(directory.resolve("keys"), "\uFEFF" + lines);

        assertThat(run("import " + file).err()).contains("Rejected key: huge", "before: 1.");
    }

    @Test
    void importsAKeyTwiceAndNamesAnInvalidLine() throws Exception {
        var twice = "{\"key\":\"a\",\"value\":\"1\"}\n{\"key\":\"a\",\"value\":\"2\"}\n";
        var file = Files.writeString(directory.resolve("keys"), twice);
        does("import --overwrite " + file);
        assertThat(does("get a")).isEqualTo("2\n");

        Files.writeString(file, twice + "{\"key\":\"b\",\"value\":3}\n");
        assertThat(run("import " + file).err())
                .contains("line 3: expected one of the strings value");
    }

    /// Returns the output of the last command.
    private String does(String... commands) {
        var out = "";
        for (var command : commands) {
            var outcome = run(command);
            assertThat(outcome.exitCode()).as(command + ": " + outcome.err()).isZero();
            out = outcome.out();
        }
        return out;
    }

    private Outcome run(String command) {
        return CliRunner.run((command + " --timeout 1m -e " + endpoint).split(" "));
    }
}
