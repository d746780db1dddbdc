package io.balsa.server.service.watch;

import io.balsa.kv.store.files.Pin;

import java.util.concurrent.atomic.AtomicInteger;

/// A [Pin] that stays open until each of its holders has released it. Thread-safe.
final class SharedPin {
    private final Pin pin;
    private final AtomicInteger holders = new AtomicInteger(1);

    SharedPin(Pin pin) {
        this.pin = pin;
    }

    void retain() {
        holders.incrementAndGet();
    }

    /// Each holder calls it once.
    void release() {
        if (holders.decrementAndGet() == 0) {
            pin.close();
        }
    }
}
