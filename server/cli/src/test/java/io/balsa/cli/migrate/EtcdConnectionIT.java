package io.balsa.cli.migrate;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.cli.CliRunner;
import io.balsa.client.ClientOptions.Login;
import io.balsa.client.ConnectionSecurity;
import io.balsa.client.Endpoint;
import io.balsa.testkit.TestCluster;
import io.balsa.wire.etcd.LeaseGrpc;
import io.balsa.wire.etcd.LeaseLeasesRequest;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import java.util.List;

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
        var members = List.of(Endpoint.parse("127.0.0.1:1"), Endpoint.parse(address));

        try (var connection =
                new EtcdConnection(
                        "etcd",
                        members,
                        new ConnectionSecurity.Plaintext(),
                        new Login("root", "secret"))) {
            var leases = LeaseGrpc.newBlockingStub(connection.channel());
            assertThat(leases.leaseLeases(LeaseLeasesRequest.getDefaultInstance()).getLeasesList())
                    .isEmpty();
        }
    }
}
