package io.balsa.raft.node.version;

import io.balsa.raft.core.Charter;
import io.balsa.raft.core.PersistedState;
import io.balsa.raft.log.CharterFormat;
import io.balsa.raft.log.RecordedCommit;
import io.balsa.raft.node.RaftSetup;
import io.balsa.raft.spi.EntrySizeTable;
import io.balsa.raft.spi.LogStore;

import java.io.IOException;
import java.io.UncheckedIOException;

/// Finds the charter in the snapshot and the log of a member that starts, before it receives any
/// message.
public final class StoredCharter {
    private StoredCharter() {}

    /// The charter that is known to be committed. One that is not may still be overwritten, so it
    /// counts only when it is applied.
    ///
    /// @throws UncheckedIOException if the disk fails
    public static Charter find(RaftSetup<?> setup, PersistedState found, EntrySizeTable sizes) {
        var snapshot = found.snapshot();
        var charter = snapshot == null ? Charter.NONE : snapshot.charter();
        var isStored = !charter.equals(Charter.NONE);
        // A member is proven only once it has a leader's committed entry.
        var committed =
                Math.max(
                        Math.max(recorded(setup.environment().store()), found.applied().index()),
                        found.ballot().unproven() ? 0 : Charter.FIRST_LEADERS_INDEX);
        try {
            for (var start : found.log().termStarts()) {
                var index = start.index();
                if (sizes.bytesAt(index) != CharterFormat.BYTES) {
                    continue;
                }
                var proposed =
                        CharterFormat.proposedBy(
                                setup.environment().store().read(index, index, 0).getFirst());
                isStored |= proposed != null;
                if (proposed != null && index <= committed) {
                    charter = charter.then(proposed);
                }
            }
            if (isStored) {
                setup.versions().directory().admitCharters(); // A repair may have stored it.
            }
            return charter;
        } catch (IOException failure) {
            throw new UncheckedIOException(failure.getMessage(), failure);
        }
    }

    private static long recorded(LogStore store) {
        return store instanceof RecordedCommit log ? log.committedIndex() : 0;
    }
}
