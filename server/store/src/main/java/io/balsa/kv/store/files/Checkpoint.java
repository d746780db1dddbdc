package io.balsa.kv.store.files;

import io.balsa.base.Disk;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/// What a durable snapshot needs from the revision files.
///
/// @param revision its latest revision
/// @param compactedRevision its oldest readable revision; negative if it was never compacted
public record Checkpoint(long revision, long compactedRevision) {
    /// The first revision that has changes.
    static final long FIRST_CHANGE = 2;

    /// An empty store, which needs nothing.
    public static final Checkpoint NONE = new Checkpoint(FIRST_CHANGE - 1, -1);

    /// The files that may have later revisions, which a start cuts off or does not use.
    public List<String> filesBeyond(Disk disk) throws IOException {
        var names = new ArrayList<String>();
        for (var suffix : FileName.WITH_RECORDS) {
            FileName.list(disk, suffix).stream()
                    .filter(name -> name.last() > revision)
                    .forEach(name -> names.add(name.with(suffix)));
        }
        return names;
    }

    /// Whether a file has all that this checkpoint needs of its revisions.
    boolean canUse(FileName file) {
        return file.first() <= revision && file.cleanedAt() <= Math.max(compactedRevision, 0);
    }
}
