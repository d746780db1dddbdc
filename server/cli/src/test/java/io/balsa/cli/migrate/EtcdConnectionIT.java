package io.balsa.cli.migrate;

import static org.assertj.core.api.Assertions.assertThat;

import static java.util.Objects.requireNonNull;

import io.balsa.cli.CliRunner;
import io.balsa.cli.member.ConnectionOptions;
import io.balsa.testkit.TestCluster;
import io.balsa.wire.etcd.LeaseGrpc;
import io.balsa.wire.etcd.LeaseLeasesRequest;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

class EtcdConnectionIT {
    @RegisterExtension final TestCluster cluster = new TestCluster();

    @Test
    void shortAttemptsLeaveASilentMemberAndGrowUntilAnotherResponds() throws Exception {
        var address = TestCluster.endpoint(cluster.alone());
        var silent = cluster.keep(new ServerSocket(0, 50, InetAddress.getLoopbackAddress()));
        var endpoints = "127.0.0.1:%d,%s".formatted(silent.getLocalPort(), address);
        var settings = new ConnectionOptions().settings(Map.of("BALSA_ENDPOINTS", endpoints));
        var connection =
                cluster.keep(new EtcdConnection("etcd", settings, null, TestCluster.TIMEOUT));
        var millis = new ArrayList<Long>();

        connection.shortenAttempts(Duration.ofMillis(1));
        connection.call(
                LeaseGrpc::newBlockingStub,
                leases -> {
                    var deadline = requireNonNull(leases.getCallOptions().getDeadline());
                    millis.add(deadline.timeRemaining(TimeUnit.MILLISECONDS));
                    return leases.leaseLeases(LeaseLeasesRequest.getDefaultInstance());
                });

        assertThat(millis).hasSizeGreaterThan(1);
        assertThat(millis.getFirst()).isLessThanOrEqualTo(1);
    }

    @Test
    void logsInAtTheNextMemberIfTheFirstIsDown() throws Exception {
        var address = TestCluster.endpoint(cluster.alone());
        for (var command :
                List.of("user add root:secret", "user grant-role root root", "auth enable")) {
            var outcome = CliRunner.run((command + " -e " + address).split(" "));
            assertThat(outcome.exitCode()).as(outcome.err()).isZero();
        }
        var variables =
                Map.of("BALSA_ENDPOINTS", "127.0.0.1:1," + address, "BALSA_USER", "root:secret");

        var settings = new ConnectionOptions().settings(variables);
        try (var connection =
                new EtcdConnection("etcd", settings, settings.login(), TestCluster.TIMEOUT)) {
            var request = LeaseLeasesRequest.getDefaultInstance();
            var response =
                    connection.call(LeaseGrpc::newBlockingStub, stub -> stub.leaseLeases(request));
            assertThat(response.getLeasesList()).isEmpty();
        }
    }
}
