package io.balsa.raft.log.segment;

import io.balsa.raft.log.CorruptLogException;
import io.balsa.raft.log.disk.Disk;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.LongSummaryStatistics;

/// What a file of the log contains.
///
/// @param entries the number of sound entries in it, also of those that were dropped later
/// @param firstIndex the lowest index of these entries; 0 if there are none
/// @param lastIndex the highest index of these entries; 0 if there are none
/// @param corruption each damaged place, with the entries around it. If the header of the file is
///   damaged, the file is cut off, or a hundred places are damaged, nothing after that is looked at
public record SegmentReport(
        String file, long entries, long firstIndex, long lastIndex, List<String> corruption) {
    /// The search for the next sound frame may read all the rest of the file, for each of them.
    private static final int PLACES_MAX = 100;

    /// The files of a log, in order.
    public static List<String> files(Disk disk) throws IOException {
        return disk.list().stream().filter(Segment::isName).toList();
    }

    /// Reads one file by itself, so damage in another does not hide that in this one. Whether all
    /// files fit together, [SegmentedLog#open] finds out. Changes nothing.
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
        corruption.add("The rest of the file was not looked at.");
    }

    private static String around(long before, @Nullable FrameMarker next) {
        return next == null
                ? " It follows entry %d.".formatted(before)
                : " It follows entry %d, and the file goes on with entry %d."
                        .formatted(before, next.firstIndex());
    }
}
