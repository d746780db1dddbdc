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

/// Checks that scripts exit with 0 only when everything went well, and that nothing that they
/// started stays behind.
@Tag("nightly")
class ScriptsTest {
    private static final Pattern PROCESS = Pattern.compile("started member \\d.*process (\\d+)");

    private static final Pattern LISTENS = Pattern.compile("(?:clients|members) at [0-9.]+:(\\d+)");

    /// Longer timeouts, because the defaults of the failover script are for an idle machine.
    private static final Map<String, String> PATIENT = Map.of("PATIENCE", "4");

    @TempDir private Path folder;

    @ParameterizedTest
    @ValueSource(strings = {"test-cluster.sh", "simulate_cluster.sh", "basic_failover.sh"})
    void goesThroughItsStory(String name) throws Exception {
        try (var script = Script.start(name, folder, PATIENT, List.of())) {
            var result = script.awaitEnd();

            assertThat(result.failedChecks()).isEmpty();
            assertThat(result.end()).matches("(?s).*\nPASSED: [1-9]\\d+ checks passed, 0 failed\n");
            assertThat(result.exitCode()).isZero();
            assertThat(members(result.output())).hasSize(4).noneMatch(ScriptsTest::isRunning);
            assertThat(ports(result.output())).hasSize(6).isSubsetOf(script.ports());
            assertThat(dataFolders()).isEmpty();
        }
    }

    @Test
    void withoutAKubernetesClusterItsScenarioIsSkippedAndSaysWhy() throws Exception {
        var without = Map.of("KUBECTL", "no-such-kubectl");
        try (var script = Script.start("k8s_failover.sh", folder, without, List.of())) {
            var result = script.awaitEnd();

            assertThat(result.output()).isEqualTo("SKIPPED: there is no no-such-kubectl\n");
            assertThat(result.exitCode()).isZero();
        }
    }

    @Test
    void whoeverAsksForAKubernetesClusterIsToldThatThereIsNone() throws Exception {
        var strict = Map.of("KUBECTL", "false", "K8S_RUNNER_REQUIRE_CLUSTER", "1");
        try (var script = Script.start("k8s_failover.sh", folder, strict, List.of())) {
            var result = script.awaitEnd();

            assertThat(result.output()).contains("kubectl reaches no cluster");
            assertThat(result.exitCode()).isEqualTo(1);
        }
    }

    /// As when they are run by hand: each keeps its ports for as long as it lives.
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
    void aFailedCheckIsToldWithTheLogsAndFailsTheScript() throws Exception {
        var tooSmall = List.of("--set", "limits.value_bytes_max=1");
        try (var script = Script.start("test-cluster.sh", folder, Map.of(), tooSmall)) {
            var result = script.awaitEnd();

            assertThat(result.exitCode()).isEqualTo(1);
            assertThat(result.output())
                    .contains("WRONG", "member-1.log", "member 1 leads")
                    .containsPattern("\nFAILED: \\d+ checks passed, [1-9]\\d* failed; .*\n$");
            assertThat(members(result.output())).isNotEmpty().noneMatch(ScriptsTest::isRunning);
        }
    }

    @Test
    void aPortThatIsTakenFailsTheScript() throws Exception {
        try (var taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            var ports = clientPorts(taken.getLocalPort());
            try (var script =
                    Script.start(
                            "simulate_cluster.sh",
                            folder,
                            Map.of("CLIENT_PORTS", ports),
                            List.of())) {
                var result = script.awaitEnd();

                assertThat(result.exitCode()).isEqualTo(1);
                assertThat(result.failedChecks())
                        .singleElement()
                        .asString()
                        .contains("member 1 has ended", "last words", "in use");
                assertThat(members(result.output())).hasSize(3).noneMatch(ScriptsTest::isRunning);
            }
        }
    }

    @Test
    void stopsItsMembersWhenItIsStopped() throws Exception {
        try (var script = Script.start("simulate_cluster.sh", folder, Map.of(), List.of())) {
            Polling.untilTrue("a leader", () -> script.output().contains(" leads in term "));
            script.terminate();
            var result = script.awaitEnd();

            assertThat(result.exitCode()).isEqualTo(143);
            assertThat(result.output()).contains("STOPPED: ");
            assertThat(members(result.output())).isNotEmpty().noneMatch(ScriptsTest::isRunning);
            assertThat(dataFolders()).isEmpty();
        }
    }

    @Test
    void itsMembersEndWithItWhenItIsKilled() throws Exception {
        try (var script = Script.start("simulate_cluster.sh", folder, Map.of(), List.of())) {
            Polling.untilTrue("a leader", () -> script.output().contains(" leads in term "));
            script.kill();

            for (var member : members(script.output())) {
                Polling.untilTrue("process %d ends".formatted(member), () -> !isRunning(member));
            }
        }
    }

    /// Ports for three members, of which only the first is in use.
    private static String clientPorts(int taken) {
        return Stream.concat(Stream.of(taken), FreePorts.choose(2).stream())
                .map(String::valueOf)
                .collect(joining(" "));
    }

    /// Where members listened.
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

    private List<Path> dataFolders() throws IOException {
        try (var inside = Files.newDirectoryStream(folder, "balsa-cluster.*")) {
            var found = new ArrayList<Path>();
            inside.forEach(found::add);
            return found;
        }
    }
}
