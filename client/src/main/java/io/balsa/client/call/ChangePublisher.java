package io.balsa.client.call;

import io.balsa.client.AsyncKeys;
import io.balsa.client.KeyChanges;
import io.balsa.client.KeyWatch;
import io.balsa.client.WatchQuery;

import org.jspecify.annotations.Nullable;

import java.util.concurrent.Flow;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicLong;

/// Gives each subscriber its own watch, and delivers only as many changes as it has requested.
public record ChangePublisher(AsyncKeys keys, WatchQuery query)
        implements Flow.Publisher<KeyChanges> {
    @Override
    public void subscribe(Flow.Subscriber<? super KeyChanges> subscriber) {
        var demand = new Demand();
        subscriber.onSubscribe(demand);
        var watch =
                keys.watch(
                        query,
                        changes -> {
                            if (demand.await()) {
                                subscriber.onNext(changes);
                            }
                        });
        demand.cancels(watch);
        Results.ignore(
                watch.end()
                        .whenComplete((nothing, failure) -> {
                            if (demand.isCancelled()) {
                                return;
                            }
                            if (failure == null) {
                                subscriber.onComplete();
                            } else {
                                subscriber.onError(FailureCauses.of(failure));
                            }
                        }));
    }

    /// A subscriber's outstanding demand. While it is zero, the watch blocks, and HTTP/2 flow
    /// control limits what the member sends.
    private static final class Demand implements Flow.Subscription {
        private final AtomicLong wanted = new AtomicLong();

        /// Wakes the watch. Before Java 24, waiting on a monitor would pin its virtual thread.
        private final Semaphore changed = new Semaphore(0);

        private volatile boolean isCancelled;
        private volatile @Nullable KeyWatch watch;

        @Override
        public void request(long count) {
            if (count <= 0) {
                cancel();
            } else if (wanted.getAndUpdate(old -> old + count < 0 ? Long.MAX_VALUE : old + count)
                    == 0) {
                changed.release();
            }
        }

        @Override
        public void cancel() {
            isCancelled = true;
            changed.release();
            var open = watch;
            if (open != null) {
                open.close();
            }
        }

        void cancels(KeyWatch open) {
            watch = open;
            if (isCancelled) {
                open.close();
            }
        }

        boolean isCancelled() {
            return isCancelled;
        }

        /// Waits for demand and consumes one unit. Called by one thread at a time.
        ///
        /// @return false if the subscription was cancelled
        boolean await() {
            changed.drainPermits();
            while (wanted.get() == 0 && !isCancelled) {
                changed.acquireUninterruptibly();
            }
            if (isCancelled) {
                return false;
            }
            wanted.updateAndGet(old -> old == Long.MAX_VALUE ? old : old - 1);
            return true;
        }
    }
}
