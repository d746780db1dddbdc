package io.balsa.client;

import io.balsa.client.call.BlockingCalls;

import java.time.Duration;
import java.util.Optional;

/// The blocking form of [AsyncKeys]. Thread-safe. Every method throws a [CallFailure] if the call
/// fails or times out.
public final class Keys {
    private final AsyncKeys keys;

    Keys(AsyncKeys keys) {
        this.keys = keys;
    }

    /// A copy with a different timeout per call.
    public Keys withTimeout(Duration timeout) {
        return new Keys(keys.withTimeout(timeout));
    }

    /// Writes a key and value, both encoded as UTF-8.
    ///
    /// @throws IllegalArgumentException if either contains an unpaired surrogate, which UTF-8
    ///   cannot represent
    public KvResponse.Put put(String key, String value) {
        return put(key, value, 0);
    }

    /// Writes a key and attaches it to a lease.
    public KvResponse.Put put(String key, String value, long lease) {
        return put(Bytes.of(key), Bytes.of(value), lease);
    }

    /// See [AsyncKeys#put].
    public KvResponse.Put put(Bytes key, Bytes value) {
        return put(key, value, 0);
    }

    /// See [AsyncKeys#put(Bytes, Bytes, long)].
    public KvResponse.Put put(Bytes key, Bytes value, long lease) {
        return BlockingCalls.change(keys.put(key, value, lease));
    }

    /// See [AsyncKeys#getAndPut(String, String)].
    public KvResponse.PutWithPrevious getAndPut(String key, String value) {
        return BlockingCalls.change(keys.getAndPut(key, value));
    }

    /// See [AsyncKeys#getAndPut(Bytes, Bytes, long)].
    public KvResponse.PutWithPrevious getAndPut(Bytes key, Bytes value, long lease) {
        return BlockingCalls.change(keys.getAndPut(key, value, lease));
    }

    /// See [AsyncKeys#putKeepingLease].
    public KvResponse.Put putKeepingLease(Bytes key, Bytes value) {
        return BlockingCalls.change(keys.putKeepingLease(key, value));
    }

    /// Writes a key if it does not exist.
    ///
    /// @return whether it was written
    public boolean putIfAbsent(String key, String value) {
        return commit(Transaction.when(Condition.absent(key)).then(Operation.put(key, value)))
                .succeeded();
    }

    /// Writes a key if it has the expected value. This detaches it from its lease.
    ///
    /// @return whether it was written
    public boolean replace(String key, String expected, String update) {
        return commit(
                        Transaction.when(Condition.value(key, expected))
                                .then(Operation.put(key, update)))
                .succeeded();
    }

    /// Deletes a key.
    ///
    /// @return whether it existed
    public boolean delete(String key) {
        return delete(KeyRange.of(key)).count() > 0;
    }

    /// See [AsyncKeys#delete].
    public KvResponse.Deleted delete(KeyRange keys) {
        return BlockingCalls.change(this.keys.delete(keys));
    }

    /// See [AsyncKeys#commit].
    public KvResponse.Committed commit(Transaction transaction) {
        return BlockingCalls.change(keys.commit(transaction));
    }

    /// See [AsyncKeys#get].
    public Optional<KeyValue> get(String key) {
        return BlockingCalls.read(keys.get(key));
    }

    /// See [AsyncKeys#get].
    public Optional<KeyValue> get(Bytes key) {
        return BlockingCalls.read(keys.get(key));
    }

    /// The value of a key as text.
    ///
    /// @throws IllegalStateException when the value is not UTF-8: read its bytes with [#get]
    public Optional<String> text(String key) {
        return get(key).map(KeyValue::text);
    }

    /// Reads all keys in a range linearizably.
    public KvResponse.Page range(KeyRange keys) {
        return range(RangeQuery.of(keys));
    }

    /// See [AsyncKeys#range].
    public KvResponse.Page range(RangeQuery query) {
        return BlockingCalls.read(keys.range(query));
    }

    /// See [AsyncKeys#history].
    public KvResponse.History history(Bytes key, int limit, Consistency consistency) {
        return BlockingCalls.read(keys.history(key, limit, consistency));
    }

    /// See [AsyncKeys#compact].
    public KvResponse.Compacted compact(long revision) {
        return BlockingCalls.change(keys.compact(revision));
    }
}
