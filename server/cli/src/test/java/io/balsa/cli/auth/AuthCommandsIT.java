package io.balsa.cli.auth;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.cli.CliRunner;
import io.balsa.cli.CliRunner.Outcome;
import io.balsa.cli.terminal.ExitCode;
import io.balsa.cli.terminal.OutputJson;
import io.balsa.testkit.TestCluster;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import java.util.ArrayList;
import java.util.List;

class AuthCommandsIT {
    @RegisterExtension final TestCluster cluster = new TestCluster();

    private String endpoints = "";

    @Test
    void usersDoWhatTheirRolesPermit() throws Exception {
        endpoints = TestCluster.endpoint(cluster.alone());
        does("user", "add", "root:secret");
        does("user", "grant-role", "root", "root");
        does("user", "add", "ann:word");
        does("role", "add", "some");
        does("role", "grant-permission", "some", "a/", "--prefix");
        does("role", "grant-permission", "some", "b", "--access", "read");
        does("user", "grant-role", "ann", "some");
        does("auth", "enable");

        var anonymous = run("put", "a/1", "x");
        assertThat(anonymous.exitCode()).isEqualTo(ExitCode.FAILED);
        assertThat(anonymous.err()).contains("--user");
        does("put", "a/1", "x", "--user", "ann:word");
        assertThat(run("get", "a/1", "--user", "ann:word").out()).isEqualTo("x\n");
        assertThat(run("--user", "ann:word", "get", "a/1").out()).isEqualTo("x\n");
        var denied = run("put", "b", "x", "--user", "ann:word");
        assertThat(denied.exitCode()).isEqualTo(ExitCode.FAILED);
        assertThat(denied.err()).contains("permission denied");
        assertThat(run("get", "a/1", "--user", "ann:guess").err())
                .contains("authentication failed");

        assertThat(run("user", "list", "--user", "root:secret").out()).isEqualTo("ann\nroot\n");
        assertThat(run("user", "get", "ann", "--user", "ann:word").out()).isEqualTo("some\n");
        assertThat(run("role", "get", "some", "--user", "ann:word").out())
                .isEqualTo("readwrite a/*\nread      b\n");
        assertThat(run("auth", "status").out()).isEqualTo("enabled\n");
        does("auth", "disable", "--user", "root:secret");
        does("put", "b", "x");
    }

    @Test
    void aWriteOnlyUserPutsAndDeletes() throws Exception {
        endpoints = TestCluster.endpoint(cluster.alone());
        does("user", "add", "root:secret");
        does("user", "grant-role", "root", "root");
        does("user", "add", "ann:word");
        does("role", "add", "writers");
        does("role", "grant-permission", "writers", "a", "--access", "write");
        does("user", "grant-role", "ann", "writers");
        does("auth", "enable");

        does("put", "a", "1", "--user", "ann:word");
        does("put", "a", "2", "--keep-lease", "--user", "ann:word");
        does("txn", "--put", "a", "3", "--user", "ann:word");
        does("txn", "--update", "a", "4", "--user", "ann:word");
        assertThat(run("get", "a", "--user", "ann:word").err()).contains("permission denied");
        assertThat(run("elect", "a", "--user", "ann:word").err())
                .contains("permission denied")
                .doesNotContain("internal error");
        does("del", "a", "--user", "ann:word");
    }

    @Test
    void listsUsersAsJsonAndBenchmarksAsAUser() throws Exception {
        endpoints = TestCluster.endpoint(cluster.alone());
        does("user", "add", "root:secret");
        does("user", "grant-role", "root", "root");
        assertThat(OutputJson.parse(run("user", "list", "-o", "json").out()))
                .hasToString("{\"users\":[\"root\"]}");
        does("auth", "enable");

        does("bench put -n 20 --warmup 0s --timeout 1m --user root:secret".split(" "));
    }

    @Test
    void aUserNeedsAName() throws Exception {
        endpoints = "127.0.0.1:1";
        for (var nameless : List.of("", ":secret")) {
            var outcome = run("user", "add", nameless);
            assertThat(outcome.exitCode()).isEqualTo(ExitCode.USAGE);
            assertThat(outcome.err()).contains("needs a name");
        }
    }

    /// An unset variable must not open an account, or grant all keys.
    @Test
    void anEmptyPasswordOrAMissingPrefixIsRejected() throws Exception {
        endpoints = "127.0.0.1:1";
        for (var line :
                List.of(
                        "user add ann:",
                        "user passwd ann:",
                        "role grant-permission some --prefix")) {
            assertThat(run(line.split(" ", -1)).exitCode()).as(line).isEqualTo(ExitCode.USAGE);
        }
    }

    private void does(String... arguments) throws Exception {
        var outcome = run(arguments);
        assertThat(outcome.exitCode()).as(outcome.err()).isEqualTo(ExitCode.OK);
    }

    private Outcome run(String... arguments) throws Exception {
        var all = new ArrayList<>(List.of(arguments));
        all.addAll(List.of("-e", endpoints));
        return CliRunner.run(all.toArray(String[]::new));
    }
}
