package io.balsa.client.recipes;

import static java.util.concurrent.TimeUnit.SECONDS;

import io.balsa.client.AsyncKeys;
import io.balsa.client.KeyRange;
import io.balsa.client.RangeQuery;
import io.balsa.client.call.Results;
import io.balsa.client.internal.ClientRuntime;

import java.util.ArrayList;
import java.util.List;

/// Reads the cluster's revision every second, once for all caches of a client.
///
/// A silent watch proves nothing: there may be no changes, or its member may be cut off, or this
/// process may have been paused. But the read is linearizable, so a cache that reaches its revision
/// has every write that was acknowledged before the read was sent.
final class RevisionProbe {
    private static final long INTERVAL_NANOS = SECONDS.toNanos(1);

    private final AsyncKeys keys;
    private final ClientRuntime runtime;

    // The fields below are guarded by this.
    private final List<CachedPrefix> caches = new ArrayList<>();
    private boolean isRunning;
    private int turn;

    /// The cluster had no revision higher than this one at that time.
    record Reading(long revision, long sentAt) {}

    RevisionProbe(AsyncKeys keys, ClientRuntime runtime) {
        this.keys = keys;
        this.runtime = runtime;
    }

    /// Serves a cache until it has ended.
    synchronized void add(CachedPrefix cache) {
        caches.add(cache);
        if (!isRunning) {
            isRunning = true;
            runtime.startAfter(INTERVAL_NANOS, this::read);
        }
    }

    private synchronized List<CachedPrefix> openCaches() {
        caches.removeIf(CachedPrefix::hasEnded);
        isRunning = !caches.isEmpty();
        return List.copyOf(caches);
    }

    private synchronized int nextTurn(int count) {
        turn = (turn + 1) % count;
        return turn;
    }

    /// Reads a key of each cache in turn, because the user may lose the permission for some.
    private void read() {
        var open = openCaches();
        if (open.isEmpty()) {
            return;
        }
        var key = KeyRange.of(open.get(nextTurn(open.size())).range().first());
        var sentAt = runtime.nanoTime();
        Results.ignore(
                keys.range(RangeQuery.of(key).with(RangeQuery.Content.COUNT))
                        .whenComplete((page, thrown) -> {
                            if (thrown == null) {
                                var reading = new Reading(page.origin().revision(), sentAt);
                                open.forEach(cache -> cache.onReading(reading));
                            }
                            var left = INTERVAL_NANOS - (runtime.nanoTime() - sentAt);
                            runtime.startAfter(Math.max(left, 0), this::read);
                        }));
    }
}
