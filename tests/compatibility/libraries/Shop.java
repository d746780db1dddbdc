import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.client.BalsaClient;
import io.balsa.client.KeyChanges;
import io.balsa.client.KeyRange;
import io.balsa.client.Operation;
import io.balsa.client.Transaction;
import io.balsa.client.WatchQuery;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/// What each application does with Balsa: unary calls, a lease and a watch.
final class Shop {
    private Shop() {}

    /// Writes the key `order` under a lock, and returns its value as a watch reports it.
    static String order(BalsaClient client, String item) throws Exception {
        var seen = new CompletableFuture<KeyChanges.Change>();
        try (var lock = client.recipes().lock("orders").acquire()) {
            var written =
                    client.keys()
                            .commit(
                                    Transaction.when(lock.stillHeld())
                                            .then(Operation.put("order", item)));
            assertThat(written.succeeded()).isTrue();
            var query = WatchQuery.of(KeyRange.of("order")).from(written.origin().revision());
            try (var watch =
                    client.asyncKeys()
                            .watch(query, batch -> batch.changes().forEach(seen::complete))) {
                return seen.get(60, TimeUnit.SECONDS).current().text();
            }
        }
    }
}
