package io.balsa.client.watch;

import io.balsa.client.KeyChanges;
import io.balsa.client.call.FailureCauses;
import io.balsa.client.call.Results;

import org.jspecify.annotations.Nullable;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Flow;
import java.util.function.Consumer;
import java.util.function.Function;

/// Gives each subscriber its own watch, and delivers only as many changes as it has requested.
///
/// @param watches starts a watch that has no demand yet
public record ChangePublisher(Function<Consumer<KeyChanges>, Watch> watches)
        implements Flow.Publisher<KeyChanges> {
    @Override
    public void subscribe(Flow.Subscriber<? super KeyChanges> subscriber) {
        var subscription = new ChangeSubscription(subscriber);
        subscriber.onSubscribe(subscription);
        subscription.start(watches.apply(subscription::deliver));
    }

    private static final class ChangeSubscription implements Flow.Subscription {
        private final Flow.Subscriber<? super KeyChanges> subscriber;

        /// Holds back the requests from `onSubscribe`, which must return before the first change.
        private final CompletableFuture<Watch> watch = new CompletableFuture<>();

        ChangeSubscription(Flow.Subscriber<? super KeyChanges> subscriber) {
            this.subscriber = subscriber;
        }

        void start(Watch started) {
            watch.complete(started);
            Results.ignore(started.end().exceptionally(this::fail));
        }

        /// A subscriber that throws has broken its contract, and counts as cancelled.
        void deliver(KeyChanges changes) {
            try {
                subscriber.onNext(changes);
            } catch (RuntimeException | Error failure) {
                cancel();
                throw failure;
            }
        }

        private @Nullable Void fail(Throwable failure) {
            subscriber.onError(FailureCauses.of(failure));
            return null;
        }

        @Override
        public void request(long count) {
            if (count <= 0) {
                cancel();
            } else {
                Results.ignore(watch.thenAccept(started -> started.request(count)));
            }
        }

        @Override
        public void cancel() {
            Results.ignore(watch.thenAccept(Watch::close));
        }
    }
}
