package io.balsa.kv.store.txn;

import io.balsa.kv.store.model.Bytes;
import io.balsa.kv.store.model.KeyValue;
import io.balsa.kv.store.model.ValueAddress;

import org.jspecify.annotations.Nullable;

import java.util.LinkedHashMap;
import java.util.SequencedMap;

/// Compares values for one request without reading them again and again. It remembers how each
/// value begins, which decides most comparisons.
final class ValuePrefixes {
    static final int PREFIX_BYTES = 128;

    /// Takes about 3 MiB. Beyond that, a merge sort reads each value once per level.
    private static final int ENTRIES_MAX = 12_000;

    /// The least recently used comes first.
    private @Nullable SequencedMap<ValueAddress, Bytes> prefixes;

    /// Whether comparing the value with `operand` may have to read all of it. The result does not
    /// depend on the cache, so it is the same on all members.
    boolean mayRead(KeyValue keyValue, Bytes operand) {
        return operand.size() >= PREFIX_BYTES
                || prefixes == null
                || !prefixes.containsKey(ValueAddress.of(keyValue));
    }

    /// All key-values must be of the same revision of the store.
    int compare(KeyValue keyValue, Bytes operand) {
        var value = operand.size() >= PREFIX_BYTES ? keyValue.value() : prefix(keyValue);
        return value.compareTo(operand);
    }

    int compare(KeyValue one, KeyValue other) {
        var first = prefix(one);
        var order = first.compareTo(prefix(other));
        return order != 0 || first.size() < PREFIX_BYTES
                ? order
                : one.value().compareTo(other.value());
    }

    private Bytes prefix(KeyValue keyValue) {
        if (prefixes == null) {
            prefixes = new LinkedHashMap<>(16, 0.75f, true);
        }
        var prefix = prefixes.get(ValueAddress.of(keyValue));
        if (prefix == null) {
            var value = keyValue.value();
            prefix =
                    value.size() <= PREFIX_BYTES
                            ? value
                            : Bytes.copyOf(value.buffer().limit(PREFIX_BYTES));
            prefixes.put(ValueAddress.of(keyValue), prefix);
            if (prefixes.size() > ENTRIES_MAX) {
                prefixes.pollFirstEntry();
            }
        }
        return prefix;
    }
}
