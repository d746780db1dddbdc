package io.balsa.vertx;

import io.balsa.client.AsyncKeys;
import io.balsa.client.AsyncLeases;
import io.balsa.client.Bytes;
import io.balsa.client.CallFailure;
import io.balsa.client.Condition;
import io.balsa.client.FailureReason;
import io.balsa.client.KeyRange;
import io.balsa.client.KeyValue;
import io.balsa.client.KvResponse;
import io.balsa.client.Operation;
import io.balsa.client.RangeQuery;
import io.balsa.client.Transaction;

import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.LongFunction;

/// A Vert.x map that stores each entry as a key.
///
/// @param prefix the prefix of the keys
record KeysMap<K, V>(AsyncKeys keys, AsyncLeases leases, Bytes prefix) {
    KeysMap(AsyncKeys keys, AsyncLeases leases, String prefix) {
        this(keys, leases, Bytes.of(prefix));
    }

    private Bytes key(K key) {
        return prefix.concat(ValueFormat.encode(key));
    }

    CompletableFuture<@Nullable V> get(K key) {
        return keys.get(key(key))
                .thenApply(keyValue -> keyValue.map(KeysMap::<V>value).orElse(null));
    }

    @SuppressWarnings("TypeParameterUnusedInFormals") // As ValueFormat.decode.
    private static <V> V value(KeyValue keyValue) {
        return ValueFormat.decode(keyValue.value());
    }

    /// Writes an entry if the condition holds, and returns whether it did.
    ///
    /// @param millis the entry's TTL; 0 for none
    CompletableFuture<Boolean> put(K key, V value, long millis, Function<Bytes, Condition[]> when) {
        var name = key(key);
        return write(name, value, millis, put -> Transaction.when(when.apply(name)).then(put))
                .thenApply(KvResponse.Committed::succeeded);
    }

    /// Like [#put], but returns the previous value; null for none.
    CompletableFuture<@Nullable V> getAndPut(
            K key, V value, long millis, Function<Bytes, Condition[]> when) {
        var name = key(key);
        return write(name, value, millis, put -> readAndChange(name, when, put))
                .thenApply(done -> done.page(0).first().map(KeysMap::<V>value).orElse(null));
    }

    private CompletableFuture<KvResponse.Committed> write(
            Bytes name, V value, long millis, Function<Operation, Transaction> transaction) {
        var bytes = ValueFormat.encode(value);
        if (millis == 0) {
            return keys.commit(transaction.apply(Operation.put(name, bytes, 0)));
        }
        return withLease(
                Duration.ofMillis(millis),
                lease ->
                        keys.commit(transaction.apply(Operation.put(name, bytes, lease)))
                                .whenComplete((done, failure) -> revokeAfter(millis, lease)));
    }

    /// Repeats the write with a lease of twice the TTL if the lease has expired before it.
    private CompletableFuture<KvResponse.Committed> withLease(
            Duration ttl, LongFunction<CompletableFuture<KvResponse.Committed>> write) {
        return leases.grant(ttl)
                .thenCompose(lease ->
                        write.apply(lease.id())
                                .exceptionallyCompose(failure ->
                                        isLeaseMissing(failure)
                                                ? withLease(lease.ttl().multipliedBy(2), write)
                                                : CompletableFuture.failedFuture(failure)));
    }

    private static boolean isLeaseMissing(Throwable thrown) {
        return thrown.getCause() instanceof CallFailure failure
                && failure.reason() == FailureReason.NOT_FOUND
                && !failure.mayHaveBeenApplied();
    }

    /// The cluster may grant a longer TTL than requested, so this process revokes the lease on
    /// time, measured from the write. If the process dies first, the entry expires with the lease.
    private void revokeAfter(long millis, long lease) {
        CompletableFuture.delayedExecutor(millis, TimeUnit.MILLISECONDS)
                .execute(() -> VertxResults.ignore(leases.revoke(lease)));
    }

    /// Removes an entry if the condition holds, and returns whether it did.
    CompletableFuture<Boolean> remove(K key, Function<Bytes, Condition[]> when) {
        var name = key(key);
        var delete = Operation.delete(KeyRange.of(name));
        return keys.commit(Transaction.when(when.apply(name)).then(delete))
                .thenApply(KvResponse.Committed::succeeded);
    }

    /// Removes an entry, and returns its value; null for none.
    CompletableFuture<@Nullable V> getAndRemove(K key) {
        var name = key(key);
        var delete = Operation.delete(KeyRange.of(name));
        return keys.commit(readAndChange(name, KeysMap::always, delete))
                .thenApply(done -> done.page(0).first().map(KeysMap::<V>value).orElse(null));
    }

    private static Transaction readAndChange(
            Bytes name, Function<Bytes, Condition[]> when, Operation change) {
        var read = Operation.range(RangeQuery.of(KeyRange.of(name)));
        return Transaction.when(when.apply(name)).then(read, change).otherwise(read);
    }

    static Condition[] always(Bytes key) {
        return new Condition[0];
    }

    static Condition[] ifAbsent(Bytes key) {
        return new Condition[] {Condition.absent(key)};
    }

    static Condition[] ifPresent(Bytes key) {
        return new Condition[] {
            Condition.compare(
                    KeyRange.of(key), Condition.Attribute.VERSION, Condition.Relation.GREATER, 0)
        };
    }

    static Function<Bytes, Condition[]> ifValue(Object value) {
        return key -> new Condition[] {Condition.value(key, ValueFormat.encode(value))};
    }

    CompletableFuture<Void> clear() {
        return keys.delete(KeyRange.startingWith(prefix)).thenApply(done -> null);
    }

    CompletableFuture<Integer> size() {
        return keys.range(all().with(RangeQuery.Content.COUNT))
                .thenApply(page -> (int) page.count());
    }

    private RangeQuery all() {
        return RangeQuery.of(KeyRange.startingWith(prefix));
    }

    CompletableFuture<Map<K, V>> entries() {
        return keys.range(all())
                .thenApply(page -> {
                    var entries = new HashMap<K, V>();
                    for (var keyValue : page.keyValues()) {
                        entries.put(
                                ValueFormat.decode(keyValue.key().slice(prefix.size())),
                                value(keyValue));
                    }
                    return entries;
                });
    }
}
