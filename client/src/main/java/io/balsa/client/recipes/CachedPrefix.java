package io.balsa.client.recipes;

import static java.util.Objects.requireNonNull;

import io.balsa.client.AsyncKeys;
import io.balsa.client.Bytes;
import io.balsa.client.CallFailure;
import io.balsa.client.FailureReason;
import io.balsa.client.KeyChanges;
import io.balsa.client.KeyFollower;
import io.balsa.client.KeyRange;
import io.balsa.client.KeyValue;
import io.balsa.client.Listenable;
import io.balsa.client.RangeQuery;
import io.balsa.client.Subscription;
import io.balsa.client.call.FailureCauses;
import io.balsa.client.call.Listeners;
import io.balsa.client.call.ResourceFuture;
import io.balsa.client.call.Results;
import io.balsa.client.internal.ClientRuntime;
import io.balsa.client.recipes.RevisionProbe.Reading;

import org.jspecify.annotations.Nullable;

import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Predicate;

/// A local cache of all keys with a prefix, kept current by a watch. Thread-safe.
///
/// It always reflects exactly one revision. It may lag behind the cluster: [#refresh] waits until
/// it contains all earlier writes. While no member is reachable, it keeps its last state.
public final class CachedPrefix implements LiveView<CachedPrefix.State> {
    /// The retry interval for progress requests, because a member may lag behind the revision.
    private static final long PROGRESS_RETRY_NANOS = Duration.ofMillis(500).toNanos();

    private final AsyncKeys keys;
    private final ClientRuntime runtime;
    private final RevisionProbe probe;
    private final KeyRange range;
    private final Predicate<KeyValue> filter;
    private final Listeners<State> listeners;
    private final Freshness freshness;
    private volatile @Nullable KeyFollower follower;
    private volatile boolean hasEnded;

    /// It has every write that was acknowledged before this time.
    private volatile long currentAt;

    // The fields below are guarded by this.
    private final List<Waiter> waiters = new ArrayList<>();
    private SortedMap<Bytes, KeyValue> keyValues = new TreeMap<>();
    private long revision;

    /// Lower than [#revision] while the view that is built on this cache processes a change.
    private long shownRevision;

    /// Those that are ahead of [#shownRevision], oldest first.
    private final Deque<Reading> readings = new ArrayDeque<>();

    private @Nullable State state;

    /// An immutable snapshot of the keys at a revision.
    ///
    /// @param keyValues by key, in byte order
    public record State(long revision, SortedMap<Bytes, KeyValue> keyValues) {}

    private record Waiter(long revision, CompletableFuture<Void> reached) {}

    /// @param filter the keys to cache
    CachedPrefix(Recipes recipes, Bytes prefix, Predicate<KeyValue> filter) {
        this.keys = recipes.keys();
        this.runtime = recipes.runtime();
        this.probe = recipes.probe();
        this.currentAt = runtime.nanoTime();
        this.range = KeyRange.startingWith(prefix);
        this.filter = filter;
        this.listeners = new Listeners<>(runtime, this::state);
        this.freshness = new Freshness(runtime, this::isCurrent, this::hasEnded);
    }

    /// Completes with the view when the initial snapshot is loaded.
    ///
    /// @param view this cache, or what is built on it
    /// @param afterChange runs after the snapshot and after each change, and delays the next one
    <V extends LiveView<?>> CompletableFuture<V> open(V view, Runnable afterChange) {
        var opened =
                keys.follow(range, new Changes(afterChange))
                        .thenApply(started -> {
                            follower = started;
                            probe.add(this);
                            Results.ignore(
                                    started.end().whenComplete((nothing, thrown) -> onEnd(thrown)));
                            return view;
                        });
        return ResourceFuture.of(opened, LiveView::close);
    }

    private void onEnd(@Nullable Throwable thrown) {
        hasEnded = true;
        if (thrown != null && !FailureCauses.isCall(thrown, FailureReason.CLOSED)) {
            var why = FailureCauses.of(thrown).getMessage();
            runtime.log(
                    Level.WARNING,
                    "the cache of %s is no longer updated: %s".formatted(range.first(), why));
        }
    }

    boolean hasEnded() {
        return hasEnded;
    }

    @Override
    public boolean isCurrent() {
        return !hasEnded && isRecent(currentAt);
    }

    private boolean isRecent(long time) {
        return runtime.nanoTime() - time <= LAG_MAX.toNanos();
    }

    KeyRange range() {
        return range;
    }

    /// If only other keys have changed, it takes a progress notification to reach the reading.
    synchronized void onReading(Reading reading) {
        readings.removeIf(earlier -> !isRecent(earlier.sentAt()));
        readings.add(reading);
        confirm(shownRevision);
        if (revision < reading.revision()) {
            requireNonNull(follower).requestProgress();
        }
    }

    private synchronized void confirm(long shown) {
        shownRevision = shown;
        while (!readings.isEmpty() && readings.element().revision() <= shown) {
            currentAt = readings.remove().sentAt();
        }
    }

    @Override
    public Listenable<Boolean> freshness() {
        return freshness;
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
            state =
                    new State(
                            revision, Collections.unmodifiableSortedMap(new TreeMap<>(keyValues)));
        }
        return state;
    }

    /// The cache contains every change up to this revision.
    public synchronized long revision() {
        return revision;
    }

    /// Reports the [#state] whenever keys change.
    @Override
    public Subscription onChange(Consumer<? super State> listener, Executor executor) {
        return listeners.onChange(listener, executor);
    }

    /// Waits until the cache contains every change up to a revision, such as that of the caller's
    /// own write.
    ///
    /// @return false on timeout
    public boolean await(long revision, Duration timeout) {
        try {
            return Waits.await(runtime, awaitAsync(revision), timeout);
        } catch (CallFailure endedOrInterrupted) {
            return false;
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
        var open = follower;
        if (waiter.reached.isDone() || revision >= waiter.revision) {
            waiters.remove(waiter);
        } else if (open == null || hasEnded) {
            waiters.remove(waiter);
            var ended = new CallFailure(FailureReason.CLOSED, "the cache is closed", false);
            runtime.start(() -> waiter.reached.completeExceptionally(ended));
        } else {
            open.requestProgress();
            runtime.startAfter(PROGRESS_RETRY_NANOS, () -> requestProgress(waiter));
        }
    }

    /// Waits until the cache contains every write acknowledged before this call.
    ///
    /// @return false on timeout, even if no member responds
    /// @throws CallFailure if the cluster is unavailable for the client's timeout, and that is
    ///   shorter
    public boolean refresh(Duration timeout) {
        var start = runtime.nanoTime();
        var now = RangeQuery.of(KeyRange.of(range.first())).with(RangeQuery.Content.COUNT);
        var read = keys.range(now);
        return Waits.await(runtime, read.thenAccept(Results::ignore), timeout)
                && await(
                        read.join().origin().revision(),
                        timeout.minusNanos(runtime.nanoTime() - start));
    }

    /// Completes when the cache is no longer updated: normally if it was closed, otherwise with the
    /// failure.
    public CompletableFuture<Void> end() {
        return requireNonNull(follower).end();
    }

    @Override
    public void close() {
        hasEnded = true;
        requireNonNull(follower).close();
    }

    /// The revision goes back if the cluster was restored from a backup.
    private synchronized void replace(List<KeyValue> copied, long copiedRevision) {
        keyValues = new TreeMap<>();
        copied.stream().filter(filter).forEach(keyValue -> keyValues.put(keyValue.key(), keyValue));
        move(copiedRevision);
    }

    private synchronized void apply(KeyChanges changes) {
        for (var change : changes.changes()) {
            if (change.isDeletion() || !filter.test(change.current())) {
                keyValues.remove(change.current().key());
            } else {
                keyValues.put(change.current().key(), change.current());
            }
        }
        move(Math.max(revision, changes.revision()));
    }

    private void move(long reached) {
        revision = reached;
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
        private final Runnable afterChange;

        Changes(Runnable afterChange) {
            this.afterChange = afterChange;
        }

        @Override
        public void onSnapshot(List<KeyValue> copied, long copiedRevision) {
            replace(copied, copiedRevision);
            notifyListeners();
            confirm(copiedRevision);
        }

        @Override
        public void onChanges(KeyChanges changes) {
            apply(changes);
            if (!changes.changes().isEmpty()) {
                notifyListeners();
            }
            confirm(revision());
        }

        private void notifyListeners() {
            listeners.signal();
            afterChange.run();
        }
    }
}
