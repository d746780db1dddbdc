package io.balsa.client.recipes;

import static java.util.concurrent.TimeUnit.MILLISECONDS;

import io.balsa.client.Listenable;
import io.balsa.client.Subscription;
import io.balsa.client.call.Listeners;
import io.balsa.client.internal.ClientRuntime;

import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/// Tells listeners whether a [LiveView] is current. A view becomes stale without any event, just
/// because time passes, so this polls, from its first listener until the view ends.
final class Freshness implements Listenable<Boolean> {
    private static final long POLL_NANOS = MILLISECONDS.toNanos(250);

    private final ClientRuntime runtime;
    private final BooleanSupplier isCurrent;
    private final BooleanSupplier hasEnded;
    private final AtomicBoolean isPolling = new AtomicBoolean();
    private final AtomicBoolean wasCurrent = new AtomicBoolean();
    private final Listeners<Boolean> listeners;

    /// The suppliers are called on the control thread.
    Freshness(ClientRuntime runtime, BooleanSupplier isCurrent, BooleanSupplier hasEnded) {
        this.runtime = runtime;
        this.isCurrent = isCurrent;
        this.hasEnded = hasEnded;
        this.listeners = new Listeners<>(runtime, wasCurrent::get);
    }

    @Override
    public Subscription onChange(Consumer<? super Boolean> listener, Executor executor) {
        if (!isPolling.getAndSet(true)) {
            poll();
        }
        return listeners.onChange(listener, executor);
    }

    private void poll() {
        var isLast = hasEnded.getAsBoolean();
        var now = isCurrent.getAsBoolean();
        if (wasCurrent.getAndSet(now) != now) {
            listeners.signal();
        }
        if (!isLast) {
            runtime.controlAfter(POLL_NANOS, this::poll);
        }
    }
}
