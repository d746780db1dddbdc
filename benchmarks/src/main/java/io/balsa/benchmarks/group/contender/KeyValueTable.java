package io.balsa.benchmarks.group.contender;

import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.Map;

/// The state machine of all contenders: a hash map with 16-byte keys. Not thread-safe.
public final class KeyValueTable {
    private final Map<Key, byte[]> values = new HashMap<>();

    private record Key(long high, long low) {
        private static final long SPREAD = 0x9E37_79B9_7F4A_7C15L;

        /// A record's default hash would collide for many keys that differ in a few digits.
        @Override
        public int hashCode() {
            return (int) ((((high * SPREAD) ^ low) * SPREAD) >>> Integer.SIZE);
        }
    }

    /// Takes the key and a copy of the value from `command`, and moves its position.
    public void put(ByteBuffer command) {
        var key = new Key(command.getLong(), command.getLong());
        var value = new byte[command.remaining()];
        command.get(value);
        values.put(key, value);
    }
}
