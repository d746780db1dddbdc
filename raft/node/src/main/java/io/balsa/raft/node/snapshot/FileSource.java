package io.balsa.raft.node.snapshot;

import io.balsa.raft.log.snapshot.SnapshotId;
import io.balsa.raft.log.snapshot.SnapshotStore;
import io.balsa.raft.node.SnapshotTransferLimits;
import io.balsa.raft.node.StateFiles;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.util.function.LongPredicate;

/// Opens the state machine's files for sending, at a time when they match the latest snapshot.
///
/// @param files null if the state machine has none
/// @param hasReached whether the state machine knows of the snapshot that ends at an index. A
///   snapshot becomes the latest before it is restored, or before its view is told
record FileSource(
        @Nullable StateFiles files,
        SnapshotStore store,
        LongPredicate hasReached,
        SnapshotTransferLimits limits) {
    /// The files for `snapshot`, which was the latest when it was opened. Null if there are none.
    ///
    /// @throws SnapshotChangingException if they might not match it
    @Nullable OutgoingFiles openFor(long term, SnapshotId snapshot) throws IOException {
        if (files == null) {
            return null;
        }
        if (!hasReached.test(snapshot.last().index())) {
            throw new SnapshotChangingException();
        }
        var opened = OutgoingFiles.open(files, term, snapshot, limits);
        if (latestIndex() != snapshot.last().index()) {
            opened.close(); // The files of the older snapshot may already be deleted.
            throw new SnapshotChangingException();
        }
        return opened;
    }

    private long latestIndex() {
        var latest = store.latest();
        return latest == null ? 0 : latest.last().index();
    }

    /// The files cannot be opened now, but soon.
    static final class SnapshotChangingException extends IOException {
        private static final long serialVersionUID = 1;

        SnapshotChangingException() {
            super("the latest snapshot is being stored or restored");
        }
    }
}
