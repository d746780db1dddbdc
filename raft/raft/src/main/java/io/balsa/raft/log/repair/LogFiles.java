package io.balsa.raft.log.repair;

import io.balsa.raft.data.StoredLog;
import io.balsa.raft.model.Ballot;
import io.balsa.raft.model.EntryId;
import io.balsa.raft.model.MembershipEntry;
import io.balsa.raft.spi.CorruptLogException;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.util.List;

/// The files of a member's log. There is one class for each kind of log on disk.
public interface LogFiles extends StoredLog {
    /// The last entry of a corrupt log, or [Ballot#UNKNOWN].
    default EntryId lastEntry() throws IOException {
        return Ballot.UNKNOWN;
    }

    /// The memberships that can still be read in a corrupt log; null if this kind of log cannot
    /// tell.
    default @Nullable List<MembershipEntry> intactMemberships() throws IOException {
        return null;
    }

    /// Null if this kind of log cannot be read in parts.
    default @Nullable LogParts parts() {
        return null;
    }

    /// Replaces a corrupt log with an empty one, and quarantines its files. From then on, the
    /// ballot records that the member has lost data. After a crash in between, the log is either
    /// still corrupt or new.
    ///
    /// @throws CorruptLogException when the log is marked unusable, whether corrupt or not
    void replace() throws IOException;

    /// Deletes the quarantined files.
    void deleteQuarantined() throws IOException;
}
