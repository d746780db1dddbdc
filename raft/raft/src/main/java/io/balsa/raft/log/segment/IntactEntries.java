package io.balsa.raft.log.segment;

import io.balsa.base.Disk;
import io.balsa.base.DiskFile;
import io.balsa.raft.log.directory.QuarantinedFiles;
import io.balsa.raft.spi.CorruptLogException;
import io.balsa.raft.spi.Entry;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.util.List;

/// Reads what is intact in a corrupt log, in the order in which it was written. Changes nothing.
public final class IntactEntries {
    private final Visitor visitor;

    /// The segment before the current one, if it was read up to its seal.
    private @Nullable Segment sealed;

    /// Receives the entries, including those that were truncated later.
    public interface Visitor {
        void onEntry(Entry entry) throws IOException;

        /// Entries may be missing here. After the last call, the log is complete up to its end.
        default void onGap() {}

        /// The next entries are in this file.
        default void onFile(String name) {}
    }

    private IntactEntries(Visitor visitor) {
        this.visitor = visitor;
    }

    /// Visits all segments on `disk`.
    public static void scan(Disk disk, Visitor visitor) throws IOException {
        scan(disk, SegmentCheck.files(disk), visitor);
    }

    /// The segments of an earlier log, which was corrupt.
    public static List<String> quarantined(Disk disk) throws IOException {
        return QuarantinedFiles.list(disk, Segment::isName);
    }

    /// Visits these segments.
    public static void scan(Disk disk, List<String> names, Visitor visitor) throws IOException {
        var entries = new IntactEntries(visitor);
        for (var name : names) {
            visitor.onFile(name);
            try (var file = disk.open(name)) {
                entries.scan(file);
            } catch (CorruptLogException e) {
                entries.sealed = null;
                visitor.onGap();
            }
        }
        if (entries.sealed != null) {
            visitor.onGap(); // The last segment is missing.
        }
    }

    private void scan(DiskFile file) throws IOException {
        var segment = CorruptLogEnd.open(file);
        if (sealed == null || sealed.chain() != segment.header().previous()) {
            visitor.onGap();
        }
        var scan = new SegmentScan(segment);
        for (var frame = nextFrame(scan); frame != null; frame = nextFrame(scan)) {
            if (frame.base() != null) {
                visitor.onGap();
            }
            var offset = frame.entriesOffset();
            for (var record : frame.entries()) {
                visitor.onEntry(
                        new Entry(
                                record.id(),
                                record.kind().entryKind(),
                                scan.payload(record, offset)));
                offset += record.recordBytes();
            }
        }
        sealed = scan.ending() == SegmentScan.Ending.SEALED ? segment : null;
        if (scan.ending() == SegmentScan.Ending.TORN) {
            visitor.onGap();
        }
    }

    private @Nullable Frame nextFrame(SegmentScan scan) throws IOException {
        while (true) {
            try {
                return scan.next();
            } catch (CorruptLogException e) {
                visitor.onGap();
                if (scan.skipCorruption() == null) {
                    return null;
                }
            }
        }
    }
}
