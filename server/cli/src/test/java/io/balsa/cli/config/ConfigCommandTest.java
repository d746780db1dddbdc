package io.balsa.cli.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.balsa.cli.CliRunner;
import io.balsa.cli.terminal.OutputJson;
import io.balsa.server.main.config.ConfigReader;
import io.balsa.server.main.config.Overrides;
import io.balsa.server.main.config.Values.Effective;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

class ConfigCommandTest {
    private static final Path EXAMPLE = Path.of("../../config.toml.example");

    @TempDir private Path directory;

    @Test
    void printsTheExampleOfTheRepository() throws Exception {
        var outcome = CliRunner.run("config", "example");

        assertThat(outcome.exitCode()).isZero();
        assertThat(EXAMPLE)
                .as("balsa config example > config.toml.example")
                .content()
                .isEqualTo(outcome.out());
    }

    /// Without the #, each line with a value is valid, and changes nothing.
    @Test
    void theExampleShowsTheDefaults() throws Exception {
        var example = Files.readString(EXAMPLE);
        var all = example.replaceAll("(?m)^# (?=[a-z_]+ = .)", "");

        assertThat(ConfigReader.read("all", all, Overrides.none()).effective())
                .extracting(Effective::value)
                .isEqualTo(
                        ConfigReader.read("example", example, Overrides.none()).effective().stream()
                                .map(Effective::value)
                                .toList());
    }

    @Test
    void showsEffectiveValuesAndTheirSources() throws Exception {
        var file = file("[node]\nnode_id = 7\n[raft]\npriority = 50\n");

        var outcome = CliRunner.run("config", "check", file, "--http-port", "8080");

        assertThat(outcome.exitCode()).isZero();
        assertThat(outcome.out())
                .containsPattern("node.node_id +7 +" + file + ":2\n")
                .containsPattern("raft.priority +50 +" + file + ":4\n")
                .containsPattern("http.listen_addr +\"127.0.0.1:8080\" +--http-port\n")
                .containsPattern("node.data_dir +\"./data/node_7\" +default\n")
                .containsPattern("cluster.expected_voters +\\(none\\) +default\n");
    }

    @Test
    void printsTheEffectiveValuesAsAnEquivalentFile() throws Exception {
        var file =
                file(
                        """
                        [raft]
                        lease_reads = true
                        [[cluster.peers]]
                        node_id = 2
                        addr = "127.0.0.1:22380"
                        client_addr = "127.0.0.1:22379"
                        [[cluster.peers]]
                        node_id = 3
                        addr = "[::1]:32380"
                        """);
        var outcome = CliRunner.run("config", "check", file, "--toml");

        var again = ConfigReader.read("again", outcome.out(), Overrides.none());
        var first = ConfigReader.read(Path.of(file), Overrides.none());
        assertThat(again.effective())
                .extracting(Effective::setting, Effective::value)
                .containsExactlyElementsOf(
                        first.effective().stream()
                                .map(setting -> tuple(setting.setting(), setting.value()))
                                .toList());
    }

    /// A default that is written down is a choice: a `node_id`, for example, is not assigned.
    @Test
    void theFileSetsOnlyWhatWasSet() throws Exception {
        var outcome = CliRunner.run("config", "check", "--name=a", "--join=127.0.0.1:1", "--toml");

        assertThat(outcome.out()).contains("# node.node_id = 1 # default");
        assertThat(
                        ConfigReader.read("again", outcome.out(), Overrides.none())
                                .cluster()
                                .discovery())
                .isNotNull();
    }

    @Test
    void printsJson() throws Exception {
        var outcome = CliRunner.run("config", "check", "-o", "json", "--set", "raft.priority=3");

        var all = OutputJson.parse(outcome.out());
        assertThat(all.valueStream().map(each -> each.get("key").asString()))
                .contains("node.node_id", "storage.flush_interval_ms");
        assertThat(all.valueStream().map(Object::toString))
                .contains(
                        "{\"key\":\"raft.priority\",\"value\":\"3\",\"from\":\"--set"
                                + " raft.priority\"}");
    }

    @Test
    void printsAllErrorsAndExitsWithTwo() throws Exception {
        var file = file("[node]\nnode_id = 0\ncolour = \"x\"\n[raft]\npriority = 200\n");

        var outcome = CliRunner.run("config", "check", file);

        assertThat(outcome.exitCode()).isEqualTo(2);
        assertThat(outcome.out()).isEmpty();
        assertThat(outcome.err().lines())
                .containsExactlyInAnyOrderElementsOf(
                        List.of(
                                "balsa: " + file + ":2: node_id must be greater than 0",
                                file + ":3: unknown key node.colour",
                                file + ":5: raft.priority must be at most 100, not 200"));
    }

    @Test
    void rejectsABackupKeyThatAMemberCouldNotUse() throws Exception {
        var key = directory.resolve("backup.key");
        var file = file("[backup]\nurl = '%s'\nkey_file = '%s'\n".formatted(directory, key));

        var missing = CliRunner.run("config", "check", file);
        Files.writeString(key, "junk");
        var malformed = CliRunner.run("config", "check", file);

        assertThat(List.of(missing, malformed))
                .allSatisfy(outcome -> {
                    assertThat(outcome.exitCode()).isEqualTo(2);
                    assertThat(outcome.err()).contains("the key file " + key);
                });
    }

    private String file(String text) throws IOException {
        var file = directory.resolve("balsa.toml");
        Files.writeString(file, text);
        return file.toString();
    }
}
