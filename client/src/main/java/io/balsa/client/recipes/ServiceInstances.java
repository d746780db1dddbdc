package io.balsa.client.recipes;

import io.balsa.client.Bytes;
import io.balsa.client.KeyValue;
import io.balsa.client.Listenable;
import io.balsa.client.Subscription;
import io.balsa.client.call.Listeners;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;

/// The locally cached instances of a service. Thread-safe.
public final class ServiceInstances implements LiveView<List<ServiceInstance>> {
    private final String service;
    private final Bytes prefix;
    private final CachedPrefix cache;
    private final Listeners<List<ServiceInstance>> listeners;
    private final AtomicInteger turn = new AtomicInteger();
    private volatile @Nullable Parsed parsed;

    private record Parsed(CachedPrefix.State state, List<ServiceInstance> instances) {}

    private ServiceInstances(Recipes recipes, String service, Bytes prefix) {
        this.service = service;
        this.prefix = prefix;
        this.cache = new CachedPrefix(recipes, prefix, this::isInstance);
        this.listeners = new Listeners<>(recipes.runtime(), this::all);
    }

    static CompletableFuture<ServiceInstances> open(Recipes recipes, String service, Bytes prefix) {
        var instances = new ServiceInstances(recipes, service, prefix);
        return instances.cache.open(instances, instances.listeners::signal);
    }

    /// Plain keys, locks and other registries may have the same prefix. An instance without a lease
    /// is recognized by its JSON object, whose address differs from the whole value.
    private boolean isInstance(KeyValue keyValue) {
        return keyValue.key().isText()
                && keyValue.value().isText()
                && !id(keyValue).contains("/")
                && !Queue.isEntry(keyValue)
                && (keyValue.lease() != 0 || !instance(keyValue).address().equals(keyValue.text()));
    }

    private String id(KeyValue keyValue) {
        return keyValue.key().slice(prefix.size()).text();
    }

    private ServiceInstance instance(KeyValue keyValue) {
        return InstanceFormat.read(service, id(keyValue), keyValue.text());
    }

    /// The instances in the order of their ids. They are parsed once for each change.
    @SuppressWarnings("ReferenceEquality") // The cache returns the same state until it changes.
    public List<ServiceInstance> all() {
        var state = cache.state();
        var known = parsed;
        if (known == null || known.state != state) {
            known =
                    new Parsed(
                            state,
                            state.keyValues().values().stream().map(this::instance).toList());
            parsed = known;
        }
        return known.instances;
    }

    /// The next instance, round-robin; empty if there is none.
    public Optional<ServiceInstance> next() {
        var all = all();
        return all.isEmpty()
                ? Optional.empty()
                : Optional.of(all.get(Math.floorMod(turn.getAndIncrement(), all.size())));
    }

    /// Reports [#all] instances.
    @Override
    public Subscription onChange(
            Consumer<? super List<ServiceInstance>> listener, Executor executor) {
        return listeners.onChange(listener, executor);
    }

    @Override
    public boolean isCurrent() {
        return cache.isCurrent();
    }

    @Override
    public Listenable<Boolean> freshness() {
        return cache.freshness();
    }

    @Override
    public void close() {
        cache.close();
    }
}
