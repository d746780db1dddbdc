package io.balsa.raft.log.segment;

import io.balsa.base.Disk;
import io.balsa.raft.data.SegmentReport;
import io.balsa.raft.spi.CorruptLogException;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.LongSummaryStatistics;

/// Verifies the segments of a log one by one, for an operator.
public final class SegmentCheck {
    /// For each one, the search for the next intact frame may read the whole rest of the file.
    private static final int PLACES_MAX = 100;

    private SegmentCheck() {}

    /// The files of a log, in order.
    public static List<String> files(Disk disk) throws IOException {
        return disk.list().stream().filter(Segment::isName).toList();
    }

    /// Reads one file in isolation, so that corruption in another does not hide any in this one.
    /// [SegmentedLog#open] checks that the files fit together. Changes nothing.
    public static SegmentReport of(Disk disk, String name) throws IOException {
        var indexes = new LongSummaryStatistics();
        var corruption = new ArrayList<String>();
        try (var file = disk.open(name)) {
            read(new Segment(SegmentHeader.read(file), file), indexes, corruption);
        } catch (CorruptLogException found) {
            corruption.add(found.corruption());
        }
        return indexes.getCount() == 0
                ? new SegmentReport(name, 0, 0, 0, corruption)
                : new SegmentReport(
                        name, indexes.getCount(), indexes.getMin(), indexes.getMax(), corruption);
    }

    private static void read(
            Segment segment, LongSummaryStatistics indexes, List<String> corruption)
            throws IOException {
        var scan = new SegmentScan(segment);
        var before = segment.header().lastEntry().index();
        while (corruption.size() < PLACES_MAX) {
            try {
                var frame = scan.next();
                if (frame == null) {
                    return;
                }
                frame.entries().forEach(entry -> indexes.accept(entry.id().index()));
                before = frame.nextIndex() + frame.entries().size() - 1;
            } catch (CorruptLogException found) {
                var isWhole = segment.file().size() >= segment.bytes();
                var next = isWhole ? scan.skipCorruption() : null;
                corruption.add(found.corruption() + around(before, next));
                if (next == null) {
                    return;
                }
            }
        }
        corruption.add("The rest of the file was not checked.");
    }

    private static String around(long before, @Nullable FrameMarker next) {
        return next == null
                ? " It follows entry %d.".formatted(before)
                : " It follows entry %d, and the file continues with entry %d."
                        .formatted(before, next.firstIndex());
    }
}
