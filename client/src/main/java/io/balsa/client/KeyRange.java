package io.balsa.client;

/// A range of keys, in the order of their bytes.
///
/// @param first the first key in it
/// @param end the first key after the range; empty for the one key `first`, a single zero byte for
///   all keys from `first` on
public record KeyRange(Bytes first, Bytes end) {
    /// Appended to a key, it gives the next possible key.
    static final Bytes ZERO = Bytes.copyOf(new byte[1]);

    private static final int BYTE_MAX = 0xff;

    /// Every key.
    public static final KeyRange ALL = new KeyRange(ZERO, ZERO);

    /// One key.
    public static KeyRange of(String key) {
        return of(Bytes.of(key));
    }

    /// One key.
    public static KeyRange of(Bytes key) {
        return new KeyRange(key, Bytes.EMPTY);
    }

    /// This key and all after it.
    public static KeyRange from(Bytes first) {
        return new KeyRange(first, ZERO);
    }

    /// All keys that start with `prefix`; every key if it is empty.
    public static KeyRange startingWith(String prefix) {
        return startingWith(Bytes.of(prefix));
    }

    /// All keys that start with `prefix`; every key if it is empty.
    public static KeyRange startingWith(Bytes prefix) {
        var length = prefix.size();
        while (length > 0 && Byte.toUnsignedInt(prefix.at(length - 1)) == BYTE_MAX) {
            length--;
        }
        if (length == 0) {
            return prefix.isEmpty() ? ALL : from(prefix);
        }
        var end = prefix.slice(0, length).toArray();
        end[length - 1]++;
        return new KeyRange(prefix, Bytes.copyOf(end));
    }
}
