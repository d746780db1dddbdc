package io.balsa.client.recipes;

import io.balsa.client.AsyncKeys;
import io.balsa.client.Bytes;
import io.balsa.client.CallFailure;
import io.balsa.client.Condition;
import io.balsa.client.KeyValue;
import io.balsa.client.KvResponse.Committed;
import io.balsa.client.Operation;
import io.balsa.client.Transaction;
import io.balsa.client.call.BlockingCalls;
import io.balsa.client.call.FailureCauses;
import io.balsa.client.call.Results;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;

/// An atomic counter shared between processes, stored as decimal text. Initially 0. Thread-safe.
///
/// With Balsa, each change is applied exactly once. With etcd, a change may fail with an unknown
/// outcome.
public final class DistributedCounter {
    private final AsyncKeys keys;
    private final String name;

    DistributedCounter(AsyncKeys keys, String name) {
        this.keys = keys;
        this.name = name;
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
        var result = new CompletableFuture<Long>();
        attempt(difference, result);
        return result;
    }

    private void attempt(long difference, CompletableFuture<Long> result) {
        Results.ignore(
                keys.get(name)
                        .thenCompose(now -> addTo(now, difference))
                        .whenComplete((sum, thrown) -> {
                            if (thrown != null) {
                                result.completeExceptionally(FailureCauses.of(thrown));
                            } else if (sum.isPresent()) {
                                result.complete(sum.get());
                            } else if (!result.isDone()) {
                                attempt(difference, result);
                            }
                        }));
    }

    /// Completes with the new value, or empty after a conflicting update.
    private CompletableFuture<Optional<Long>> addTo(Optional<KeyValue> read, long difference) {
        var sum = Math.addExact(number(read), difference);
        return replace(read, sum).thenApply(isDone -> isDone ? Optional.of(sum) : Optional.empty());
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
