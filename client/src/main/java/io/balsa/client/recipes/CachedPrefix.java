package io.balsa.client.recipes;

import static java.util.concurrent.TimeUnit.NANOSECONDS;

import io.balsa.client.AsyncKeys;
import io.balsa.client.Bytes;
import io.balsa.client.CallFailure;
import io.balsa.client.FailureReason;
import io.balsa.client.KeyChanges;
import io.balsa.client.KeyFollower;
import io.balsa.client.KeyRange;
import io.balsa.client.KeyValue;
import io.balsa.client.RangeQuery;
import io.balsa.client.call.BlockingCalls;
import io.balsa.client.call.Results;
import io.balsa.client.internal.ClientRuntime;

import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;

/// A local cache of all keys with a prefix, kept current by a watch. Thread-safe.
///
/// It always reflects exactly one revision. It may lag behind the cluster: [#refresh] waits until
/// it contains all earlier writes. While no member is reachable, it keeps its last state.
public final class CachedPrefix implements AutoCloseable {
    /// The retry interval for progress requests, which are lost if the member fails.
    private static final long PROGRESS_RETRY_NANOS = Duration.ofMillis(500).toNanos();

    private final AsyncKeys keys;
    private final ClientRuntime runtime;
    private final KeyRange range;
    private final List<Consumer<State>> listeners = new CopyOnWriteArrayList<>();
    private volatile boolean hasEnded;

    /// Held while notifying listeners, so that none sees an older state after a newer one.
    private final Lock notifyLock = new ReentrantLock();

    // The fields below are guarded by this.
    private final List<Waiter> waiters = new ArrayList<>();
    private SortedMap<Bytes, KeyValue> keyValues = newMap();
    private long revision;
    private @Nullable State state;
    private @Nullable KeyFollower follower;

    /// An immutable snapshot of the keys at a revision.
    ///
    /// @param keyValues by key, in byte order
    public record State(long revision, SortedMap<Bytes, KeyValue> keyValues) {}

    private record Waiter(long revision, CompletableFuture<Void> reached) {}

    private CachedPrefix(AsyncKeys keys, ClientRuntime runtime, KeyRange range) {
        this.keys = keys;
        this.runtime = runtime;
        this.range = range;
    }

    /// Completes when the initial snapshot is loaded.
    static CompletableFuture<CachedPrefix> open(
            AsyncKeys keys, ClientRuntime runtime, KeyRange range) {
        var cache = new CachedPrefix(keys, runtime, range);
        return keys.follow(range, cache.new Changes())
                .thenApply(follower -> {
                    synchronized (cache) {
                        cache.follower = follower;
                    }
                    Results.ignore(
                            follower.end()
                                    .whenComplete((nothing, thrown) -> cache.hasEnded = true));
                    return cache;
                });
    }

    private static SortedMap<Bytes, KeyValue> newMap() {
        return new TreeMap<>();
    }

    /// Reads a key from the cache.
    public Optional<KeyValue> get(String key) {
        return get(Bytes.of(key));
    }

    /// Reads a key from the cache.
    public synchronized Optional<KeyValue> get(Bytes key) {
        return Optional.ofNullable(keyValues.get(key));
    }

    /// A snapshot of all cached keys.
    public synchronized State state() {
        if (state == null) {
            var copy = newMap();
            copy.putAll(keyValues);
            state = new State(revision, Collections.unmodifiableSortedMap(copy));
        }
        return state;
    }

    /// The cache contains every change up to this revision.
    public synchronized long revision() {
        return revision;
    }

    /// Calls a listener with the state, now and after every change. Changes may be coalesced. It
    /// may block, which delays later changes.
    public void onChange(Consumer<State> listener) {
        notifyLock.lock();
        try {
            listeners.add(listener);
            listener.accept(state());
        } finally {
            notifyLock.unlock();
        }
    }

    /// Waits until the cache contains every change up to a revision, such as that of the caller's
    /// own write.
    ///
    /// @return false on timeout
    public boolean await(long revision, Duration timeout) {
        var reached = awaitAsync(revision);
        try {
            return BlockingCalls.read(
                    reached.thenApply(nothing -> true)
                            .completeOnTimeout(false, timeout.toNanos(), NANOSECONDS));
        } catch (CallFailure endedOrInterrupted) {
            return false;
        } finally {
            reached.cancel(false);
        }
    }

    /// The non-blocking form of [#await], without a timeout. Cancel the future to stop waiting. It
    /// fails if the cache is no longer updated.
    public synchronized CompletableFuture<Void> awaitAsync(long revision) {
        if (this.revision >= revision) {
            return CompletableFuture.completedFuture(null);
        }
        var waiter = new Waiter(revision, new CompletableFuture<>());
        waiters.add(waiter);
        requestProgress(waiter);
        return waiter.reached;
    }

    private synchronized void requestProgress(Waiter waiter) {
        if (waiter.reached.isDone() || revision >= waiter.revision) {
            waiters.remove(waiter);
        } else if (follower == null || hasEnded) {
            waiters.remove(waiter);
            var ended = new CallFailure(FailureReason.CLOSED, "the cache is closed", false);
            runtime.start(() -> waiter.reached.completeExceptionally(ended));
        } else {
            follower.requestProgress();
            runtime.startAfter(PROGRESS_RETRY_NANOS, () -> requestProgress(waiter));
        }
    }

    /// Waits until the cache contains every write acknowledged before this call.
    ///
    /// @return false on timeout
    /// @throws io.balsa.client.CallFailure if the cluster is unavailable
    public boolean refresh(Duration timeout) {
        var now = RangeQuery.of(range).with(RangeQuery.Content.COUNT);
        var latest = BlockingCalls.read(keys.range(now)).origin().revision();
        return await(latest, timeout);
    }

    /// Completes when the cache is no longer updated: normally if it was closed, otherwise with the
    /// failure.
    public synchronized CompletableFuture<Void> end() {
        return follower == null ? new CompletableFuture<>() : follower.end();
    }

    @Override
    public void close() {
        KeyFollower open;
        synchronized (this) {
            open = follower;
        }
        if (open != null) {
            open.close();
        }
    }

    private synchronized void replace(List<KeyValue> copied, long copiedRevision) {
        keyValues = newMap();
        copied.forEach(keyValue -> keyValues.put(keyValue.key(), keyValue));
        move(copiedRevision);
    }

    private synchronized void apply(KeyChanges changes) {
        for (var change : changes.changes()) {
            if (change.isDeletion()) {
                keyValues.remove(change.current().key());
            } else {
                keyValues.put(change.current().key(), change.current());
            }
        }
        move(changes.revision());
    }

    private void move(long reached) {
        revision = Math.max(revision, reached);
        state = null;
        for (var each = waiters.iterator(); each.hasNext(); ) {
            var waiter = each.next();
            if (waiter.revision <= revision) {
                each.remove();
                runtime.start(() -> waiter.reached.complete(null)); // Its callbacks may block.
            }
        }
    }

    private final class Changes implements KeyFollower.Listener {
        @Override
        public void onSnapshot(List<KeyValue> copied, long copiedRevision) {
            replace(copied, copiedRevision);
            notifyListeners();
        }

        @Override
        public void onChanges(KeyChanges changes) {
            apply(changes);
            if (!changes.changes().isEmpty()) {
                notifyListeners();
            }
        }

        private void notifyListeners() {
            if (!listeners.isEmpty()) {
                notifyLock.lock();
                try {
                    var now = state();
                    listeners.forEach(listener -> listener.accept(now));
                } finally {
                    notifyLock.unlock();
                }
            }
        }
    }
}
