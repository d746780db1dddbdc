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

    /// A member that waits for its cluster closes the connections of gRPC clients.
    @Test
    void aCommandWithATimeoutWaitsForAMemberThatClosesItsConnections() throws Exception {
        var port = FreePorts.choose(1).getFirst();
        var endpoint = "127.0.0.1:" + port;
        CompletableFuture<CliRunner.Outcome> outcome;
        try (var waiting = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
            outcome =
                    CompletableFuture.supplyAsync(
                            () -> CliRunner.run("put", "a", "1", "-e", endpoint, "--timeout", "1m"),
                            Thread::startVirtualThread);
            waiting.accept().close();
        }
        cluster.alone(Map.of("http.listen_addr", endpoint));

        assertThat(outcome.get().exitCode()).as(outcome.get().err()).isZero();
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
