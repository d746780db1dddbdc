package io.balsa.client.recipes;

import io.balsa.client.LeaseState;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;

/// Forwards a lease's state changes to the listeners of the lock that uses it.
final class StateListeners implements Consumer<LeaseState> {
    private final List<Consumer<LeaseState>> listeners = new CopyOnWriteArrayList<>();

    void add(Consumer<LeaseState> listener) {
        listeners.add(listener);
    }

    @Override
    public void accept(LeaseState state) {
        listeners.forEach(listener -> listener.accept(state));
    }
}
