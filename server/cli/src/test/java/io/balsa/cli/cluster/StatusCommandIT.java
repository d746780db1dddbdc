package io.balsa.cli.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.cli.CliRunner;
import io.balsa.cli.terminal.OutputJson;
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

        var outcome = CliRunner.run("status", "-e", up + "," + down);

        assertThat(outcome.exitCode()).isZero();
        assertThat(outcome.out())
                .startsWith("The cluster is healthy. It tolerates no member failure.\n");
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

            assertThat(outcome.out()).contains("no response within 2 s of the first member's");
        }
    }

    @Test
    void printsJson() throws Exception {
        var up = TestCluster.endpoint(cluster.alone());
        var down = TestCluster.unusedEndpoint();

        var json =
                OutputJson.parse(
                        CliRunner.run("status", "-o", "json", "-e", up + "," + down).out());

        assertThat(json.get("status").asString()).isEqualTo("HEALTHY");
        assertThat(json.get("problems")).isEmpty();
        assertThat(json.at("/endpoints/0/endpoint").asString()).isEqualTo(up);
        assertThat(json.at("/endpoints/0/role").asString()).isEqualTo("Leader");
        assertThat(json.at("/endpoints/0/leader").asLong()).isOne();
        assertThat(json.at("/endpoints/0/membership/members/0/voter").asBoolean()).isTrue();
        assertThat(json.at("/endpoints/1/unreachable").asString()).isEqualTo("connection refused");
    }

    @Test
    void exitsWithTheVerdictOfTheCluster() throws Exception {
        var servers = cluster.three();
        var leader = TestCluster.leader(servers);
        var followers = servers.stream().filter(server -> !server.equals(leader)).toList();
        var one = TestCluster.endpoint(followers.getFirst());
        TestCluster.await(() -> CliRunner.run("status", "-e", one).exitCode() == 0);

        followers.getLast().close();
        TestCluster.await(() -> {
            var outcome = CliRunner.run("status", "-e", one);
            return outcome.exitCode() == 1 && outcome.out().contains("is unreachable at");
        });

        leader.closeWithoutTransfer();
        TestCluster.await(() -> {
            var outcome = CliRunner.run("status", "--user", "root:secret", "-e", one);
            return outcome.exitCode() == 4 && outcome.out().contains("reaches 1 of 3 voters");
        });
    }

    @Test
    void endpointsOfSeparateClustersAreNotHealthy() throws Exception {
        var one = cluster.alone();
        var other = cluster.alone();
        one.ready().get();
        other.ready().get();
        var endpoints = TestCluster.endpoint(one) + "," + TestCluster.endpoint(other);

        TestCluster.await(() -> {
            var outcome = CliRunner.run("status", "-e", endpoints);
            return outcome.exitCode() == 1 && outcome.out().contains("serve separate clusters");
        });
    }

    @Test
    void exitsWithThreeWhenNoMemberResponds() throws Exception {
        var outcome = CliRunner.run("status", "-e", TestCluster.unusedEndpoint());

        assertThat(outcome.exitCode()).isEqualTo(3);
        assertThat(outcome.out()).contains("connection refused");
    }
}
