package io.balsa.raft.log.repair;

import io.balsa.raft.model.EntryId;
import io.balsa.raft.spi.Entry;

import java.io.Closeable;
import java.io.IOException;
import java.util.List;

/// A kind of log that can be repaired entry by entry.
public interface LogParts {
    /// Finds the entries that can be read. Changes nothing.
    Entries scan() throws IOException;

    /// Whether the log has the ballot that a [#rewrite] keeps.
    boolean hasBallot() throws IOException;

    /// Begins to replace the entries of a closed log.
    ///
    /// @param base the new log begins after it. A snapshot must cover it before the first append
    Rewrite rewrite(EntryId base) throws IOException;

    /// The result of a scan.
    interface Entries {
        /// In the order in which they were written.
        List<LogRemains.Span> spans();

        /// Consecutive entries of one term from `first` on: at least one, and no more once they
        /// have `bytesMax` or reach `lastIndex`.
        ///
        /// @throws IOException if `first` cannot be read
        List<Entry> read(EntryId first, long lastIndex, long bytesMax) throws IOException;
    }

    /// A crash, or a close before [#finish], leaves the log damaged, with all that it had.
    interface Rewrite extends Closeable {
        /// Appends the next consecutive entries.
        void append(List<Entry> entries) throws IOException;

        void finish() throws IOException;
    }
}
