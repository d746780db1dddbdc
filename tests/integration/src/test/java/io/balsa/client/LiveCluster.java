package io.balsa.client;

import io.balsa.server.Server;
import io.balsa.testkit.TestCluster;

import java.util.List;

/// A real cluster with clients. All are closed after the test.
final class LiveCluster extends TestCluster {
    /// A client with long timeouts that tries these members in this order.
    BalsaClient client(List<Server> servers) {
        var endpoints = servers.stream().map(TestCluster::endpoint).toArray(String[]::new);
        return client(ClientOptions.of(endpoints).withTimeout(TIMEOUT));
    }

    BalsaClient client(ClientOptions options) {
        return keep(BalsaClient.of(options));
    }

    /// With one member, a slow attempt is not worth retrying, and a grant would leave two leases.
    static ClientOptions options(Server server) {
        return ClientOptions.of(endpoint(server)).withTimeout(TIMEOUT).withAttemptTimeout(TIMEOUT);
    }

    static Endpoint endpointOf(Server server) {
        return Endpoint.parse(endpoint(server));
    }
}
