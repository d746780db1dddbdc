package io.balsa.kv.store.snapshot;

import io.balsa.kv.store.model.KeyValue;
import io.balsa.kv.store.mvcc.MvccStore.Source;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
import java.util.function.Consumer;

/// Passes pairs to a consumer on another thread, in order, while this one reads the next. A start
/// with a gigabyte waits for both. Few pairs are passed on this thread.
final class Pipeline {
    private static final Executor ELSEWHERE = Thread::startVirtualThread;
    private static final int BATCH_PAIRS = 1024;
    private static final int BATCHES_MAX = 8;

    private final Consumer<KeyValue> taker;
    private final Semaphore room = new Semaphore(BATCHES_MAX);
    private List<KeyValue> batch = new ArrayList<>();
    private CompletableFuture<?> taken = CompletableFuture.completedFuture(null);

    private Pipeline(Consumer<KeyValue> taker) {
        this.taker = taker;
    }

    /// The same pairs. What the consumer throws is thrown here.
    static Source of(Source source) {
        return taker -> {
            var pipeline = new Pipeline(taker);
            try {
                source.forEach(pipeline::add);
            } finally {
                pipeline.settle();
            }
            pipeline.end();
        };
    }

    private void add(KeyValue pair) {
        batch.add(pair);
        if (batch.size() == BATCH_PAIRS) {
            room.acquireUninterruptibly();
            throwFailure();
            var full = batch;
            batch = new ArrayList<>(BATCH_PAIRS);
            taken =
                    taken.thenRunAsync(() -> full.forEach(taker), ELSEWHERE)
                            .whenComplete((_, _) -> room.release());
        }
    }

    /// Waits until nobody uses the consumer any more.
    private void settle() {
        taken.handle((_, _) -> true).join();
    }

    private void end() {
        throwFailure();
        batch.forEach(taker);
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
