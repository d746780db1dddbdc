package io.balsa.client.recipes;

import io.balsa.client.KeyValue;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Function;

/// The locally cached instances of a service. Thread-safe. While no member is reachable, the last
/// known instances are kept.
public final class ServiceInstances implements AutoCloseable {
    private final CachedPrefix cache;
    private final Function<KeyValue, ServiceInstance> reader;
    private final AtomicInteger turn = new AtomicInteger();

    ServiceInstances(CachedPrefix cache, Function<KeyValue, ServiceInstance> reader) {
        this.cache = cache;
        this.reader = reader;
    }

    public List<ServiceInstance> all() {
        return all(cache.state());
    }

    private List<ServiceInstance> all(CachedPrefix.State state) {
        return state.keyValues().values().stream().map(reader).toList();
    }

    /// The next instance, round-robin; empty if there is none.
    public Optional<ServiceInstance> next() {
        var all = all();
        return all.isEmpty()
                ? Optional.empty()
                : Optional.of(all.get(Math.floorMod(turn.getAndIncrement(), all.size())));
    }

    /// Calls a listener with all instances, now and after every change.
    public void onChange(Consumer<List<ServiceInstance>> listener) {
        cache.onChange(state -> listener.accept(all(state)));
    }

    @Override
    public void close() {
        cache.close();
    }
}
