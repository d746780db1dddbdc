package io.balsa.vertx;

import org.jspecify.annotations.Nullable;

import java.util.AbstractMap;
import java.util.Collections;
import java.util.Map;
import java.util.Set;

/// A blocking view of a [KeysMap]. Vert.x uses one to track which node runs which verticle.
final class BlockingMap<K, V> extends AbstractMap<K, V> {
    private final KeysMap<K, V> entries;

    BlockingMap(KeysMap<K, V> entries) {
        this.entries = entries;
    }

    @Override
    @SuppressWarnings("unchecked") // As for every map, a key of another type is not found.
    public @Nullable V get(@Nullable Object key) {
        return key == null ? null : entries.get((K) key).join();
    }

    @Override
    public boolean containsKey(@Nullable Object key) {
        return get(key) != null;
    }

    @Override
    public @Nullable V put(K key, V value) {
        return entries.getAndPut(key, value, 0, KeysMap::always).join();
    }

    @Override
    @SuppressWarnings("unchecked")
    public @Nullable V remove(@Nullable Object key) {
        return key == null ? null : entries.getAndRemove((K) key).join();
    }

    @Override
    public void clear() {
        entries.clear().join();
    }

    /// A snapshot of the entries, not a live view.
    @Override
    public Set<Map.Entry<K, V>> entrySet() {
        return Collections.unmodifiableMap(entries.entries().join()).entrySet();
    }
}
