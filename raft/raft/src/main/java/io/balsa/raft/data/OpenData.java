package io.balsa.raft.data;

import io.balsa.raft.model.EntryId;
import io.balsa.raft.model.Membership;
import io.balsa.raft.spi.LogStore;

import org.jspecify.annotations.Nullable;

import java.io.Closeable;
import java.io.IOException;
import java.io.OutputStream;
import java.util.List;

/// The open log and snapshots of a member that does not run. A member that starts on them closes
/// them. Applications do not implement it.
public interface OpenData extends Closeable {
    /// The entry with which an [initialized][#initialize] group begins.
    EntryId FIRST_ENTRY = new EntryId(1, 1);

    LogStore log();

    /// Opens the latest snapshot; null if there is none.
    @Nullable StoredSnapshot latestSnapshot() throws IOException;

    /// The membership that the member starts with; [Membership#NONE] if it has none yet.
    Membership membership();

    /// The last entry of the log or, if that is later, of the snapshot.
    EntryId lastEntry();

    /// What was repaired when they were opened, one sentence each. Usually empty.
    List<String> repairs();

    /// Reads the latest snapshot, and checks that the log does not begin after it. The log was read
    /// when it was opened.
    ///
    /// @throws io.balsa.raft.spi.CorruptLogException when the log needs a snapshot that is missing
    /// @throws CorruptSnapshotException when the snapshot is corrupt
    void verify() throws IOException;

    /// Makes empty data that of a member of a new group, as if the [#FIRST_ENTRY] had created its
    /// state. All members need the same state. Not atomic: discard the data if it fails.
    ///
    /// @throws IllegalStateException if the data is not empty
    void initialize(Membership first, State state) throws IOException;

    /// Writes what a snapshot of the state machine would contain.
    interface State {
        void writeTo(OutputStream out) throws IOException;
    }
}
