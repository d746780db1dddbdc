package io.balsa.raft.managed;

import io.balsa.base.Disk;
import io.balsa.raft.data.OpenData;
import io.balsa.raft.data.SegmentReport;
import io.balsa.raft.data.SnapshotReport;
import io.balsa.raft.data.StoredLog;
import io.balsa.raft.log.MembershipFormat;
import io.balsa.raft.log.repair.LogFiles;
import io.balsa.raft.log.repair.MemberStores;
import io.balsa.raft.log.repair.SegmentFiles;
import io.balsa.raft.log.segment.SegmentCheck;
import io.balsa.raft.log.segment.SegmentedLog;
import io.balsa.raft.log.snapshot.file.DiskSnapshots;
import io.balsa.raft.log.snapshot.file.SnapshotCheck;
import io.balsa.raft.model.EntryId;
import io.balsa.raft.model.Membership;
import io.balsa.raft.spi.Entry;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.io.InputStream;
import java.util.List;

/// Opens and verifies the files of a member that does not run. All methods block on the disk.
public final class DataFiles {
    /// The usual size of a segment of the log.
    public static final int SEGMENT_BYTES = SegmentedLog.SEGMENT_BYTES;

    public static final int SEGMENT_BYTES_MAX = SegmentedLog.SEGMENT_BYTES_MAX;

    private DataFiles() {}

    /// The log that a `RaftMember` keeps in the subdirectory `log`.
    ///
    /// @param segmentBytes the size of new files, a multiple of [DiskFile#PAGE_BYTES]
    public static StoredLog segmentedLog(Disk disk, int segmentBytes) {
        return new SegmentFiles(disk, segmentBytes);
    }

    /// Opens a log and snapshots, or creates them. Quarantines nothing.
    ///
    /// @throws io.balsa.raft.spi.CorruptLogException when the log is corrupt or marked unusable
    /// @throws io.balsa.raft.data.CorruptSnapshotException when the latest snapshot is corrupt
    public static OpenData open(StoredLog log, Disk snapshots) throws IOException {
        return MemberStores.open(files(log), snapshots, false);
    }

    /// Reads the whole latest snapshot, and returns its last entry. That is [EntryId#NONE] if there
    /// is no snapshot, or it is corrupt.
    public static EntryId intactSnapshot(Disk snapshots) throws IOException {
        return MemberStores.intactSnapshot(snapshots);
    }

    /// Reads a snapshot.
    public interface SnapshotReader<T extends @Nullable Object> {
        T read(InputStream content) throws IOException;
    }

    /// Passes the content of the latest snapshot to `reader`. It needs no log.
    ///
    /// @throws IOException if there is none, or it is corrupt
    public static <T extends @Nullable Object> T readSnapshot(
            Disk snapshots, SnapshotReader<T> reader) throws IOException {
        try (var store = DiskSnapshots.open(snapshots);
                var latest = store.open()) {
            if (latest == null) {
                throw new IOException("there is no snapshot in " + snapshots);
            }
            return reader.read(latest.stream());
        }
    }

    /// The files of a segmented log, in order.
    public static List<String> segments(Disk log) throws IOException {
        return SegmentCheck.files(log);
    }

    /// Verifies one segment in isolation, so that corruption in another hides none in this one.
    /// [#open] checks that they fit together. Changes nothing.
    public static SegmentReport verifySegment(Disk log, String name) throws IOException {
        return SegmentCheck.of(log, name);
    }

    /// Verifies all finished snapshot files, the oldest first. Changes nothing.
    public static List<SnapshotReport> verifySnapshots(Disk snapshots) throws IOException {
        return SnapshotCheck.of(snapshots);
    }

    /// The content of an entry of the kind [Entry.Kind#MEMBERSHIP].
    ///
    /// @throws IllegalArgumentException if it is another
    public static Membership membershipOf(Entry entry) {
        if (entry.kind() != Entry.Kind.MEMBERSHIP) {
            throw new IllegalArgumentException("entry %s is no membership".formatted(entry.id()));
        }
        return MembershipFormat.decode(entry.payload());
    }

    static LogFiles files(StoredLog log) {
        if (!(log instanceof LogFiles files)) {
            throw new IllegalArgumentException("expected a segmented log, or one in RocksDB");
        }
        return files;
    }

    static MemberStores stores(OpenData data) {
        if (!(data instanceof MemberStores stores)) {
            throw new IllegalArgumentException("expected data that Balsa has opened");
        }
        return stores;
    }
}
