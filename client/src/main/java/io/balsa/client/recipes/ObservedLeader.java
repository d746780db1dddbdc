package io.balsa.client.recipes;

import static java.util.Comparator.comparingLong;

import io.balsa.client.KeyValue;
import io.balsa.client.Listenable;
import io.balsa.client.Subscription;
import io.balsa.client.call.Listeners;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/// The leader of an [Election], kept up to date. It caches the keys of all candidates. Thread-safe.
public final class ObservedLeader implements LiveView<Optional<KeyValue>> {
    private final CachedPrefix candidates;
    private final Listeners<Optional<KeyValue>> listeners;

    private ObservedLeader(Recipes recipes, Queue queue) {
        this.candidates = new CachedPrefix(recipes, queue.prefix(), queue::contains);
        this.listeners = new Listeners<>(recipes.runtime(), this::current);
    }

    static CompletableFuture<ObservedLeader> open(Recipes recipes, Queue queue) {
        var leader = new ObservedLeader(recipes, queue);
        return leader.candidates.open(leader, leader.listeners::signal);
    }

    /// The leader's key, as in [Election#leader]; empty if there is no leader.
    public Optional<KeyValue> current() {
        return candidates.state().keyValues().values().stream()
                .min(comparingLong(KeyValue::createRevision));
    }

    @Override
    public Subscription onChange(Consumer<? super Optional<KeyValue>> listener, Executor executor) {
        return listeners.onChange(listener, executor);
    }

    @Override
    public boolean isCurrent() {
        return candidates.isCurrent();
    }

    @Override
    public Listenable<Boolean> freshness() {
        return candidates.freshness();
    }

    @Override
    public void close() {
        candidates.close();
    }
}
