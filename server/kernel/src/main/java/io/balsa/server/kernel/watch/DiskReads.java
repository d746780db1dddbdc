package io.balsa.server.kernel.watch;

import io.balsa.kv.store.files.Pin;
import io.balsa.server.kernel.watch.EventBatch.SharedPin;

import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Supplier;

/// What the hub needs to read changes that are not in memory: pins, and threads that may block.
/// Thread-safe.
final class DiskReads {
    private final Supplier<Pin> pins;
    private final Executor threads;

    /// The pins of the reads in progress, which never finish if the hub is closed.
    private final Set<SharedPin> held = ConcurrentHashMap.newKeySet();

    DiskReads(Supplier<Pin> pins, Executor threads) {
        this.pins = pins;
        this.threads = threads;
    }

    SharedPin pin() {
        var pin = new SharedPin(pins.get());
        held.add(pin);
        return pin;
    }

    void unpin(SharedPin pin) {
        if (held.remove(pin)) {
            pin.release();
        }
    }

    /// Runs `read` on another thread, and then passes its result to `next` on the hub's.
    ///
    /// @param hub runs a task on the hub's thread, where an unexpected failure is thrown
    <T> void execute(Supplier<T> read, Executor hub, Consumer<T> next) {
        var outcome = CompletableFuture.supplyAsync(read, threads);
        var _ = outcome.whenComplete((_, _) -> hub.execute(() -> next.accept(outcome.resultNow())));
    }

    void close() {
        held.forEach(this::unpin);
    }
}
