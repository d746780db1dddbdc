package io.balsa.raft.log.repair;

import static java.util.Objects.requireNonNull;

import io.balsa.base.Disk;
import io.balsa.raft.data.Inventory;
import io.balsa.raft.data.LogRepair;
import io.balsa.raft.log.snapshot.SnapshotStore.IncomingSnapshot;
import io.balsa.raft.log.snapshot.file.DiskSnapshots;
import io.balsa.raft.model.EntryId;
import io.balsa.raft.spi.Entry;

import org.jspecify.annotations.Nullable;

import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;

/// Executes a [LogPlan]. Its caller sends each [Request] to another member's [LogLender], and
/// passes the response back. Blocks on the disk. Not thread-safe.
///
/// The snapshot comes first, and then the log. A crash leaves the member damaged, with all that it
/// had, and it makes a new plan.
public final class PlannedRepair implements LogRepair, Closeable {
    private final LogPlan plan;
    private final LogLender own;
    private final Deque<LogRemains.Piece> pieces;
    private final LogParts.Rewrite log;
    private @Nullable DiskSnapshots store;

    /// Null unless it is being received.
    private @Nullable IncomingSnapshot snapshot;

    private PlannedRepair(LogPlan plan, LogLender own, LogParts.Rewrite log) {
        this.plan = plan;
        this.own = own;
        this.log = log;
        pieces = new ArrayDeque<>(plan.pieces());
    }

    /// The log and the snapshots must be closed.
    static PlannedRepair begin(LogPlan plan, LogParts log, Disk snapshots, LogLender own)
            throws IOException {
        var repair = new PlannedRepair(plan, own, log.rewrite(plan.base()));
        var loan = plan.loan();
        try {
            if (loan != null) {
                repair.receive(loan.snapshot(), snapshots);
            }
            return repair;
        } catch (IOException | RuntimeException failure) {
            repair.close();
            throw failure;
        }
    }

    private void receive(Inventory.Snapshot offered, Disk snapshots) throws IOException {
        if (!MemberStores.hasIntactSnapshot(snapshots)) {
            DiskSnapshots.quarantine(snapshots);
        }
        store = DiskSnapshots.open(snapshots);
        try {
            snapshot = store.receive(LentSnapshots.id(offered), LentSnapshots.metadata(offered));
        } catch (IllegalArgumentException | IllegalStateException invalid) {
            throw new IOException("another member shows an invalid snapshot", invalid);
        }
    }

    /// Whether it has the snapshots open, so that they cannot be lent.
    public boolean replacesSnapshot() {
        return store != null;
    }

    @Override
    public @Nullable Request advance() throws IOException {
        if (snapshot != null && snapshot.received() < snapshot.id().bytes()) {
            return new ForSnapshot(requireNonNull(plan.loan()).source(), snapshot.received());
        } else if (snapshot != null) {
            snapshot.finish();
            snapshot.close();
            snapshot = null;
        }
        while (!pieces.isEmpty()) {
            var next = pieces.getFirst();
            var source = next.span().file();
            if (!source.equals(LogPlan.SELF)) {
                return new ForEntries(source, next.first(), next.lastIndex());
            }
            append(own.entries(next.first(), next.lastIndex()));
        }
        log.finish();
        return null;
    }

    @Override
    public PlannedRepair acceptSnapshot(ByteBuffer content) throws IOException {
        if (!content.hasRemaining()) {
            throw new IOException("the other member's snapshot has changed");
        }
        try {
            requireNonNull(snapshot).write(content);
            return this;
        } catch (IllegalArgumentException invalid) {
            throw new IOException(
                    "another member has sent invalid data: " + invalid.getMessage(), invalid);
        }
    }

    @Override
    public PlannedRepair acceptEntries(List<Entry> entries) throws IOException {
        var piece = pieces.getFirst();
        var wanted = entries.stream().limit(piece.lastIndex() - piece.first().index() + 1).toList();
        var isRequested = !wanted.isEmpty();
        for (var at = 0; at < wanted.size(); at++) {
            isRequested &=
                    wanted.get(at)
                            .id()
                            .equals(new EntryId(piece.first().term(), piece.first().index() + at));
        }
        if (!isRequested) {
            throw new IOException("another member cannot send entry " + piece.first());
        }
        append(wanted);
        return this;
    }

    private void append(List<Entry> entries) throws IOException {
        log.append(entries);
        var rest = pieces.removeFirst().after(entries.getLast().id().index());
        if (rest.first().index() <= rest.lastIndex()) {
            pieces.addFirst(rest);
        }
    }

    /// Ends the repair, complete or not.
    @Override
    public void close() throws IOException {
        try (var unusedStore = store;
                var unusedSnapshot = snapshot;
                var unusedLog = log) {
            own.forget();
        }
    }
}
