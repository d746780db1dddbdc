package io.balsa.client.recipes;

import static java.util.Objects.requireNonNull;

import io.balsa.client.AsyncKeys;
import io.balsa.client.Bytes;
import io.balsa.client.CallFailure;
import io.balsa.client.Condition;
import io.balsa.client.FailureReason;
import io.balsa.client.KeyValue;
import io.balsa.client.KvResponse.Committed;
import io.balsa.client.Operation;
import io.balsa.client.Transaction;
import io.balsa.client.call.BlockingCalls;
import io.balsa.client.call.CallContext;
import io.balsa.client.call.FailureCauses;
import io.balsa.client.call.Results;
import io.balsa.client.internal.ClientRuntime;

import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;

/// An atomic counter shared between processes, stored as decimal text. Initially 0. Thread-safe.
///
/// With Balsa, each change is applied exactly once. With etcd, a change may fail with an unknown
/// outcome.
public final class DistributedCounter {
    private final AsyncKeys keys;
    private final ClientRuntime runtime;
    private final Duration timeout;
    private final String name;

    /// The additions that wait for the next update, for each counter that the client is updating.
    /// Guarded by itself. Separate updates would conflict: n of them would take n² attempts.
    private final Map<String, List<Addition>> waiting;

    record Addition(long difference, long since, CompletableFuture<Long> result) {}

    DistributedCounter(
            AsyncKeys keys,
            CallContext callContext,
            String name,
            Map<String, List<Addition>> waiting) {
        this.keys = keys;
        this.runtime = callContext.runtime();
        this.timeout = callContext.options().timeout();
        this.name = name;
        this.waiting = waiting;
    }

    public long get() {
        return number(read());
    }

    /// Adds a number, which may be negative.
    ///
    /// @return the new value
    /// @throws ArithmeticException on overflow
    public long add(long difference) {
        var sum = addAsync(difference);
        try {
            return BlockingCalls.change(sum);
        } catch (CallFailure failure) {
            // An overflow or a non-numeric value is not a call failure.
            throw failure.getCause() instanceof ExecutionException wrapped
                            && wrapped.getCause() instanceof RuntimeException own
                    ? own
                    : failure;
        } finally {
            sum.cancel(false);
        }
    }

    /// The non-blocking form of [#add]. Cancelling the future stops the retries, but the last
    /// attempt may still succeed.
    public CompletableFuture<Long> addAsync(long difference) {
        var addition = new Addition(difference, runtime.nanoTime(), new CompletableFuture<>());
        if (enqueue(addition)) {
            runtime.start(() -> update(List.of()));
        }
        return addition.result;
    }

    /// Returns whether no update is running.
    private boolean enqueue(Addition addition) {
        synchronized (waiting) {
            var isFirst = !waiting.containsKey(name);
            waiting.computeIfAbsent(name, any -> new ArrayList<>()).add(addition);
            return isFirst;
        }
    }

    /// An empty batch ends the updates.
    private List<Addition> nextBatch(List<Addition> conflicted) {
        synchronized (waiting) {
            var batch = new ArrayList<>(conflicted);
            batch.addAll(requireNonNull(waiting.put(name, new ArrayList<>())));
            batch.removeIf(addition -> addition.result.isDone());
            if (batch.isEmpty()) {
                waiting.remove(name);
            }
            return batch;
        }
    }

    /// Applies all waiting additions with one read and one write.
    private void update(List<Addition> conflicted) {
        var batch = nextBatch(conflicted);
        if (batch.isEmpty()) {
            return;
        }
        Results.ignore(
                CompletableFuture.completedFuture(name)
                        .thenCompose(keys::get)
                        .thenCompose(read -> addTo(read, batch))
                        .exceptionally(thrown -> {
                            batch.forEach(addition -> fail(addition, FailureCauses.of(thrown)));
                            return List.of();
                        })
                        .thenAcceptAsync(this::update, runtime::start));
    }

    /// Completes with the additions to repeat.
    private CompletableFuture<List<Addition>> addTo(Optional<KeyValue> read, List<Addition> batch) {
        var sums = new LinkedHashMap<Addition, Long>();
        var sum = number(read);
        for (var addition : batch) {
            try {
                sum = Math.addExact(sum, addition.difference);
                sums.put(addition, sum);
            } catch (ArithmeticException overflow) {
                fail(addition, overflow);
            }
        }
        if (sums.isEmpty()) {
            return CompletableFuture.completedFuture(List.of());
        }
        return replace(read, sum).thenApply(isDone -> onWritten(sums, isDone));
    }

    /// Each result gets a task of its own, because its callbacks may block.
    private List<Addition> onWritten(Map<Addition, Long> sums, boolean isDone) {
        var repeated = new ArrayList<Addition>();
        sums.forEach((addition, sum) -> {
            if (isDone) {
                runtime.start(() -> addition.result.complete(sum));
            } else if (runtime.nanoTime() - addition.since < timeout.toNanos()) {
                repeated.add(addition);
            } else {
                var message =
                        "timed out after %d ms: other clients keep changing the counter %s"
                                .formatted(timeout.toMillis(), name);
                fail(addition, new CallFailure(FailureReason.TIMED_OUT, message, false));
            }
        });
        return repeated;
    }

    private void fail(Addition addition, Throwable cause) {
        runtime.start(() -> addition.result.completeExceptionally(cause));
    }

    /// Sets the counter if it has the expected value.
    ///
    /// @return whether it was set
    public boolean compareAndSet(long expected, long update) {
        while (true) {
            var now = read();
            if (number(now) != expected) {
                return false;
            }
            if (BlockingCalls.change(replace(now, update))) {
                return true;
            }
        }
    }

    private Optional<KeyValue> read() {
        return BlockingCalls.read(keys.get(name));
    }

    private long number(Optional<KeyValue> keyValue) {
        try {
            return keyValue.map(found -> Long.parseLong(found.text())).orElse(0L);
        } catch (NumberFormatException other) {
            throw new IllegalStateException(
                    "the value of key %s is not a number".formatted(name), other);
        }
    }

    private CompletableFuture<Boolean> replace(Optional<KeyValue> read, long update) {
        var since = read.map(KeyValue::modRevision).orElse(0L);
        var change =
                Transaction.when(Condition.unchangedSince(Bytes.of(name), since))
                        .then(Operation.put(name, "" + update));
        return keys.commit(change).thenApply(Committed::succeeded);
    }
}
