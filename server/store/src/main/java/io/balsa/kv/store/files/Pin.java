package io.balsa.kv.store.files;

import org.jspecify.annotations.Nullable;

import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;

/// Keeps values readable: every value that the store has while a pin is held stays on disk until
/// the pin is closed, even if it is compacted. A pin holds disk space, not memory, and is broken
/// rather than let the disk fill up. Thread-safe.
public final class Pin implements AutoCloseable {
    private final AtomicReference<@Nullable AtomicInteger> count;

    private final AtomicLong freed;
    private final long freedBefore;

    Pin(AtomicInteger count, AtomicLong freed) {
        this.count = new AtomicReference<>(count);
        this.freed = freed;
        this.freedBefore = freed.get();
    }

    /// How much of the index the store has freed since this pin was taken. A result shares its keys
    /// with the index, so it may now be alone in holding that many bytes of them.
    public long freedIndexBytes() {
        return freed.get() - freedBefore;
    }

    /// Idempotent.
    @Override
    public void close() {
        var held = count.getAndSet(null);
        if (held != null) {
            held.decrementAndGet();
        }
    }
}
