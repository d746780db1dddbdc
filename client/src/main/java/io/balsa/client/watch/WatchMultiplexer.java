package io.balsa.client.watch;

import static io.balsa.client.BalsaClient.ConnectionState.CLOSED;
import static io.balsa.client.BalsaClient.ConnectionState.CONNECTED;
import static io.balsa.client.BalsaClient.ConnectionState.CONNECTING;
import static io.balsa.client.BalsaClient.ConnectionState.LOST;
import static io.balsa.client.BalsaClient.ConnectionState.RECONNECTED;
import static io.balsa.client.BalsaClient.ConnectionState.SUSPENDED;

import io.balsa.client.BalsaClient.ConnectionState;
import io.balsa.client.CallFailure;
import io.balsa.client.Endpoint;
import io.balsa.client.FailureReason;
import io.balsa.client.Listenable;
import io.balsa.client.Subscription;
import io.balsa.client.call.CallContext;
import io.balsa.client.call.CallRequest.Target;
import io.balsa.client.call.Listeners;
import io.balsa.client.call.SerialExecutor;
import io.balsa.wire.etcd.WatchCreateRequest;
import io.balsa.wire.etcd.WatchResponse;

import org.jspecify.annotations.Nullable;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

/// Runs all watches of a client over one stream, and moves that stream to another member when its
/// member fails or falls silent.
///
///     member ─► WatchStream ─► Watch ─► Backlog ─► listener
///               (one)          (one of each per watch)
///
/// **Position.** A [Watch] knows the next revision that it needs. So it can leave a stream and join
/// one at any time, without a gap or a duplicate. That one step serves for a failover, for a member
/// at capacity, and for backpressure.
///
/// **Backpressure.** HTTP/2 flow control would stop all watches of the stream, so the stream is
/// always read. A watch whose [Backlog] is full leaves it, and joins again when its listener has
/// caught up. Meanwhile the cluster's history is its buffer.
///
/// **Threads.** One serial executor touches everything in this package but the backlogs. It runs no
/// user code. It is not the control thread, so that a flood of events cannot delay a lease renewal.
///
/// The stream is open while there are watches, or listeners of the [ConnectionState].
public final class WatchMultiplexer {
    private static final Target ANY_MEMBER = new Target.AnyMember();

    private final CallContext callContext;
    private final SerialExecutor executor;
    private final ConnectionMonitor monitor;
    private final AtomicLong backlogBytes = new AtomicLong();
    private final Set<Watch> watches = new LinkedHashSet<>();
    private @Nullable WatchConnection stream;
    private boolean isBackingOff;
    private int failureCount;

    public WatchMultiplexer(CallContext callContext) {
        this.callContext = callContext;
        this.executor = new SerialExecutor(callContext.runtime());
        this.monitor = new ConnectionMonitor(callContext, executor, this::connectIfNeeded);
    }

    /// Starts a watch. Thread-safe.
    ///
    /// @param listener receives the responses with events, and the progress notifications
    /// @param listenerExecutor is called on a worker thread
    /// @param demand how many responses the listener accepts before [Watch#request]
    /// @param seen a revision that the caller has read from the cluster, or 0
    public Watch watch(
            WatchCreateRequest request,
            Consumer<WatchResponse> listener,
            Executor listenerExecutor,
            long demand,
            long seen) {
        var backlog = new Backlog(callContext.runtime(), listener, listenerExecutor, backlogBytes);
        backlog.request(demand);
        var watch = new Watch(this, request, backlog, seen);
        executor.execute(() -> {
            watches.add(watch);
            attach(watch);
        });
        return watch;
    }

    /// Thread-safe.
    public Listenable<ConnectionState> connection() {
        return monitor;
    }

    /// Ends all watches, after the client's connections were closed. Thread-safe.
    public void close() {
        executor.execute(this::endAll);
    }

    CallContext callContext() {
        return callContext;
    }

    SerialExecutor executor() {
        return executor;
    }

    /// Lets a watch join the stream, now or as soon as there is one.
    void attach(Watch watch) {
        if (!watches.contains(watch) || watch.isPaused()) {
            return;
        }
        if (stream == null) {
            connectIfNeeded();
        } else {
            stream.add(watch);
        }
    }

    void detach(Watch watch) {
        if (stream != null) {
            stream.remove(watch);
        }
    }

    void remove(Watch watch) {
        watches.remove(watch);
        detach(watch);
    }

    void requestProgress(Watch watch) {
        if (stream != null) {
            stream.requestProgress(watch);
        }
    }

    private void connectIfNeeded() {
        if (stream == null && !isBackingOff) {
            connect(callContext.endpointSelector().preferred());
        }
    }

    private void connect(Endpoint endpoint) {
        isBackingOff = false;
        if (closeIfIdle()) {
            return;
        }
        try {
            stream = new WatchConnection(this, callContext.connections().to(endpoint), endpoint);
        } catch (CallFailure closed) {
            endAll();
            return;
        }
        stream.start();
        watches.forEach(this::attach);
    }

    /// Returns whether nothing needs a stream.
    boolean closeIfIdle() {
        if (!watches.isEmpty() || monitor.hasListeners()) {
            return false;
        }
        closeStream();
        failureCount = 0;
        monitor.onIdle();
        return true;
    }

    private void closeStream() {
        if (stream != null) {
            stream.close();
            stream = null;
        }
    }

    /// The member of a new stream has served a request.
    void onConnected(Endpoint endpoint) {
        callContext.endpointSelector().onSuccess(ANY_MEMBER, endpoint);
        monitor.onConnected();
    }

    /// A member may accept a stream and fail it right away. So the backoff is reset only once a
    /// stream has lasted from one heartbeat to the next.
    void onStable() {
        failureCount = 0;
    }

    /// The stream has failed. Its watches resume on the next member.
    void onFailure(Endpoint endpoint, CallFailure failure) {
        closeStream();
        if (callContext.connections().isClosed()) {
            endAll();
            return;
        }
        if (failure.reason() != FailureReason.LOGIN_EXPIRED) {
            monitor.onDisconnected();
        }
        var selector = callContext.endpointSelector();
        var next = selector.next(ANY_MEMBER, endpoint, failure);
        var delay =
                selector.pauseNanos(ANY_MEMBER, ++failureCount, callContext.options().backoff());
        List.copyOf(watches).forEach(watch -> watch.endUnlessRetried(failure, delay));
        if (delay > 0) {
            callContext.connections().resetBackoff();
        }
        isBackingOff = true;
        executor.executeAfter(delay, () -> connect(next == null ? endpoint : next));
    }

    private void endAll() {
        closeStream();
        monitor.onClosed();
        var closed = new CallFailure(FailureReason.CLOSED, "the client was closed", false);
        List.copyOf(watches).forEach(watch -> watch.abort(closed));
    }

    /// Derives the [ConnectionState] from what happens to the watch stream, which has the
    /// heartbeat.
    static final class ConnectionMonitor implements Listenable<ConnectionState> {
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

        /// The first timer of an outage ends it as [ConnectionState#LOST], and so outdates the
        /// others.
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
}
