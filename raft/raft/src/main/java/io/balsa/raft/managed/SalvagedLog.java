package io.balsa.raft.managed;

import static java.util.Objects.requireNonNull;

import io.balsa.base.disk.TolerantDisk;
import io.balsa.raft.data.StoredLog;
import io.balsa.raft.log.repair.LogFiles;
import io.balsa.raft.log.repair.LogRemains;
import io.balsa.raft.log.repair.LogRemains.Piece;
import io.balsa.raft.log.repair.LogRemains.Span;
import io.balsa.raft.log.repair.SegmentFiles;
import io.balsa.raft.model.EntryId;
import io.balsa.raft.spi.CorruptLogException;
import io.balsa.raft.spi.Entry;
import io.balsa.raft.spi.LogStore;

import java.io.Closeable;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.IdentityHashMap;
import java.util.List;

/// The most up-to-date of several members' logs, any of which may be corrupt or quarantined. Where
/// it is, its entries come from another log that is known to match it (Raft §5.3). Not thread-safe.
public final class SalvagedLog implements Closeable {
    private static final int BATCH_BYTES = 8 << 20;

    private final IdentityHashMap<Span, Reader> readers = new IdentityHashMap<>();
    private final List<LogStore> opened = new ArrayList<>();
    private final List<Piece> pieces;
    private boolean isProven;
    private boolean isPurged;

    private interface Reader {
        List<Entry> read(EntryId first, long lastIndex, long bytesMax) throws IOException;
    }

    /// Scans the logs of stopped members of one group.
    public SalvagedLog(List<StoredLog> members) throws IOException {
        var all = new ArrayList<Span>();
        var latest = List.<Span>of();
        for (var log : members) {
            var files = DataFiles.files(log);
            var spans = files.exists() ? add(files) : List.<Span>of();
            all.addAll(spans);
            latest = end(spans).compareTo(end(latest)) > 0 ? spans : latest;
        }
        pieces = LogRemains.trace(end(latest), 0, all, latest::contains);
    }

    private static EntryId end(List<Span> spans) {
        return spans.stream()
                .map(span -> new EntryId(span.term(), span.last()))
                .max(Comparator.naturalOrder())
                .orElse(EntryId.NONE);
    }

    private List<Span> add(LogFiles files) throws IOException {
        if (!(files instanceof SegmentFiles segments)) {
            return open(files, new ArrayList<>());
        }
        var disk = new TolerantDisk(segments.disk());
        var remains = LogRemains.scan(disk);
        var spans = new ArrayList<>(remains.spans());
        spans.forEach(span -> readers.put(span, remains::read));
        try {
            return disk.hasUnreadablePages()
                    ? spans
                    : open(new SegmentFiles(disk, segments.segmentBytes()), spans);
        } catch (IOException failure) {
            if (!disk.hasUnreadablePages()) {
                throw failure;
            }
            return spans; // It has tried to repair its ballot, for instance.
        }
    }

    /// Adds what the log has if it opens, before the `spans` that a scan has found.
    private List<Span> open(LogFiles files, List<Span> spans) throws IOException {
        try {
            var store = files.open();
            opened.add(store);
            var log = store.recovery().log();
            isProven |= !store.recovery().ballot().unproven();
            isPurged |= log.previous().index() > 0;
            var last = log.lastIndex();
            for (var start : log.termStarts().reversed()) {
                spans.addFirst(
                        new Span(
                                "",
                                start.term(),
                                start.index(),
                                last,
                                log.termAt(start.index() - 1)));
                readers.put(
                        spans.getFirst(),
                        (first, lastIndex, bytesMax) ->
                                store.read(first.index(), lastIndex, bytesMax));
                last = start.index() - 1;
            }
        } catch (CorruptLogException corrupt) {
            isProven |= end(spans).equals(files.lastEntry());
        }
        return spans;
    }

    /// Whether any of the logs ends where its member, which had caught up, left it.
    public boolean isProven() {
        return isProven;
    }

    /// Whether the entries before its first were purged, or it has none.
    public boolean needsSnapshot() {
        return pieces.isEmpty() || (isPurged && pieces.getFirst().first().index() > 1);
    }

    /// Whether it has every entry from the first one to `last`, and so can replace that snapshot.
    public boolean hasAllUpTo(EntryId last) {
        var next = 1L;
        for (var piece : pieces) {
            if (piece.first().index() != next || piece.lastIndex() >= last.index()) {
                return piece.first().index() == next && piece.first().term() == last.term();
            }
            next = piece.lastIndex() + 1;
        }
        return false;
    }

    public long lastIndex() {
        return pieces.isEmpty() ? 0 : pieces.getLast().lastIndex();
    }

    /// The next consecutive entries after `index`, skipping those that no log has. Empty at the
    /// end.
    public List<Entry> after(long index) throws IOException {
        for (var piece : pieces) {
            if (piece.lastIndex() > index) {
                return requireNonNull(readers.get(piece.span()))
                        .read(piece.after(index).first(), piece.lastIndex(), BATCH_BYTES);
            }
        }
        return List.of();
    }

    @Override
    public void close() throws IOException {
        for (var store : opened) {
            store.close();
        }
    }
}
