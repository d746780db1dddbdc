package io.balsa.client;

import io.balsa.client.call.FailureCauses;
import io.balsa.client.call.Results;

import org.jspecify.annotations.Nullable;

import java.util.concurrent.Flow;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicLong;

/// Gives each subscriber a watch, and as many of its changes as the subscriber has asked for.
record ChangePublisher(AsyncKeys keys, WatchQuery query) implements Flow.Publisher<KeyChanges> {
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

    /// How many more changes a subscriber wants. While it wants none, its watch stands still, and
    /// the member does not send it more than fits into a window of HTTP/2.
    private static final class Demand implements Flow.Subscription {
        private final AtomicLong wanted = new AtomicLong();

        /// Wakes the watch. Before Java 24, a wait at a monitor would pin its virtual thread.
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

        /// Waits until the subscriber wants one more. One thread calls it at a time.
        ///
        /// @return does it?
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
