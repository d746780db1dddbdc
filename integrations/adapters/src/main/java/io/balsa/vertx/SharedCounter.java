package io.balsa.vertx;

import io.balsa.client.recipes.DistributedCounter;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.shareddata.Counter;

import java.util.Objects;
import java.util.concurrent.Callable;

/// Adapts a [DistributedCounter] to Vert.x.
record SharedCounter(Vertx vertx, DistributedCounter number) implements Counter {
    private <T> Future<T> blocking(Callable<T> work) {
        return vertx.executeBlocking(work, false).map(Objects::requireNonNull);
    }

    @Override
    public Future<Long> get() {
        return blocking(number::get);
    }

    @Override
    public Future<Long> incrementAndGet() {
        return addAndGet(1);
    }

    @Override
    public Future<Long> getAndIncrement() {
        return getAndAdd(1);
    }

    @Override
    public Future<Long> decrementAndGet() {
        return addAndGet(-1);
    }

    @Override
    public Future<Long> addAndGet(long value) {
        return blocking(() -> number.add(value));
    }

    @Override
    public Future<Long> getAndAdd(long value) {
        return addAndGet(value).map(sum -> sum - value);
    }

    @Override
    public Future<Boolean> compareAndSet(long expected, long value) {
        return blocking(() -> number.compareAndSet(expected, value));
    }
}
