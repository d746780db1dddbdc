package io.balsa.vertx;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.shareddata.AsyncMap;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/// Adapts a [KeysMap] to Vert.x.
final class SharedMap<K, V> implements AsyncMap<K, V> {
    private static final long NO_TTL = 0;

    private final Vertx vertx;
    private final KeysMap<K, V> entries;

    SharedMap(Vertx vertx, KeysMap<K, V> entries) {
        this.vertx = vertx;
        this.entries = entries;
    }

    private <T extends @Nullable Object> Future<T> future(CompletableFuture<T> result) {
        return Future.fromCompletionStage(result, vertx.getOrCreateContext());
    }

    @Override
    public Future<@Nullable V> get(K key) {
        return future(entries.get(key));
    }

    @Override
    public Future<Void> put(K key, V value) {
        return put(key, value, NO_TTL);
    }

    @Override
    public Future<Void> put(K key, V value, long millis) {
        return future(entries.put(key, value, millis, KeysMap::always)).mapEmpty();
    }

    @Override
    public Future<@Nullable V> putIfAbsent(K key, V value) {
        return putIfAbsent(key, value, NO_TTL);
    }

    @Override
    public Future<@Nullable V> putIfAbsent(K key, V value, long millis) {
        return future(entries.getAndPut(key, value, millis, KeysMap::ifAbsent));
    }

    @Override
    public Future<@Nullable V> remove(K key) {
        return future(entries.getAndRemove(key));
    }

    @Override
    public Future<Boolean> removeIfPresent(K key, V value) {
        return future(entries.remove(key, KeysMap.ifValue(value)));
    }

    @Override
    public Future<@Nullable V> replace(K key, V value) {
        return replace(key, value, NO_TTL);
    }

    @Override
    public Future<@Nullable V> replace(K key, V value, long millis) {
        return future(entries.getAndPut(key, value, millis, KeysMap::ifPresent));
    }

    @Override
    public Future<Boolean> replaceIfPresent(K key, V expected, V value) {
        return replaceIfPresent(key, expected, value, NO_TTL);
    }

    @Override
    public Future<Boolean> replaceIfPresent(K key, V expected, V value, long millis) {
        return future(entries.put(key, value, millis, KeysMap.ifValue(expected)));
    }

    @Override
    public Future<Void> clear() {
        return future(entries.clear());
    }

    @Override
    public Future<Integer> size() {
        return future(entries.size());
    }

    @Override
    public Future<Set<K>> keys() {
        return entries().map(Map::keySet);
    }

    @Override
    public Future<List<V>> values() {
        return entries().map(all -> new ArrayList<>(all.values()));
    }

    @Override
    public Future<Map<K, V>> entries() {
        return future(entries.entries());
    }
}
