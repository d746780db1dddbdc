package io.balsa.raft.data;

import io.balsa.raft.model.EntryId;
import io.balsa.raft.spi.Entry;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;

/// The restoration of a damaged log from other members. Send each [Request] to its source, and pass
/// the response back. Blocks on the disk. Not thread-safe.
///
/// A crash, or an [IOException], leaves the member damaged, with all that it had.
public interface LogRepair {
    /// What the repair needs next.
    sealed interface Request {
        /// See [PeerData#source].
        String source();
    }

    /// Consecutive entries of one term. The source may return only the first ones.
    record ForEntries(String source, EntryId first, long lastIndex) implements Request {}

    /// A part of the source's snapshot.
    record ForSnapshot(String source, long position) implements Request {}

    /// Does all that needs no other member. Returns null once the repair is complete.
    @Nullable Request advance() throws IOException;

    /// Takes the response to a [ForSnapshot], and returns this.
    LogRepair acceptSnapshot(ByteBuffer content) throws IOException;

    /// Takes the response to a [ForEntries], and returns this.
    LogRepair acceptEntries(List<Entry> entries) throws IOException;
}
