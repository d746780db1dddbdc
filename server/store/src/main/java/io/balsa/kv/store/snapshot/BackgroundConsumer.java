package io.balsa.kv.store.snapshot;

import io.balsa.kv.store.model.KeyValue;
import io.balsa.kv.store.mvcc.MvccStore.Source;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
import java.util.function.Consumer;

/// Feeds key-values to a consumer on another thread, in order, while this thread decodes the next
/// ones. This shortens the startup of a large store. Small inputs stay on this thread.
final class BackgroundConsumer {
    private static final Executor BACKGROUND = Thread::startVirtualThread;
    private static final int BATCH_SIZE = 1024;
    private static final int BATCHES_MAX = 8;

    private final Consumer<KeyValue> consumer;
    private final Semaphore capacity = new Semaphore(BATCHES_MAX);
    private List<KeyValue> batch = new ArrayList<>();
    private CompletableFuture<?> taken = CompletableFuture.completedFuture(null);

    private BackgroundConsumer(Consumer<KeyValue> consumer) {
        this.consumer = consumer;
    }

    /// Wraps a source. Exceptions of the consumer are rethrown on the calling thread.
    static Source of(Source source) {
        return consumer -> {
            var pipeline = new BackgroundConsumer(consumer);
            try {
                source.forEach(pipeline::add);
            } finally {
                pipeline.settle();
            }
            pipeline.end();
        };
    }

    private void add(KeyValue keyValue) {
        batch.add(keyValue);
        if (batch.size() == BATCH_SIZE) {
            capacity.acquireUninterruptibly();
            throwFailure();
            var full = batch;
            batch = new ArrayList<>(BATCH_SIZE);
            taken =
                    taken.thenRunAsync(() -> full.forEach(consumer), BACKGROUND)
                            .whenComplete((_, _) -> capacity.release());
        }
    }

    /// Waits until the consumer is idle.
    private void settle() {
        taken.handle((_, _) -> true).join();
    }

    private void end() {
        throwFailure();
        batch.forEach(consumer);
    }

    private void throwFailure() {
        if (taken.isCompletedExceptionally()) {
            switch (taken.exceptionNow()) {
                case RuntimeException failure -> throw failure;
                case Error failure -> throw failure;
                case Throwable impossible -> throw new IllegalStateException(impossible);
            }
        }
    }
}
