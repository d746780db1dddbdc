package io.balsa.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.balsa.testkit.TestCluster;

/// The servers that the client works with.
public enum ServerKind {
    BALSA,
    ETCD;

    /// Starts a single-member cluster that stops after the test, and returns its endpoint.
    public String start(TestCluster cluster) throws Exception {
        if (this == BALSA) {
            return TestCluster.endpoint(cluster.alone());
        }
        assumeTrue(EtcdProcess.isInstalled(), "etcd is not installed (Debian: etcd-server)");
        var endpoint = cluster.keep(new EtcdProcess()).endpoint();
        try (var client =
                BalsaClient.of(ClientOptions.of(endpoint).withTimeout(TestCluster.TIMEOUT))) {
            assertThat(client.keys().get("ready")).isEmpty();
        }
        return endpoint;
    }
}
