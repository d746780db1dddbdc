package io.balsa.client.recipes;

import static java.util.concurrent.TimeUnit.NANOSECONDS;

import com.google.protobuf.ByteString;

import io.balsa.client.AsyncKeys;
import io.balsa.client.CallFailure;
import io.balsa.client.FailureReason;
import io.balsa.client.KeyChanges;
import io.balsa.client.KeyFollower;
import io.balsa.client.KeyRange;
import io.balsa.client.KeyValue;
import io.balsa.client.RangeQuery;
import io.balsa.client.call.BlockingCalls;
import io.balsa.client.call.ClientRuntime;
import io.balsa.client.call.Results;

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

/// A copy of all keys with a prefix, in this process.
///
/// It is always the state at one revision, never a mixture. It may be behind the group: [#refresh]
/// waits until it contains all that was written before. While no member can be reached, it stays as
/// it is.
public final class CachedPrefix implements AutoCloseable {
    /// The member that was asked for progress may be gone, so another one is asked then.
    private static final long ASK_NANOS = Duration.ofMillis(500).toNanos();

    private final AsyncKeys keys;
    private final ClientRuntime runtime;
    private final KeyRange range;
    private final List<Consumer<State>> listeners = new CopyOnWriteArrayList<>();
    private volatile boolean hasEnded;

    /// Held while listeners are told, so that none hears an older state after a newer one.
    private final Lock telling = new ReentrantLock();

    // What follows is guarded by this.
    private final List<Waiter> waiters = new ArrayList<>();
    private SortedMap<ByteString, KeyValue> keyValues = newMap();
    private long revision;
    private @Nullable State state;
    private @Nullable KeyFollower follower;

    /// The keys at a revision. It never changes.
    ///
    /// @param keyValues by key, in the order of their bytes
    public record State(long revision, SortedMap<ByteString, KeyValue> keyValues) {}

    private record Waiter(long revision, CompletableFuture<Void> reached) {}

    private CachedPrefix(AsyncKeys keys, ClientRuntime runtime, KeyRange range) {
        this.keys = keys;
        this.runtime = runtime;
        this.range = range;
    }

    /// Completes when the copy is there.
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

    private static SortedMap<ByteString, KeyValue> newMap() {
        return new TreeMap<>(ByteString.unsignedLexicographicalComparator());
    }

    /// A key as it is in this copy.
    public Optional<KeyValue> get(String key) {
        return get(ByteString.copyFromUtf8(key));
    }

    /// A key as it is in this copy.
    public synchronized Optional<KeyValue> get(ByteString key) {
        return Optional.ofNullable(keyValues.get(key));
    }

    /// All keys as they are now in this copy.
    public synchronized State state() {
        if (state == null) {
            var copy = newMap();
            copy.putAll(keyValues);
            state = new State(revision, Collections.unmodifiableSortedMap(copy));
        }
        return state;
    }

    /// The copy contains every change up to this revision.
    public synchronized long revision() {
        return revision;
    }

    /// Tells a listener the state, now and after every change. Several changes may come as one. It
    /// may block: the next ones then wait.
    public void onChange(Consumer<State> listener) {
        telling.lock();
        try {
            listeners.add(listener);
            listener.accept(state());
        } finally {
            telling.unlock();
        }
    }

    /// Waits until the copy contains every change up to a revision, such as that of one's own
    /// write.
    ///
    /// @return false if it does not after so long
    public boolean await(long revision, Duration patience) {
        var reached = awaitAsync(revision);
        try {
            return BlockingCalls.read(
                    reached.thenApply(nothing -> true)
                            .completeOnTimeout(false, patience.toNanos(), NANOSECONDS));
        } catch (CallFailure endedOrInterrupted) {
            return false;
        } finally {
            reached.cancel(false);
        }
    }

    /// The same without a thread that waits, for as long as it takes. Cancelling the future gives
    /// up. It fails if the copy is no longer kept up to date.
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
            var ended = new CallFailure(FailureReason.CLOSED, "the cache has ended", false);
            runtime.start(() -> waiter.reached.completeExceptionally(ended));
        } else {
            follower.requestProgress();
            runtime.startAfter(ASK_NANOS, () -> requestProgress(waiter));
        }
    }

    /// Waits until the copy contains everything that anybody had written when this was called.
    ///
    /// @return false if it does not after so long
    /// @throws io.balsa.client.CallFailure if no member answers
    public boolean refresh(Duration patience) {
        var now = RangeQuery.of(range).with(RangeQuery.Content.COUNT);
        var latest = BlockingCalls.read(keys.range(now)).origin().revision();
        return await(latest, patience);
    }

    /// Completes when the copy is no longer kept up to date: with nothing when it was closed,
    /// otherwise with the reason.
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
        copied.forEach(pair -> keyValues.put(pair.key(), pair));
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
                runtime.start(() -> waiter.reached.complete(null)); // What follows it may block.
            }
        }
    }

    private final class Changes implements KeyFollower.Listener {
        @Override
        public void onSnapshot(List<KeyValue> copied, long copiedRevision) {
            replace(copied, copiedRevision);
            tell();
        }

        @Override
        public void onChanges(KeyChanges changes) {
            apply(changes);
            if (!changes.changes().isEmpty()) {
                tell();
            }
        }

        private void tell() {
            if (!listeners.isEmpty()) {
                telling.lock();
                try {
                    var now = state();
                    listeners.forEach(listener -> listener.accept(now));
                } finally {
                    telling.unlock();
                }
            }
        }
    }
}
