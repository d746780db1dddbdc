package io.balsa.benchmarks.operations;

import io.balsa.client.BalsaClient;
import io.balsa.client.ClientOptions;
import io.balsa.client.Condition;
import io.balsa.client.Endpoint;
import io.balsa.client.KeyChanges;
import io.balsa.client.KeyRange;
import io.balsa.client.Operation;
import io.balsa.client.Transaction;
import io.balsa.client.WatchQuery;
import io.balsa.client.recipes.Recipes;

import java.io.OutputStream;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;

/// The operations through Balsa's Java client, which also works with etcd.
final class ClientApi implements Api {
    private final String endpoint;
    private final BalsaClient client;
    private final Recipes recipes;

    /// @param endpoint as `host:port`
    ClientApi(String endpoint) {
        this.endpoint = endpoint;
        this.client = BalsaClient.of(endpoint);
        this.recipes = client.recipes();
    }

    @Override
    public long deleteKey(String key) {
        return client.keys().delete(key) ? 1 : 0;
    }

    @Override
    public long deletePrefix(String prefix) {
        return client.keys().delete(KeyRange.startingWith(prefix)).count();
    }

    @Override
    public void commitNested(List<List<String>> groups, String value) {
        var inner = groups.stream().map(keys -> guardedPuts(keys, value));
        client.keys().commit(Transaction.of(inner.toArray(Operation[]::new)));
    }

    private static Operation guardedPuts(List<String> keys, String value) {
        var puts = keys.stream().map(key -> Operation.put(key, value)).toArray(Operation[]::new);
        return Operation.transaction(Transaction.when(Condition.absent(ABSENT_KEY)).then(puts));
    }

    @Override
    public long grant() {
        return client.leases().grant(Duration.ofHours(1)).id();
    }

    @Override
    public void revoke(long lease) {
        client.leases().revoke(lease);
    }

    @Override
    public int keysOf(long lease) {
        return client.leases().status(lease, true).orElseThrow().keys().size();
    }

    @Override
    public void lock(String name) {
        recipes.lock(name).acquire().release().join();
    }

    @Override
    public void lead(String election) {
        recipes.election(election).campaign("").release().join();
    }

    /// A client logs in with its first request, so this includes a new connection.
    @Override
    public void logIn(String user, String password) {
        var options = ClientOptions.of(endpoint).withLogin(new ClientOptions.Login(user, password));
        try (var newcomer = BalsaClient.of(options)) {
            var _ = newcomer.keys().get(ABSENT_KEY);
        }
    }

    @Override
    public void catchUp(String prefix, long revision, int events) {
        var missing = new AtomicInteger(events);
        var caughtUp = new CompletableFuture<Boolean>();
        Consumer<KeyChanges> count =
                next -> {
                    if (missing.addAndGet(-next.changes().size()) == 0) {
                        caughtUp.complete(true);
                    }
                };
        var query = WatchQuery.of(KeyRange.startingWith(prefix)).from(revision);
        try (var watch = client.asyncKeys().watch(query, count)) {
            CompletableFuture.anyOf(caughtUp, watch.end()).join();
        }
    }

    @Override
    public void compact(long revision) {
        client.keys().compact(revision);
    }

    @Override
    public long snapshot(OutputStream to) {
        var download = client.asyncAdmin().downloadSnapshot(Endpoint.parse(endpoint), to);
        download.end().join();
        return download.receivedBytes();
    }

    @Override
    public void close() {
        client.close();
    }
}
