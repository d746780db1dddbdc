package io.balsa.cli.migrate;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.cli.CliRunner;
import io.balsa.cli.member.ConnectionOptions;
import io.balsa.testkit.TestCluster;
import io.balsa.wire.etcd.LeaseGrpc;
import io.balsa.wire.etcd.LeaseLeasesRequest;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import java.util.List;
import java.util.Map;

class EtcdConnectionIT {
    @RegisterExtension final TestCluster cluster = new TestCluster();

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
            var leases = LeaseGrpc.newBlockingStub(connection.channel());
            assertThat(leases.leaseLeases(LeaseLeasesRequest.getDefaultInstance()).getLeasesList())
                    .isEmpty();
        }
    }
}
