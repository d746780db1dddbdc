package io.balsa.cli.member;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.cli.CliRunner;
import io.balsa.cli.terminal.ExitCode;
import io.balsa.raft.testkit.network.FreePorts;
import io.balsa.testkit.TestCluster;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

class FirstConnectionIT {
    @RegisterExtension final TestCluster cluster = new TestCluster();

    @ParameterizedTest
    @ValueSource(strings = {"put a 1", "status"})
    void aCommandWithATimeoutWaitsForAMemberThatIsStarting(String command) throws Exception {
        var endpoint = "127.0.0.1:" + FreePorts.choose(1).getFirst();
        var line = "%s -e %s --timeout 1m".formatted(command, endpoint).split(" ");
        var outcome =
                CompletableFuture.supplyAsync(
                        () -> CliRunner.run(line), Thread::startVirtualThread);
        // This one gives up while the other keeps trying.
        assertThat(CliRunner.run("get", "a", "-e", endpoint, "--timeout", "700ms").exitCode())
                .isEqualTo(ExitCode.UNREACHABLE);
        cluster.alone(Map.of("http.listen_addr", endpoint));

        assertThat(outcome.get().exitCode())
                .as(outcome.get().err())
                .isNotEqualTo(ExitCode.UNREACHABLE);
    }

    @Test
    void theTimeoutEndsAConnectionToASilentMember() throws Exception {
        try (var silent = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            var endpoint = "127.0.0.1:" + silent.getLocalPort();

            var outcome = CliRunner.run("get", "a", "-e", endpoint, "--timeout", "200ms");

            assertThat(outcome.exitCode()).isEqualTo(ExitCode.UNREACHABLE);
        }
    }
}
