package io.balsa.raft.node.snapshot;

import io.balsa.raft.log.snapshot.OpenSnapshot;
import io.balsa.raft.log.snapshot.SnapshotStore;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.node.options.SnapshotOptions.SnapshotTransferLimits;
import io.balsa.raft.spi.StateFiles;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.util.function.LongPredicate;

/// What a member sends from and receives into.
///
/// @param files null if the state machine has none
/// @param hasReached whether the state machine knows of the snapshot that ends at an index. A
///   snapshot becomes the latest before it is restored, or before its view is told
record FileSource(
        MemberId member,
        @Nullable StateFiles files,
        SnapshotStore store,
        LongPredicate hasReached,
        SnapshotTransferLimits limits) {

    /// The files for a snapshot, which was the latest when it was opened. Null if there are none.
    ///
    /// @throws SnapshotChangingException if they might not match it
    StateFiles.@Nullable Outgoing openFor(OpenSnapshot file) throws IOException {
        var snapshot = file.id();
        if (files == null) {
            return null;
        }
        if (!hasReached.test(snapshot.last().index())) {
            throw new SnapshotChangingException();
        }
        var opened = files.open(snapshot.last(), file.stream());
        if (latestIndex() != snapshot.last().index()) {
            opened.close(); // The files of the older snapshot may already be deleted.
            throw new SnapshotChangingException();
        }
        return opened;
    }

    /// The last entry in the latest snapshot; 0 if there is none.
    long latestIndex() {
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
