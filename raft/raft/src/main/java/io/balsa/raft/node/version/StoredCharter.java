package io.balsa.raft.node.version;

import io.balsa.raft.core.Charter;
import io.balsa.raft.core.PersistedState;
import io.balsa.raft.log.CharterFormat;
import io.balsa.raft.node.RaftSetup;
import io.balsa.raft.spi.EntrySizeTable;

import java.io.IOException;
import java.io.UncheckedIOException;

/// Finds the charter in the snapshot and the log of a member that starts, before it receives any
/// message.
public final class StoredCharter {
    /// The entry of a group's first leader, after the initial membership.
    private static final long FIRST_LEADERS_INDEX = 2;

    private StoredCharter() {}

    /// The charter that is known to be committed. One that is not may still be overwritten, so it
    /// counts only when it is applied.
    ///
    /// @param committedIndex an entry of this log that is known to be committed, or 0
    /// @throws UncheckedIOException if the disk fails
    public static Charter find(
            RaftSetup<?> setup, PersistedState found, EntrySizeTable sizes, long committedIndex) {
        var snapshot = found.snapshot();
        var charter = snapshot == null ? Charter.NONE : snapshot.charter();
        var isStored = !charter.equals(Charter.NONE);
        // A member is proven only once it has a leader's committed entry.
        var committed =
                Math.max(
                        Math.max(committedIndex, found.applied().index()),
                        found.ballot().unproven() ? 0 : FIRST_LEADERS_INDEX);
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
}
