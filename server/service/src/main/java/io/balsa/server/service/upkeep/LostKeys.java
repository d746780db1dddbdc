package io.balsa.server.service.upkeep;

import static java.util.concurrent.TimeUnit.SECONDS;

import io.balsa.kv.store.KvStore;
import io.balsa.kv.store.files.Upkeep;
import io.balsa.kv.store.index.OrderedKeyValues;
import io.balsa.kv.store.model.KeyRange;
import io.balsa.raft.Consistency;
import io.balsa.server.service.store.ReplicatedStore;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.util.concurrent.CompletableFuture;

/// Counts and logs the keys whose latest value is lost, until all are overwritten or deleted. That
/// takes a pass over the index, so it is done only while there are any.
final class LostKeys {
    private static final Logger LOG = LoggerFactory.getLogger(LostKeys.class);

    private static final long PERIOD_NANOS = SECONDS.toNanos(2);
    private static final int LOGGED_KEYS_MAX = 1_000;

    private final Upkeep files;
    private final ReplicatedStore store;
    private @Nullable CompletableFuture<OrderedKeyValues> view;
    private long loggedDigest;
    private long countAt;
    private volatile long count;

    LostKeys(Upkeep files, ReplicatedStore store, long now) {
        this.files = files;
        this.store = store;
        this.countAt = now;
    }

    void advance(long now) {
        var lost = files.lost();
        var isNew = lost.digest() != loggedDigest;
        if (view == null && (isNew || (count > 0 && now - countAt >= 0))) {
            view = store.queryAsCluster(KvStore::frozenKeyValues, Consistency.LOCAL);
        }
        if (view != null && view.isDone()) {
            if (!view.isCompletedExceptionally()) {
                count = count(view.resultNow(), isNew);
                loggedDigest = lost.digest();
            }
            view = null;
            countAt = now + PERIOD_NANOS;
        }
    }

    private static long count(OrderedKeyValues keyValues, boolean logs) {
        var found = new long[1];
        keyValues.scan(
                KeyRange.ALL,
                keyValue -> {
                    if (keyValue.isLost() && ++found[0] <= LOGGED_KEYS_MAX && logs) {
                        LOG.error(
                                "the value of key {} is lost: overwrite or delete it",
                                keyValue.key());
                    }
                    return true;
                });
        return found[0];
    }

    /// Thread-safe.
    long count() {
        return count;
    }
}
