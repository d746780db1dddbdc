package io.balsa.cli.lease;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.cli.CliRunner;
import io.balsa.cli.CliRunner.Outcome;
import io.balsa.cli.terminal.ExitCode;
import io.balsa.testkit.TestCluster;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import java.io.StringWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

class LeaseCommandIT {
    @RegisterExtension final TestCluster cluster = new TestCluster();

    private String endpoints = "";

    @Test
    void grantsShowsAndRevokesLeasesWithEtcdctlsOutput() throws Exception {
        endpoints = TestCluster.endpoint(cluster.alone());
        var granted = run("lease", "grant", "600");
        assertThat(granted.out()).matches("lease [0-9a-f]{16} granted with TTL\\(600s\\)\n");
        var id = granted.out().split(" ", 3)[1];
        assertThat(run("put", "a", "1", "--lease", id).exitCode()).isEqualTo(ExitCode.OK);

        assertThat(run("lease", "list").out()).isEqualTo(id + "\n");
        assertThat(run("lease", "timetolive", id, "--keys").out())
                .startsWith("lease %s granted with TTL(600s), remaining(".formatted(id))
                .endsWith("s), attached keys([a])\n");
        assertThat(run("lease", "keep-alive", id, "--once").out())
                .isEqualTo("lease %s keepalived with TTL(600s)\n".formatted(id));
        assertThat(run("lease", "revoke", id).out()).isEqualTo("lease %s revoked\n".formatted(id));

        assertThat(run("get", "a").exitCode()).isEqualTo(ExitCode.FAILED);
        assertThat(run("lease", "list").out()).isEmpty();
        for (var command : List.of("timetolive", "revoke", "keep-alive")) {
            var failed = run("lease", command, id);
            assertThat(failed.exitCode()).as(command).isEqualTo(ExitCode.FAILED);
            assertThat(failed.err()).as(command).contains("lease");
        }
    }

    @Test
    void keysShowTheirLeaseInJson() throws Exception {
        endpoints = TestCluster.endpoint(cluster.alone());
        var id = run("lease", "grant", "10m").out().split(" ", 3)[1];
        var shown = "\"lease\" : \"%s\"".formatted(id);

        run("put", "a", "1", "--if-absent", "--lease", id);
        run("put", "a", "2", "--keep-lease");
        assertThat(run("get", "a", "-o", "json").out()).contains(shown);
        assertThat(run("watch", "a", "--revision", "2", "--changes", "2", "-o", "json").out())
                .contains(shown.replace(" ", ""));
        run("put", "a", "3");
        assertThat(run("get", "a", "-o", "json").out()).doesNotContain("lease");
    }

    @Test
    void printsJson() throws Exception {
        endpoints = TestCluster.endpoint(cluster.alone());
        var granted = run("lease", "grant", "600500ms", "-o", "json").out();
        assertThat(granted).contains("\"ttl_ms\" : 600500");
        var id = granted.split("\"", 5)[3];

        assertThat(run("lease", "list", "-o", "json").out()).contains('"' + id + '"');
        assertThat(run("lease", "keep-alive", id, "--once", "-o", "json").out())
                .isEqualTo(
                        "{\"lease\":\"%s\",\"state\":\"held\",\"ttl_ms\":600500}\n".formatted(id));
        assertThat(run("lease", "timetolive", id, "--keys", "-o", "json").out())
                .contains("\"remaining_ms\"", "\"keys\" : [ ]");
    }

    @Test
    void renewsALeaseUntilItIsLost() throws Exception {
        endpoints = TestCluster.endpoint(cluster.alone());
        var id = run("lease", "grant", "12").out().split(" ", 3)[1];
        var out = new StringWriter();
        var renewing =
                CompletableFuture.supplyAsync(
                        () -> CliRunner.runInto(out, "lease", "keep-alive", id, "-e", endpoints),
                        Thread::startVirtualThread);
        TestCluster.await(() -> out.toString().contains("keepalived"));
        assertThat(renewing).isNotDone();

        run("lease", "revoke", id);
        assertThat(renewing.get(60, TimeUnit.SECONDS)).isEqualTo(ExitCode.FAILED);
    }

    @Test
    void aLeaseIsRevokedWhenItsCommandExits() throws Exception {
        endpoints = TestCluster.endpoint(cluster.alone());
        var id = run("lease", "grant", "10m").out().split(" ", 3)[1];
        run("put", "a", "1", "--lease", id);
        var keepAlive = List.of("lease", "keep-alive", id, "--timeout", "60s", "-e", endpoints);
        var command = new ArrayList<>(keepAlive);
        command.addAll(List.of("--", "sh", "-c", "exit 7"));

        assertThat(CliRunner.run(command.toArray(String[]::new)).exitCode()).isEqualTo(7);

        assertThat(run("get", "a").exitCode()).isEqualTo(ExitCode.FAILED);
        assertThat(run("lease", "list").out()).isEmpty();
    }

    @Test
    void rejectsInvalidTtlsAndLeaseIds() {
        endpoints = "127.0.0.1:1";
        assertThat(run("lease", "grant", "0").exitCode()).isEqualTo(ExitCode.USAGE);
        assertThat(run("lease", "grant", "soon").exitCode()).isEqualTo(ExitCode.USAGE);
        assertThat(run("put", "a", "1", "--lease", "0").exitCode()).isEqualTo(ExitCode.USAGE);
        assertThat(run("lease", "revoke", "xyz").err()).contains("'xyz' is not a lease id");
    }

    private Outcome run(String... arguments) {
        var command = new ArrayList<>(List.of(arguments));
        command.addAll(List.of("--timeout", "60s", "-e", endpoints));
        return CliRunner.run(command.toArray(String[]::new));
    }
}
