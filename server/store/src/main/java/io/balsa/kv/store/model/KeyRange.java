package io.balsa.kv.store.model;

import java.util.Arrays;

/// A single key or a half-open key range, in etcd's notation.
///
/// @param key the first key
/// @param end the exclusive end. Empty means `key` alone; a single zero byte means all keys from
///   `key` on. If `end` is not after `key`, the range is empty.
public record KeyRange(Bytes key, Bytes end) {
    private static final Bytes UNBOUNDED = Bytes.owning(new byte[1]);

    /// All possible keys.
    public static final KeyRange ALL = new KeyRange(UNBOUNDED, UNBOUNDED);

    public static KeyRange of(Bytes key) {
        return new KeyRange(key, Bytes.EMPTY);
    }

    /// All keys from `key` on.
    public static KeyRange from(Bytes key) {
        return new KeyRange(key, UNBOUNDED);
    }

    /// All keys that start with `prefix`.
    public static KeyRange prefix(Bytes prefix) {
        if (prefix.isEmpty()) {
            return ALL;
        }
        var end = prefix.toArray();
        for (var i = end.length - 1; i >= 0; i--) {
            if (end[i] != -1) {
                end[i]++;
                return new KeyRange(prefix, Bytes.owning(Arrays.copyOf(end, i + 1)));
            }
        }
        return from(prefix);
    }

    public boolean isSingle() {
        return end.isEmpty();
    }

    /// Whether the range has no upper bound.
    public boolean isUnbounded() {
        return end.size() == 1 && end.at(0) == 0;
    }

    /// Whether the range cannot contain any key.
    public boolean isEmpty() {
        return !isSingle() && !isUnbounded() && end.compareTo(key) <= 0;
    }

    public boolean contains(Bytes candidate) {
        return isSingle()
                ? candidate.equals(key)
                : candidate.compareTo(key) >= 0 && (isUnbounded() || candidate.compareTo(end) < 0);
    }

    @Override
    public String toString() {
        return isSingle() ? key.toString() : "[" + key + ", " + (isUnbounded() ? "…" : end) + ")";
    }
}
