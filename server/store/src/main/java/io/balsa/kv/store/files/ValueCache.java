package io.balsa.kv.store.files;

import io.balsa.kv.store.model.Bytes;
import io.balsa.kv.store.model.KeyChange;
import io.balsa.kv.store.model.KeyValue;
import io.balsa.kv.store.model.KeyValue.StoredValue;
import io.balsa.kv.store.model.ValueSource;

import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.atomic.LongAdder;

/// Decides which key-values of the index hold their values in memory: those that were recently
/// written or read, by the CLOCK algorithm. A hit needs no lookup and no lock, because the value
/// hangs off its index entry. Thread-safe.
public final class ValueCache implements ValueSource {
    /// The objects around a value, including a key-value that the index has dropped.
    private static final int ENTRY_BYTES = 112;

    private final ValueSource files;
    private final long bytesMax;
    private final Queue<KeyValue> entries = new ArrayDeque<>();
    private final LongAdder misses = new LongAdder();
    private long bytes;

    public ValueCache(ValueSource files, long bytesMax) {
        this.files = files;
        this.bytesMax = bytesMax;
    }

    /// The index entry for a key-value that is being written. Its value cannot be evicted before
    /// [#onWritten].
    public KeyValue entryFor(KeyValue written) {
        var entry =
                written.withValue(
                        new StoredValue(this, written.valueSize(), written.valueChecksum()));
        entry.cache(written.value());
        return entry;
    }

    /// The values of these changes are in the files.
    public synchronized void onWritten(List<KeyChange> changes) {
        for (var change : changes) {
            if (change.keyValue().valueSize() > 0 && change.keyValue().isLoaded()) {
                add(change.keyValue());
            }
        }
    }

    @Override
    public Bytes read(KeyValue keyValue) {
        misses.increment();
        return files.read(keyValue);
    }

    @Override
    public synchronized void onLoad(KeyValue keyValue, Bytes value) {
        if (!keyValue.isLoaded()) {
            keyValue.cache(value);
            add(keyValue);
        }
    }

    private void add(KeyValue keyValue) {
        entries.add(keyValue);
        bytes += cost(keyValue);
        while (bytes > bytesMax) {
            var oldest = entries.remove();
            if (oldest.tryEvict()) {
                bytes -= cost(oldest);
            } else {
                entries.add(oldest);
            }
        }
    }

    private static long cost(KeyValue keyValue) {
        return ENTRY_BYTES + keyValue.bytes();
    }

    /// The approximate heap size.
    public synchronized long bytes() {
        return bytes;
    }

    /// How often the latest value of a key was read from disk.
    public long misses() {
        return misses.sum();
    }
}
