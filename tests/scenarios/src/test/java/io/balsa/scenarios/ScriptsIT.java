package io.balsa.scenarios;

import static org.assertj.core.api.Assertions.assertThat;

import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.toSet;

import io.balsa.raft.testkit.network.FreePorts;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Checks that the scripts exit with 0 only on success, and leave nothing behind.
@Tag("nightly")
class ScriptsIT {
    private static final Pattern PROCESS = Pattern.compile("started member \\d.*process (\\d+)");

    private static final Pattern LISTENS = Pattern.compile("(?:clients|peers) at [0-9.]+:(\\d+)");

    /// Longer timeouts, because the defaults of the failover script are for an idle machine.
    private static final Map<String, String> LONGER_TIMEOUTS = Map.of("TIMEOUT_FACTOR", "4");

    @TempDir private Path directory;

    @ParameterizedTest
    @ValueSource(strings = {"test-cluster.sh", "simulate_cluster.sh", "basic_failover.sh"})
    void passesAndCleansUp(String name) throws Exception {
        try (var script = Script.start(name, directory, LONGER_TIMEOUTS, List.of())) {
            var result = script.awaitExit();

            assertThat(result.failedChecks()).isEmpty();
            assertThat(result.tail())
                    .matches("(?s).*\nPASSED: [1-9]\\d+ checks passed, 0 failed\n");
            assertThat(result.exitCode()).isZero();
            assertThat(members(result.output())).hasSize(4).noneMatch(ScriptsIT::isRunning);
            assertThat(ports(result.output())).hasSize(6).isSubsetOf(script.ports());
            assertThat(dataDirectories()).isEmpty();
        }
    }

    @Test
    void theKubernetesScenarioIsSkippedWithoutACluster() throws Exception {
        var without = Map.of("KUBECTL", "no-such-kubectl");
        try (var script = Script.start("k8s_failover.sh", directory, without, List.of())) {
            var result = script.awaitExit();

            assertThat(result.output()).isEqualTo("SKIPPED: no-such-kubectl was not found\n");
            assertThat(result.exitCode()).isZero();
        }
    }

    @Test
    void theKubernetesScenarioFailsIfARequiredClusterIsMissing() throws Exception {
        var strict = Map.of("KUBECTL", "false", "K8S_RUNNER_REQUIRE_CLUSTER", "1");
        try (var script = Script.start("k8s_failover.sh", directory, strict, List.of())) {
            var result = script.awaitExit();

            assertThat(result.output()).contains("kubectl cannot reach a cluster");
            assertThat(result.exitCode()).isEqualTo(1);
        }
    }

    /// Without `PORTS`, as in a manual run, each script reserves a range until it exits.
    @Test
    void twoScriptsNeverTakeTheSamePorts() throws Exception {
        var takes =
                List.of(
                        "bash",
                        "-euc",
                        ". ../../scripts/cluster.sh; begin_checks; take_ports;"
                                + " echo ${client_ports[*]:1} ${peer_ports[*]:1};"
                                + " read -r _ || true");
        var first = new ProcessBuilder(takes).start();
        var second = new ProcessBuilder(takes).start();
        try (var ofFirst = first.inputReader();
                var ofSecond = second.inputReader()) {
            var ports = (ofFirst.readLine() + " " + ofSecond.readLine()).split(" ");

            assertThat(ports).hasSize(12).doesNotHaveDuplicates();
        } finally {
            first.getOutputStream().close();
            second.getOutputStream().close();
        }
    }

    @Test
    void aFailedCheckPrintsTheLogsAndFailsTheScript() throws Exception {
        var tooSmall = List.of("--set", "limits.store_bytes_max=1");
        try (var script = Script.start("test-cluster.sh", directory, Map.of(), tooSmall)) {
            var result = script.awaitExit();

            assertThat(result.exitCode()).isEqualTo(1);
            assertThat(result.output())
                    .contains("   FAIL ", "member-1.log", "member 1 became leader")
                    .containsPattern("\nFAILED: \\d+ checks passed, [1-9]\\d* failed; .*\n$");
            assertThat(members(result.output())).isNotEmpty().noneMatch(ScriptsIT::isRunning);
        }
    }

    @Test
    void aPortInUseFailsTheScript() throws Exception {
        try (var taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            var ports = clientPorts(taken.getLocalPort());
            try (var script =
                    Script.start(
                            "simulate_cluster.sh",
                            directory,
                            Map.of("CLIENT_PORTS", ports),
                            List.of())) {
                var result = script.awaitExit();

                assertThat(result.exitCode()).isEqualTo(1);
                assertThat(result.failedChecks())
                        .singleElement()
                        .asString()
                        .contains("member 1 exited", "its log ends with", "in use");
                assertThat(members(result.output())).hasSize(3).noneMatch(ScriptsIT::isRunning);
            }
        }
    }

    @Test
    void stopsItsMembersWhenItIsStopped() throws Exception {
        try (var script = Script.start("simulate_cluster.sh", directory, Map.of(), List.of())) {
            Polling.untilTrue("a leader", () -> script.output().contains(" leads in term "));
            script.terminate();
            var result = script.awaitExit();

            assertThat(result.exitCode()).isEqualTo(143);
            assertThat(result.output()).contains("STOPPED: ");
            assertThat(members(result.output())).isNotEmpty().noneMatch(ScriptsIT::isRunning);
            assertThat(dataDirectories()).isEmpty();
        }
    }

    @Test
    void itsMembersExitWhenItIsKilled() throws Exception {
        try (var script = Script.start("simulate_cluster.sh", directory, Map.of(), List.of())) {
            Polling.untilTrue("a leader", () -> script.output().contains(" leads in term "));
            script.kill();

            var members = members(script.output());
            assertThat(members).hasSize(3);
            for (var member : members) {
                Polling.untilTrue("process %d exits".formatted(member), () -> !isRunning(member));
            }
        }
    }

    /// Ports for three members, of which only the first is in use.
    private static String clientPorts(int taken) {
        return Stream.concat(Stream.of(taken), FreePorts.choose(2).stream())
                .map(String::valueOf)
                .collect(joining(" "));
    }

    /// The ports on which members listened.
    private static Set<Integer> ports(String output) {
        return LISTENS.matcher(output)
                .results()
                .map(found -> Integer.valueOf(found.group(1)))
                .collect(toSet());
    }

    private static List<Long> members(String output) {
        return PROCESS.matcher(output).results().map(m -> Long.valueOf(m.group(1))).toList();
    }

    private static boolean isRunning(long process) {
        return ProcessHandle.of(process).map(ProcessHandle::isAlive).orElse(false);
    }

    private List<Path> dataDirectories() throws IOException {
        try (var inside = Files.newDirectoryStream(directory, "balsa-cluster.*")) {
            var found = new ArrayList<Path>();
            inside.forEach(found::add);
            return found;
        }
    }
}
