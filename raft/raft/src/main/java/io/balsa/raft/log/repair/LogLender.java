package io.balsa.raft.log.repair;

import io.balsa.base.Disk;
import io.balsa.raft.data.Inventory;
import io.balsa.raft.log.snapshot.SnapshotStore;
import io.balsa.raft.log.snapshot.file.DiskSnapshots;
import io.balsa.raft.model.EntryId;
import io.balsa.raft.spi.Entry;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;

/// Shows and serves what is intact of a member's log and snapshot, for the [LogPlan] of any member.
/// Blocks on the disk. Not thread-safe.
public final class LogLender {
    private static final int BATCH_BYTES = 1 << 20;

    private final LogParts log;

    private LogParts.@Nullable Entries scanned;
    private EntryId scannedAt = EntryId.NONE;

    public LogLender(LogParts log) {
        this.log = log;
    }

    /// What a member that is not running has. Verifies its snapshot.
    Inventory describeDamaged(Disk snapshots) throws IOException {
        forget();
        try (var store =
                MemberStores.hasIntactSnapshot(snapshots)
                        ? DiskSnapshots.open(snapshots)
                        : DiskSnapshots.inMemory()) {
            return describe(EntryId.NONE, store);
        }
    }

    /// The files have changed.
    void forget() {
        scanned = null;
    }

    /// What a member has.
    ///
    /// @param last the end of the log, which is scanned again once that has changed
    public Inventory describe(EntryId last, SnapshotStore store) throws IOException {
        if (scanned == null || !last.equals(scannedAt)) {
            scanned = log.scan();
            scannedAt = last;
        }
        var spans = scanned.spans();
        try (var latest = store.open()) {
            return new Inventory(
                    spans.stream()
                            .skip(Math.max(0, spans.size() - Inventory.SPANS_MAX))
                            .map(span ->
                                    new Inventory.Span(
                                            span.term(),
                                            span.first(),
                                            span.last(),
                                            span.previousTerm()))
                            .toList(),
                    latest == null ? null : LentSnapshots.describe(latest.id(), latest.metadata()));
        }
    }

    /// A batch of consecutive entries of one term, from `first` to at most `lastIndex`.
    public List<Entry> entries(EntryId first, long lastIndex) throws IOException {
        var source = scanned != null ? scanned : log.scan();
        scanned = null; // If the read fails, the log may have been purged since the scan.
        var entries = source.read(first, lastIndex, BATCH_BYTES);
        scanned = source;
        return entries;
    }

    /// A batch of the latest snapshot's content.
    public static ByteBuffer snapshotBytes(long position, SnapshotStore store) throws IOException {
        try (var latest = store.open()) {
            if (latest == null) {
                throw new IOException("it has no snapshot");
            }
            var content = ByteBuffer.allocate((int) Math.min(BATCH_BYTES, latest.id().bytes()));
            latest.read(position, content);
            return content.flip();
        }
    }
}
