package io.balsa.raft.log.repair;

import io.balsa.raft.log.LogStore;
import io.balsa.raft.log.disk.Disk;
import io.balsa.raft.log.disk.QuarantinedFiles;
import io.balsa.raft.log.segment.SegmentedLog;

import java.io.IOException;

/// The files of a [SegmentedLog].
///
/// @param segmentBytes the size of new files
public record SegmentFiles(Disk disk, int segmentBytes) implements LogFiles {
    @Override
    public LogStore open() throws IOException {
        return SegmentedLog.open(disk, segmentBytes);
    }

    @Override
    public void replace() throws IOException {
        SegmentedLog.replace(disk, segmentBytes);
    }

    @Override
    public void deleteQuarantined() throws IOException {
        QuarantinedFiles.delete(disk);
    }
}
