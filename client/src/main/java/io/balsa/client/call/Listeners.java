package io.balsa.client.call;

import io.balsa.client.Listenable;
import io.balsa.client.Subscription;
import io.balsa.client.internal.ClientRuntime;

import org.jspecify.annotations.Nullable;

import java.lang.System.Logger.Level;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Supplier;

/// The listeners of one state, called as [Listenable] promises. Thread-safe.
///
/// Nothing is queued: each listener reads the latest state when its turn comes. Executors are user
/// code too, and may run a task in place, so they are only ever called from a worker thread.
public final class Listeners<T> implements Listenable<T> {
    private final ClientRuntime runtime;
    private final Supplier<T> state;
    private final List<Delivery> deliveries = new CopyOnWriteArrayList<>();

    /// @param state called on the listeners' threads
    public Listeners(ClientRuntime runtime, Supplier<T> state) {
        this.runtime = runtime;
        this.state = state;
    }

    /// Calls a listener on this thread, and logs its failure.
    public static <T> void call(ClientRuntime runtime, Consumer<? super T> listener, T value) {
        try {
            listener.accept(value);
        } catch (Throwable failure) {
            runtime.log(Level.WARNING, "a listener failed: " + failure, failure);
        }
    }

    @Override
    public Subscription onChange(Consumer<? super T> listener, Executor executor) {
        var delivery = new Delivery(listener, executor, null);
        deliveries.add(delivery);
        delivery.signal();
        return delivery;
    }

    /// Adds a listener that knows the present state, before anything can change it.
    public Subscription onChangeFrom(T known, Consumer<? super T> listener) {
        var delivery = new Delivery(listener, Runnable::run, known);
        deliveries.add(delivery);
        return delivery;
    }

    /// Reports that the state may have changed. Never blocks, and runs no user code.
    public void signal() {
        deliveries.forEach(Delivery::signal);
    }

    private final class Delivery implements Subscription {
        private final Consumer<? super T> listener;
        private final Executor executor;

        /// The signals that are not handled yet. The first one starts a turn.
        private final AtomicInteger signals = new AtomicInteger();

        private volatile boolean isClosed;

        /// Only touched during a turn.
        private @Nullable T delivered;

        Delivery(Consumer<? super T> listener, Executor executor, @Nullable T delivered) {
            this.listener = listener;
            this.executor = executor;
            this.delivered = delivered;
        }

        void signal() {
            if (signals.getAndIncrement() == 0) {
                runtime.start(this::submit);
            }
        }

        private void submit() {
            try {
                executor.execute(this::takeTurn);
            } catch (RuntimeException rejection) {
                signals.set(0);
                runtime.log(Level.WARNING, "a listener's executor failed: " + rejection, rejection);
            }
        }

        private void takeTurn() {
            var handled = signals.get();
            call(runtime, this::deliver, state);
            if (signals.addAndGet(-handled) > 0) {
                runtime.start(this::submit);
            }
        }

        private void deliver(Supplier<T> source) {
            var latest = source.get();
            if (!isClosed && !latest.equals(delivered)) {
                delivered = latest;
                listener.accept(latest);
            }
        }

        @Override
        public void close() {
            isClosed = true;
            deliveries.remove(this);
        }
    }
}
