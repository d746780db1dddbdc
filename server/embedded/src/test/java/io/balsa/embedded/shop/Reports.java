package io.balsa.embedded.shop;

import io.balsa.client.BalsaClient;
import io.balsa.client.Operation;
import io.balsa.client.Transaction;

import jakarta.inject.Inject;
import jakarta.inject.Singleton;

@Singleton
class Reports {
    private final BalsaClient client;

    @Inject
    Reports(BalsaClient client) {
        this.client = client;
    }

    /// Writes under the lock, and only if the lock is still held.
    boolean write(String report) {
        try (var lock = client.recipes().lock("report").acquire()) {
            var written = Operation.put("report/latest", report);
            var change = Transaction.when(lock.stillHeld()).then(written);
            return client.keys().commit(change).succeeded();
        }
    }
}
