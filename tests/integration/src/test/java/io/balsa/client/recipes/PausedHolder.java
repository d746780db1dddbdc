package io.balsa.client.recipes;

import io.balsa.client.BalsaClient;
import io.balsa.client.ClientOptions;
import io.balsa.client.Operation;
import io.balsa.client.Transaction;
import io.balsa.testkit.TestCluster;

import java.io.IOException;
import java.time.Duration;

/// Holds a lock, and writes what it protects when it reads a line.
final class PausedHolder {
    private PausedHolder() {}

    public static void main(String[] endpoints) throws IOException {
        try (var client = warmClient(endpoints);
                var lock = client.recipes().withTtl(Duration.ofSeconds(4)).lock("a").acquire()) {
            System.out.println(lock.state());
            if (System.in.read() < 0) {
                return;
            }
            var state = lock.state();
            var write = Transaction.when(lock.stillHeld()).then(Operation.put("protected", "late"));
            System.out.println(state + ", written: " + client.keys().commit(write).succeeded());
        }
    }

    /// The first call of a JVM loads gRPC and connects, which may take longer than the short TTL.
    private static BalsaClient warmClient(String[] endpoints) {
        var client = BalsaClient.of(ClientOptions.of(endpoints).withTimeout(TestCluster.TIMEOUT));
        client.recipes().withTtl(Duration.ofMinutes(10)).lock("warm-up").acquire().close();
        return client;
    }
}
