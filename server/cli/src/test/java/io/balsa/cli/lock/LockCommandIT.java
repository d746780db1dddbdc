package io.balsa.cli.lock;

import static org.assertj.core.api.Assertions.assertThat;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.balsa.cli.CliProcess;
import io.balsa.cli.CliRunner;
import io.balsa.cli.CliRunner.Outcome;
import io.balsa.client.BalsaClient;
import io.balsa.client.Bytes;
import io.balsa.testkit.TestCluster;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import java.io.BufferedReader;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;

class LockCommandIT {
    @RegisterExtension final TestCluster cluster = new TestCluster();

    private final List<Process> processes = new ArrayList<>();

    @AfterEach
    void endProcesses() {
        for (var process : processes) {
            process.descendants().forEach(ProcessHandle::destroyForcibly);
            process.destroyForcibly().onExit().join();
        }
    }

    @Test
    void theCommandGetsItsTokenAndItsExitCodeComesBack() throws Exception {
        var members = TestCluster.endpoint(cluster.alone());

        assertThat(run(members, "lock", "a", "--", "sh", "-c", "exit $BALSA_FENCING_TOKEN"))
                .isEqualTo(new Outcome(2, "", ""));
        assertThat(run(members, "get", "--prefix", "a/").out()).isEmpty();
        assertThat(run(members, "lock", "a", "--", "no-such-command").exitCode()).isEqualTo(127);
    }

    @Test
    void aSignalEndsTheCommandBeforeOthersGetTheLock() throws Exception {
        var members = TestCluster.endpoint(cluster.alone());
        var script = "trap 'echo ending; exit 7' TERM; echo started; while :; do sleep 0.1; done";
        var first = start(members, "lock", "a", "--ttl", "10m", "--", "sh", "-c", script);
        var output = first.inputReader(UTF_8);
        await(output, "started");
        var late = run(members, "lock", "a", "--wait", "100ms", "--", "true");
        assertThat(late.exitCode()).isEqualTo(4);
        assertThat(late.err()).isEqualTo("balsa: timed out waiting for a after 100 ms\n");

        first.toHandle().destroy(); // Process.destroy would close the output.

        assertThat(run(members, "lock", "a", "--", "true").exitCode()).isZero();
        await(output, "ending");
        assertThat(first.waitFor()).isEqualTo(7);
    }

    /// With a variable that is unset, it would hold the lock and run nothing.
    @Test
    void exactlyTheCommandFollowsTheDashes() throws Exception {
        assertThat(run("127.0.0.1:1", "elect", "a", "--", "true").exitCode()).isEqualTo(2);
        assertThat(run("127.0.0.1:1", "lock", "a", "--").exitCode()).isEqualTo(2);
        assertThat(run("127.0.0.1:1", "lock", "--", "true").exitCode()).isEqualTo(2);
        assertThat(run("127.0.0.1:1", "lock", "a", "ls", "--", "-l").exitCode()).isEqualTo(2);
        assertThat(CliRunner.run("lease", "keep-alive", "1", "--").exitCode()).isEqualTo(2);
        var members = TestCluster.endpoint(cluster.alone());
        assertThat(run(members, "lock", "--", "-a", "true", "--").exitCode()).isZero();
    }

    /// Ctrl-C also reaches the shell, which dies and leaves its background jobs behind.
    @Test
    void theChildrenOfACommandThatASignalKillsEndBeforeOthersGetTheLock() throws Exception {
        var members = TestCluster.endpoint(cluster.alone());
        var job =
                "trap 'echo ending; exit' TERM; sleep 3; kill -KILL $$;"
                        + " for i in $(seq 600); do sleep 0.1; done";
        var first = start(members, "lock", "a", "--", "sh", "-c", "(%s) & wait".formatted(job));

        await(first.inputReader(UTF_8), "ending");
        assertThat(first.waitFor()).isEqualTo(128 + 9);
    }

    @Test
    void theCommandEndsWhenTheLockIsLost() throws Exception {
        var members = TestCluster.endpoint(cluster.alone());
        var script = "echo started; sleep 1000";
        var process = start(members, "lock", "a", "--ttl", "10m", "--", "sh", "-c", script);
        var output = process.inputReader(UTF_8);
        await(output, "started");

        assertThat(run(members, "del", "--prefix", "a/").exitCode()).isZero();

        await(output, "balsa: lock a was lost");
        assertThat(process.waitFor()).isEqualTo(1);
    }

    @Test
    void theNextCandidateLeadsWhenTheLeaderEnds() throws Exception {
        var members = TestCluster.endpoint(cluster.alone());
        assertThat(run(members, "elect", "e").exitCode()).isEqualTo(1);
        var first = start(members, "elect", "e", "one", "--ttl", "10m");
        await(first.inputReader(UTF_8), "leads e, fencing token ");
        assertThat(run(members, "elect", "e").out()).isEqualTo("one\n");
        var second = start(members, "elect", "e", "two", "--ttl", "10m");

        first.toHandle().destroy(); // Process.destroy would close the output.

        assertThat(first.waitFor()).isZero();
        await(second.inputReader(UTF_8), "leads e, fencing token ");
        assertThat(run(members, "elect", "e").out()).isEqualTo("two\n");
    }

    @Test
    void aBinaryValueIsShownInBase64() throws Exception {
        var members = TestCluster.endpoint(cluster.alone());
        var client = cluster.keep(BalsaClient.of(members));
        var lease = client.leases().keepAlive(Duration.ofMinutes(1)).id();
        var key = Bytes.of("e/" + Long.toHexString(lease));
        client.keys().put(key, Bytes.copyOf(new byte[] {-1, 0}), lease);

        assertThat(run(members, "elect", "e").out()).isEqualTo("base64:/wA=\n");
        assertThat(run(members, "elect", "e", "-o", "json").out())
                .contains("\"value_base64\":\"/wA=\"");
    }

    @Test
    void theCommandCanWriteForAsLongAsTheLockIsHeld() throws Exception {
        var members = TestCluster.endpoint(cluster.alone());
        var write = " \"$@\" put k 1 --if-lock-held --timeout 60s -e " + members;
        var script = write + "; BALSA_FENCING_TOKEN=1" + write;
        var arguments = new ArrayList<>(List.of("a", "--ttl", "10m", "--", "sh", "-c", script));
        arguments.add("sh");
        arguments.addAll(CliProcess.command());
        var process = start(members, "lock", arguments.toArray(String[]::new));

        assertThat(process.inputReader(UTF_8).lines())
                .containsExactly(
                        "ok, revision 3",
                        "balsa: not written: the lock is no longer held with fencing token 1");
        assertThat(process.waitFor()).isEqualTo(1);
        assertThat(run(members, "put", "k", "1", "--if-lock-held").exitCode()).isEqualTo(2);
    }

    private static Outcome run(String members, String command, String... arguments) {
        return CliRunner.run(arguments(members, command, arguments).toArray(String[]::new));
    }

    private static List<String> arguments(String members, String command, String... arguments) {
        var all = new ArrayList<>(List.of(command, "--endpoints", members, "--timeout", "60s"));
        all.addAll(List.of(arguments));
        return all;
    }

    /// Runs a command in a process of its own, which can get signals.
    private Process start(String members, String command, String... arguments) throws IOException {
        var line = new ArrayList<>(CliProcess.command());
        line.addAll(arguments(members, command, arguments));
        var process = new ProcessBuilder(line).redirectErrorStream(true).start();
        processes.add(process);
        return process;
    }

    /// Waits for a line with this prefix.
    private static void await(BufferedReader output, String begin) throws Exception {
        var search = new FutureTask<>(() -> output.lines().anyMatch(it -> it.startsWith(begin)));
        Thread.startVirtualThread(search);
        assertThat(search.get(60, TimeUnit.SECONDS)).as(begin).isTrue();
    }
}
