package io.balsa.server.process;

import io.balsa.server.service.backup.archive.ObjectStore;

import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;

/// Reads the objects that a restore announces, while it processes earlier ones.
final class PrefetchingObjectStore implements ObjectStore {
    private static final int PREFETCHED_MAX = 4;

    private final ObjectStore store;

    // Guarded by this.
    private final SequencedMap<String, FutureTask<byte[]>> prefetched = new LinkedHashMap<>();

    PrefetchingObjectStore(ObjectStore store) {
        this.store = store;
    }

    @Override
    public synchronized void prefetch(String name) {
        var task = new FutureTask<>(() -> store.get(name));
        if (prefetched.putIfAbsent(name, task) == null) {
            Thread.ofPlatform().name("prefetch").daemon().start(task);
        }
        if (prefetched.size() > PREFETCHED_MAX) {
            prefetched.pollFirstEntry(); // Its reader has given up.
        }
    }

    @Override
    public byte[] get(String name) throws IOException {
        FutureTask<byte[]> pending;
        synchronized (this) {
            pending = prefetched.remove(name);
        }
        try {
            return pending == null ? store.get(name) : pending.get();
        } catch (ExecutionException _) {
            return store.get(name);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted", interrupted);
        }
    }

    @Override
    public void put(String name, byte[] content) throws IOException {
        store.put(name, content);
    }

    @Override
    public List<String> list(String directory, String after, int namesMax) throws IOException {
        return store.list(directory, after, namesMax);
    }

    @Override
    public void delete(List<String> names) throws IOException {
        store.delete(names);
    }

    @Override
    public void close() {
        store.close();
    }
}
