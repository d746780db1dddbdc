package io.balsa.kv.store.model;

import io.balsa.kv.store.model.Operation.DeleteRange;
import io.balsa.kv.store.model.Operation.Put;
import io.balsa.kv.store.model.Operation.Txn;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.zip.CRC32C;

/// What a session remembers of an operation: enough to rebuild its response from the history. Its
/// size depends on the operation, and not on the data that it has touched.
///
/// @param before the store's revision before the operation
/// @param fingerprint see [#fingerprintOf]
/// @param problem why it was rejected, or null
/// @param numbers in the order of execution: for each transaction 1 if it has succeeded and
///   otherwise 0, and for each deletion its number of keys
public record Outcome(
        long before, long fingerprint, @Nullable Problem problem, List<Long> numbers) {
    public Outcome {
        numbers = List.copyOf(numbers);
    }

    /// A hash of all that a response depends on, given the outcome. Part of the format.
    public static long fingerprintOf(Operation operation) {
        return switch (operation) {
            case Put put -> hash(put.previous() ? 1 : 2, put.key());
            case DeleteRange(var keys, var previous) -> hash(previous ? 3 : 4, keys);
            case RangeQuery(var keys, var revision, var filter, var sort, var limit, var parts) ->
                    hash(
                            hash(5, keys),
                            revision,
                            filter.mod().min(),
                            filter.mod().max(),
                            filter.create().min(),
                            filter.create().max(),
                            sort.by().name().hashCode(),
                            sort.order().name().hashCode(),
                            limit,
                            parts.name().hashCode());
            case Txn(_, var success, var failure) -> hash(hash(6, success), failure);
        };
    }

    private static long hash(long before, List<Operation> branch) {
        var hash = StateHash.mix(StateHash.mix(0, before), branch.size());
        for (var operation : branch) {
            hash = StateHash.mix(hash, fingerprintOf(operation));
        }
        return hash;
    }

    private static long hash(long before, KeyRange keys) {
        return hash(hash(before, keys.key()), keys.end());
    }

    private static long hash(long before, Bytes key) {
        var checksum = new CRC32C();
        key.addTo(checksum);
        return StateHash.mix(
                StateHash.mix(StateHash.mix(0, before), key.size()), checksum.getValue());
    }

    private static long hash(long before, long... numbers) {
        var hash = before;
        for (var number : numbers) {
            hash = StateHash.mix(hash, number);
        }
        return hash;
    }

    /// The same on all members.
    public long digest() {
        var hash = hash(before, fingerprint, problem == null ? 0 : problem.name().hashCode());
        return StateHash.mix(hash, numbers.hashCode());
    }

    /// An upper bound of its memory in a session. Part of the format.
    public long heapBytes() {
        return 160 + 32L * numbers.size();
    }
}
