package io.balsa.cli.completion;

import static org.assertj.core.api.Assertions.assertThat;

import static java.lang.ProcessBuilder.Redirect.DISCARD;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.balsa.cli.CliProcess;
import io.balsa.cli.CliRunner;
import io.balsa.client.BalsaClient;
import io.balsa.client.Operation;
import io.balsa.client.Transaction;
import io.balsa.testkit.TestCluster;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

class CompletionCommandIT {
    @RegisterExtension final TestCluster cluster = new TestCluster();

    @TempDir private Path directory;

    @Test
    void completesCommandsOptionsAndValues() throws Exception {
        assertThat(completed("balsa", "clu")).isEqualTo("cluster");
        assertThat(completed("balsa", "cluster", "tr")).isEqualTo("transfer");
        assertThat(completed("balsa", "get", "--consis")).isEqualTo("--consistency");
        assertThat(completed("balsa", "get", "--consistency", "fo")).isEqualTo("follower");
    }

    @Test
    void completesKeysLikeFiles() throws Exception {
        var endpoint = TestCluster.endpoint(cluster.alone());
        try (var client = BalsaClient.of(endpoint)) {
            var many = IntStream.range(0, 120).mapToObj(i -> Operation.put("app/many/" + i, ""));
            client.keys().commit(Transaction.of(many.toArray(Operation[]::new)));
            Stream.of("app/a b", "app/line\nbreak", "app/z:1", "other")
                    .forEach(key -> client.keys().put(key, ""));
        }
        var get = "balsa -e %s --timeout 1m get ".formatted(endpoint);

        assertThat(candidates(get, "")).containsExactly("app/", "other");
        assertThat(candidates(get + "app/", "app/"))
                .containsExactly("app/a b", "app/many/", "app/z:1");
        assertThat(candidates(get + "app/a\\ ", "app/a\\ ")).containsExactly("app/a b");
        assertThat(candidates(get + "app/z:", "")).containsExactly("1");
        assertThat(candidates("balsa -e %s put other ".formatted(endpoint), "")).isEmpty();
        assertThat(completed("balsa", "del", "--timeout=1m", "-e", endpoint, "app/a"))
                .isEqualTo("app/a\\ b");
    }

    @Test
    void completesTheNamesOfSettings() {
        assertThat(candidates("balsa serve --set logging.fo", "logging.fo"))
                .containsExactly("logging.format=");
    }

    private static List<String> candidates(String line, String replaced) {
        var outcome =
                CliRunner.run("completion", "bash", "--line=" + line, "--replaced=" + replaced);
        assertThat(outcome.err()).isEmpty();
        return outcome.out().lines().toList();
    }

    @Test
    void preparesZsh() {
        var outcome = CliRunner.run("completion", "zsh");

        assertThat(outcome.exitCode()).isZero();
        assertThat(outcome.out()).startsWith("autoload -U +X compinit").contains("bashcompinit");
    }

    /// The completion of the last word by bash itself. Bash warns that no key was pressed.
    private String completed(String... words) throws Exception {
        var script =
                Files.writeString(
                        directory.resolve("script"), CliRunner.run("completion", "bash").out());
        var line =
                """
                source "$1"; COMP_LINE=$2; COMP_POINT=${#2}; COMP_WORDS=($2)
                COMP_CWORD=$((${#COMP_WORDS[@]} - 1)); shift 2; program=("$@")
                balsa() { "${program[@]}" "$@"; }
                _complete_balsa_fully; echo "${COMPREPLY[@]}"
                """;
        var command =
                new ArrayList<>(
                        List.of("bash", "-c", line, "bash", "" + script, String.join(" ", words)));
        command.addAll(CliProcess.command());
        var bash = new ProcessBuilder(command).redirectError(DISCARD).start();
        return new String(bash.getInputStream().readAllBytes(), UTF_8).strip();
    }
}
