package io.balsa.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.balsa.testkit.TestCluster;

/// The servers that the client works with.
public enum ServerKind {
    BALSA,
    ETCD;

    /// Starts a group of one member that ends with the test, and returns its endpoint.
    public String start(TestCluster cluster) throws Exception {
        if (this == BALSA) {
            return TestCluster.endpoint(cluster.alone());
        }
        assumeTrue(EtcdProcess.isInstalled(), "there is no program etcd (Debian: etcd-server)");
        var endpoint = cluster.keep(new EtcdProcess()).endpoint();
        try (var client =
                BalsaClient.of(ClientOptions.of(endpoint).withTimeout(TestCluster.TIMEOUT))) {
            assertThat(client.keys().get("ready")).isEmpty();
        }
        return endpoint;
    }
}
