package io.balsa.server.kernel.space;

import io.balsa.kv.store.KvStore;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.util.concurrent.atomic.AtomicReference;

/// Logs and counts the compactions that this member applies, whether a client or the retention
/// requested them. Thread-safe.
public final class CompactionLog implements KvStore.CompactionListener {
    private static final Logger LOG = LoggerFactory.getLogger(CompactionLog.class);

    private final AtomicReference<Totals> totals = new AtomicReference<>(new Totals(0, 0, 0));

    /// The compactions since the member started.
    ///
    /// @param revision of the latest one
    /// @param bytes the logical size of the history that they removed
    public record Totals(long count, long revision, long bytes) {}

    @Override
    public void onCompacted(long revision, long bytes) {
        totals.updateAndGet(old -> new Totals(old.count + 1, revision, old.bytes + bytes));
        LOG.info("compacted the history before revision {}: removed {} bytes", revision, bytes);
    }

    public Totals totals() {
        return totals.get();
    }
}
