package io.balsa.raft.log.snapshot.file;

import io.balsa.base.Disk;
import io.balsa.raft.data.CorruptSnapshotException;
import io.balsa.raft.data.SnapshotReport;
import io.balsa.raft.log.snapshot.file.DiskSnapshots.Finished;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;

/// Verifies snapshot files. Startup stops at the first corruption; this continues, so that an
/// operator sees its extent.
public final class SnapshotCheck {
    /// Further corrupt blocks of a file are only counted.
    private static final int PLACES_MAX = 100;

    private SnapshotCheck() {}

    /// Reads all finished files, the oldest first, and changes nothing.
    public static List<SnapshotReport> of(Disk disk) throws IOException {
        var bases = DiskSnapshots.finished(disk, DiskSnapshots.BASE);
        var names = new TreeSet<>(bases);
        names.addAll(DiskSnapshots.finished(disk, DiskSnapshots.DELTA));
        var reports = new ArrayList<SnapshotReport>();
        Finished before = null;
        for (var name : names) {
            var isNeeded = bases.isEmpty() || name.compareTo(bases.getLast()) >= 0;
            var corruption = new ArrayList<String>();
            Finished file = null;
            try {
                file = Finished.read(disk, name);
                corruption.addAll(corruptBlocks(disk, name));
                // After a file that cannot be opened, a missing one cannot be detected.
                if (isNeeded && file.id().isDelta() && (before != null || reports.isEmpty())) {
                    file.checkFollows(before);
                }
            } catch (CorruptSnapshotException found) {
                corruption.add(found.corruption());
            }
            before = file;
            reports.add(new SnapshotReport(name, isNeeded, List.copyOf(corruption)));
        }
        return reports;
    }

    private static List<String> corruptBlocks(Disk disk, String name) throws IOException {
        var corruption = new ArrayList<String>();
        var more = 0L;
        try (var part = SnapshotPart.open(disk, name)) {
            var block = ByteBuffer.allocate(SnapshotFormat.CONTENT_BYTES);
            for (var position = 0L; position < part.id().bytes(); position += block.capacity()) {
                try {
                    part.read(position, block.clear());
                } catch (CorruptSnapshotException found) {
                    if (corruption.size() < PLACES_MAX) {
                        corruption.add(found.corruption());
                    } else {
                        more++;
                    }
                }
            }
        }
        if (more > 0) {
            corruption.add("%s: %,d more blocks are corrupt.".formatted(name, more));
        }
        return corruption;
    }
}
