package io.balsa.cli.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.cli.CliRunner;
import io.balsa.cli.terminal.Json;
import io.balsa.testkit.TestCluster;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import java.net.InetAddress;
import java.net.ServerSocket;

class StatusCommandIT {
    @RegisterExtension final TestCluster cluster = new TestCluster();

    @Test
    void showsARowForEachMemberAndWhyOneIsUnreachable() throws Exception {
        var up = TestCluster.endpoint(cluster.alone());
        var down = TestCluster.unusedEndpoint();

        var outcome = CliRunner.run("cluster", "status", "-e", up + "," + down);

        assertThat(outcome.exitCode()).isOne();
        assertThat(outcome.err())
                .isEqualTo(
                        """
                        balsa: %s is unreachable: connection refused
                        Is it running, and is that its client port?
                        """
                                .formatted(down));
        assertThat(outcome.out().lines().map(line -> String.join("|", line.split(" {2,}", -1))))
                .anyMatch(line -> line.startsWith("ENDPOINT|MEMBER|ROLE|LEADER|TERM|COMMIT|"))
                .anyMatch(line -> line.matches(up + "\\|1\\|Leader\\|1(\\|\\d+){4}\\|(yes|no)"))
                .contains(down + "|-|connection refused|-|-|-|-|-|-")
                .contains("Members as the leader sees them:")
                .anyMatch(line ->
                        line.matches("1\\|voter\\|127.0.0.1:\\d+\\|-\\|-\\|leader\\|(-|member-1)"));
    }

    @Test
    void aSilentMemberDoesNotTakeTheWholeTimeout() throws Exception {
        var up = TestCluster.endpoint(cluster.alone());
        try (var silent = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            var endpoints = up + ",127.0.0.1:" + silent.getLocalPort();

            var outcome = CliRunner.run("status", "--timeout", "60s", "-e", endpoints);

            assertThat(outcome.exitCode()).isOne();
            assertThat(outcome.err()).contains("no response within 2 s of the first member's");
        }
    }

    @Test
    void printsJson() throws Exception {
        var up = TestCluster.endpoint(cluster.alone());
        var down = TestCluster.unusedEndpoint();

        var json = Json.parse(CliRunner.run("status", "-o", "json", "-e", up + "," + down).out());

        assertThat(json.get(0).get("endpoint").asText()).isEqualTo(up);
        assertThat(json.get(0).get("role").asText()).isEqualTo("Leader");
        assertThat(json.get(0).get("leader").asLong()).isOne();
        assertThat(json.at("/0/membership/members/0/voter").asBoolean()).isTrue();
        assertThat(json.get(1).get("unreachable").asText()).isEqualTo("connection refused");
    }

    @Test
    void exitsWithZeroWhenAllAreUpAndThereIsALeader() throws Exception {
        var servers = cluster.three();
        TestCluster.leader(servers);
        var all = TestCluster.endpoints(servers);
        TestCluster.await(
                () -> CliRunner.run("cluster", "status", "-e", all).out().contains("replicating"));

        var outcome = CliRunner.run("cluster", "status", "-e", all);

        assertThat(outcome.exitCode()).isZero();
        assertThat(outcome.out()).contains("replicating", "voter");
    }

    @Test
    void exitsWithThreeWhenNoMemberResponds() throws Exception {
        var outcome = CliRunner.run("cluster", "status", "-e", TestCluster.unusedEndpoint());

        assertThat(outcome.exitCode()).isEqualTo(3);
        assertThat(outcome.out()).contains("connection refused");
    }
}
