package io.balsa.client.watch;

import static io.balsa.client.BalsaClient.ConnectionState.CLOSED;
import static io.balsa.client.BalsaClient.ConnectionState.CONNECTED;
import static io.balsa.client.BalsaClient.ConnectionState.CONNECTING;
import static io.balsa.client.BalsaClient.ConnectionState.LOST;
import static io.balsa.client.BalsaClient.ConnectionState.RECONNECTED;
import static io.balsa.client.BalsaClient.ConnectionState.SUSPENDED;

import io.balsa.client.BalsaClient.ConnectionState;
import io.balsa.client.Listenable;
import io.balsa.client.Subscription;
import io.balsa.client.call.CallContext;
import io.balsa.client.call.Listeners;
import io.balsa.client.call.SerialExecutor;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/// Derives the [ConnectionState] from what happens to the watch stream, which has the heartbeat.
final class ConnectionMonitor implements Listenable<ConnectionState> {
    private final SerialExecutor executor;
    private final Runnable connect;
    private final long timeoutNanos;
    private final Listeners<ConnectionState> listeners;
    private final Set<Subscription> subscriptions = ConcurrentHashMap.newKeySet();
    private volatile ConnectionState state = CONNECTING;

    /// Tells a timer whether the state has changed since it was set.
    private long changeCount;

    /// @param connect opens the stream, unless it is open
    ConnectionMonitor(CallContext callContext, SerialExecutor executor, Runnable connect) {
        this.executor = executor;
        this.connect = connect;
        this.timeoutNanos = callContext.options().timeout().toNanos();
        this.listeners = new Listeners<>(callContext.runtime(), () -> state);
    }

    @Override
    public Subscription onChange(Consumer<? super ConnectionState> listener, Executor on) {
        var subscription = listeners.onChange(listener, on);
        subscriptions.add(subscription);
        executor.execute(connect);
        return () -> {
            subscriptions.remove(subscription);
            subscription.close();
        };
    }

    boolean hasListeners() {
        return !subscriptions.isEmpty();
    }

    void onConnected() {
        if (state != CONNECTED) {
            enter(state == CONNECTING ? CONNECTED : RECONNECTED);
        }
    }

    /// The first timer of an outage ends it as [ConnectionState#LOST], and so outdates the others.
    void onDisconnected() {
        if (state == CONNECTED || state == RECONNECTED) {
            enter(SUSPENDED);
        }
        if (state == LOST) {
            return;
        }
        var since = changeCount;
        executor.executeAfter(
                timeoutNanos,
                () -> {
                    if (changeCount == since) {
                        enter(LOST);
                    }
                });
    }

    /// Without a stream, nothing is known.
    void onIdle() {
        enter(CONNECTING);
    }

    void onClosed() {
        enter(CLOSED);
    }

    private void enter(ConnectionState next) {
        if (state != CLOSED) {
            state = next;
            changeCount++;
            listeners.signal();
        }
    }
}
