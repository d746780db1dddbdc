package io.balsa.server.api.keys;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.balsa.kv.store.model.Bytes;
import io.balsa.kv.store.model.KeyValue;

import java.util.regex.Pattern;

/// The kinds of leased keys that a [KeySearch] can be restricted to. Locks and services are
/// ordinary keys, so they are recognized by their layout.
enum LeasedKeys {
    /// Every key with a lease.
    LEASED,
    /// The holders and waiters of locks, elections and semaphores: `NAME/LEASE`, or
    /// `NAME/read-LEASE`.
    LOCKS,
    /// Service instances: keys whose value is an address, or JSON with one, and all keys that the
    /// Java client's registry writes.
    SERVICES;

    /// A larger value is not read.
    private static final int INSTANCE_BYTES_MAX = 16 << 10;

    private static final int UUID_LENGTH = 36;
    private static final Pattern UUID =
            Pattern.compile("\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}");

    /// `host:port`, an IPv4 address, or a URL.
    private static final Pattern ADDRESS =
            Pattern.compile(
                    "([\\w.-]++|\\[[\\w:.%]++]):\\d{1,5}"
                            + "|(\\d{1,3}\\.){3}\\d{1,3}"
                            + "|[\\w+]++://\\S++");

    boolean includes(KeyValue keyValue) {
        return keyValue.lease() != 0
                && switch (this) {
                    case LEASED -> true;
                    case LOCKS -> isQueued(keyValue);
                    case SERVICES -> !isQueued(keyValue) && isInstance(keyValue);
                };
    }

    /// Whether [#includes] may read the value.
    boolean readsValue(KeyValue keyValue) {
        return this == SERVICES
                && keyValue.lease() != 0
                && keyValue.valueSize() <= INSTANCE_BYTES_MAX;
    }

    private static boolean isQueued(KeyValue keyValue) {
        var key = text(keyValue.key());
        var lease = keyValue.lease();
        // Clients write the id in unsigned hex, signed hex or decimal.
        return key.endsWith("/" + Long.toHexString(lease))
                || key.endsWith("/read-" + Long.toHexString(lease))
                || key.endsWith("/" + Long.toString(lease, 16))
                || key.endsWith("/" + lease);
    }

    private boolean isInstance(KeyValue keyValue) {
        if (!readsValue(keyValue)) {
            return false;
        }
        var key = text(keyValue.key());
        var value = text(keyValue.value()).strip();
        return ADDRESS.matcher(value).matches()
                || (value.startsWith("{")
                        && (value.contains("\"Addr\"") || value.contains("\"address\"")))
                || (keyValue.value().isText()
                        && UUID.matcher(key.substring(Math.max(0, key.length() - UUID_LENGTH)))
                                .matches());
    }

    private static String text(Bytes bytes) {
        return new String(bytes.array(), ISO_8859_1);
    }
}
