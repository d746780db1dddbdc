package io.balsa.kv.store.files;

import io.balsa.raft.log.disk.Disk;

import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;

/// What a durable snapshot needs from the revision files.
///
/// @param revision its latest revision
/// @param compactedRevision its oldest readable revision; negative if it was never compacted
public record Checkpoint(long revision, long compactedRevision) {
    /// The first revision that has changes.
    static final long FIRST_CHANGE = 2;

    /// An empty store, which needs nothing.
    public static final Checkpoint NONE = new Checkpoint(FIRST_CHANGE - 1, -1);

    /// The files that may have later revisions, which a start cuts off.
    public List<String> filesBeyond(Disk disk) throws IOException {
        return Stream.concat(
                        FileName.list(disk, FileName.FINISHED).stream(),
                        FileName.list(disk, FileName.TAIL).stream())
                .filter(name -> name.last() > revision)
                .map(FileName::toString)
                .toList();
    }

    /// Whether a file has all that this checkpoint needs of its revisions.
    boolean canUse(FileName file) {
        return file.first() <= revision && file.cleanedAt() <= Math.max(compactedRevision, 0);
    }
}
