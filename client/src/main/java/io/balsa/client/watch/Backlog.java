package io.balsa.client.watch;

import io.balsa.client.call.Listeners;
import io.balsa.client.internal.ClientRuntime;
import io.balsa.wire.etcd.WatchResponse;

import org.jspecify.annotations.Nullable;

import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

/// The responses that wait for the listener of one watch. It delivers them in order, one at a time,
/// as far as there is demand. Thread-safe.
final class Backlog {
    private static final long BYTES_MAX = 4 << 20;

    /// Once all backlogs of a client have this much, each may have only [#BYTES_MAX_IF_SCARCE].
    private static final long TOTAL_BYTES_MAX = 64 << 20;

    private static final long BYTES_MAX_IF_SCARCE = 4 << 10;

    /// Roughly what the objects of a response, or of an event, need beside their data.
    private static final long OVERHEAD_BYTES = 256;

    private final ClientRuntime runtime;
    private final Consumer<WatchResponse> listener;
    private final Executor executor;
    private final AtomicLong totalBytes;
    private final CompletableFuture<Void> end = new CompletableFuture<>();

    // The fields below are guarded by this.
    private final Queue<WatchResponse> responses = new ArrayDeque<>(1);
    private long bytes;
    private long demand;
    private boolean isDelivering;
    private boolean isClosed;
    private @Nullable Throwable failure;
    private @Nullable Runnable onEmpty;

    /// @param totalBytes the size of all backlogs of the client
    Backlog(
            ClientRuntime runtime,
            Consumer<WatchResponse> listener,
            Executor executor,
            AtomicLong totalBytes) {
        this.runtime = runtime;
        this.listener = listener;
        this.executor = executor;
        this.totalBytes = totalBytes;
    }

    CompletableFuture<Void> end() {
        return end;
    }

    /// Accepts a response in any case, so that a watch makes progress however large they are.
    ///
    /// @return false if the backlog was full already: add no more until it is empty
    boolean add(WatchResponse response) {
        boolean hadRoom;
        synchronized (this) {
            hadRoom =
                    bytes < (totalBytes.get() < TOTAL_BYTES_MAX ? BYTES_MAX : BYTES_MAX_IF_SCARCE);
            if (!isClosed) {
                responses.add(response);
                count(sizeOf(response));
            }
        }
        deliver();
        return hadRoom;
    }

    /// Runs a short task once, when the listener has taken all responses.
    synchronized void whenEmpty(Runnable task) {
        if (responses.isEmpty()) {
            task.run();
        } else {
            onEmpty = task;
        }
    }

    /// @param count [Long#MAX_VALUE] for unlimited demand
    void request(long count) {
        synchronized (this) {
            demand = demand + count < 0 ? Long.MAX_VALUE : demand + count;
        }
        deliver();
    }

    /// Ends with a failure, after the responses.
    synchronized void fail(Throwable cause) {
        if (failure == null) {
            failure = cause;
            endIfDrained();
        }
    }

    /// Drops the responses, and ends with a failure as soon as the listener is not running.
    synchronized void abort(Throwable cause) {
        clear();
        failure = null;
        fail(cause);
    }

    /// Ends the delivery. Takes no lock, because the application's threads call it.
    void close() {
        end.complete(null);
    }

    synchronized void clear() {
        isClosed = true;
        responses.clear();
        count(-bytes);
    }

    private void count(long more) {
        bytes += more;
        totalBytes.addAndGet(more);
    }

    private static long sizeOf(WatchResponse response) {
        return response.getSerializedSize() + OVERHEAD_BYTES * (1 + response.getEventsCount());
    }

    /// The executor is user code too, and may block or run the task in place.
    private void deliver() {
        if (beginDelivering()) {
            runtime.start(this::submit);
        }
    }

    private void submit() {
        try {
            executor.execute(this::deliverAll);
        } catch (RuntimeException rejection) {
            synchronized (this) {
                isDelivering = false;
                abort(rejection);
            }
        }
    }

    private synchronized boolean beginDelivering() {
        var begins = !isDelivering && demand > 0 && !responses.isEmpty();
        isDelivering |= begins;
        return begins;
    }

    private void deliverAll() {
        for (var response = take(); response != null; response = take()) {
            Listeners.call(runtime, listener, response);
        }
    }

    /// Null ends the delivery.
    private synchronized @Nullable WatchResponse take() {
        if (demand == 0 || responses.isEmpty() || end.isDone()) {
            isDelivering = false;
            endIfDrained();
            return null;
        }
        if (demand != Long.MAX_VALUE) {
            demand--;
        }
        var response = responses.remove();
        count(-sizeOf(response));
        if (responses.isEmpty() && onEmpty != null) {
            onEmpty.run();
            onEmpty = null;
        }
        return response;
    }

    private void endIfDrained() {
        var cause = failure;
        if (cause != null && !isDelivering && responses.isEmpty()) {
            runtime.start(() -> end.completeExceptionally(cause));
        }
    }
}
