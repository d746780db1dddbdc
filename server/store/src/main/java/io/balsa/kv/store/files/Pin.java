package io.balsa.kv.store.files;

import org.jspecify.annotations.Nullable;

import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;

/// Keeps values readable: every value that the store has while a pin is held stays on disk until
/// the pin is closed, even if it is compacted. A pin holds disk space, not memory, and is broken
/// rather than let the disk fill up. Thread-safe.
public final class Pin implements AutoCloseable {
    private final AtomicReference<@Nullable AtomicInteger> count;

    Pin(AtomicInteger count) {
        this.count = new AtomicReference<>(count);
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
