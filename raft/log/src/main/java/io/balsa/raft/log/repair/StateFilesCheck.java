package io.balsa.raft.log.repair;

import io.balsa.raft.log.snapshot.CorruptSnapshotException;

import java.io.IOException;
import java.io.InputStream;

/// Checks a state machine's own files, which its snapshots refer to. A snapshot is useless without
/// them, so [MemberStores] treats missing or damaged files like a corrupt snapshot.
public interface StateFilesCheck {
    /// Checks that the files have what `snapshot` needs. Changes nothing.
    ///
    /// @throws CorruptSnapshotException if files are missing or damaged
    /// @throws IOException if they cannot be read. That may be transient, so nothing is repaired
    void verify(InputStream snapshot) throws IOException;

    /// Quarantines the files. They may be the last copy, so the state machine's owner deletes them
    /// only once the member has recovered. Called before the snapshot is quarantined, so that
    /// [#verify] fails again after a crash in between.
    void quarantine() throws IOException;
}
