package io.balsa.raft.spi;

import io.balsa.raft.model.EntryId;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.util.List;

/// A member's stable storage: its ballot and its log.
///
/// Only one thread may write or purge at a time. Any number may read concurrently. Ballot and
/// entries are written in order: if something survives a crash, so does everything that was written
/// before it.
///
/// The log has no gaps. It begins after its *base*: [EntryId#NONE] in a new store, later the last
/// purged entry, or the entry to which the log was reset. The base never moves backwards, and no
/// write truncates a purged entry, since that was committed.
///
/// After an [IOException] from a write or purge, the store is unusable. The state of the disk is
/// unknown, and a retried write might appear durable when it is not. The member stops, and recovers
/// from disk at the next start. Corrupt data is always reported as a [CorruptLogException].
public interface LogStore extends AutoCloseable {
    /// The content of the store when it was opened.
    RecoveredLog recovery();

    /// The repairs that were made when the store was opened, one sentence each. Usually empty.
    default List<String> repairs() {
        return List.of();
    }

    /// Performs one change, which is durable when this returns. After a crash before that, the
    /// store contains none of it, the ballot alone, or all of it. If the change was too large for a
    /// single disk write, it may also contain the ballot, the truncation or reset, and a prefix of
    /// the entries.
    ///
    /// @throws DiskFullException when there is no space. Retry the same write later, before any
    ///   other. Purging and reading still work
    /// @throws IOException when the disk failed; the store accepts no more writes
    void write(LogWrite write) throws IOException;

    /// Receives the result of a change.
    @FunctionalInterface
    interface Completion {
        /// Must not block or throw.
        ///
        /// @param failure what [LogStore#write] would have thrown; null if the change is durable
        void onComplete(@Nullable IOException failure);
    }

    /// Like [#write], but a store that batches the writes of several groups returns at once, and
    /// calls `done` on another thread. The next write may be submitted once `done` is called. A
    /// purge need not wait for that.
    default void submit(LogWrite write, Completion done) {
        IOException failure = null;
        try {
            write(write);
        } catch (IOException failed) {
            failure = failed;
        }
        done.onComplete(failure);
    }

    /// Allows the store to delete the entries up to `through`, inclusive. The store may keep some
    /// of them, and the deletion need not be durable when this returns. So after a restart, the log
    /// begins somewhere between the old base and `through`, never later. Entries after `through`
    /// stay. If `through` was the last entry, the store still knows it as the base. This needs no
    /// free space.
    ///
    /// The caller must have a durable snapshot of the purged entries.
    ///
    /// @param through an entry of the log; nothing happens if it was already purged
    /// @throws IOException when the disk failed; the store accepts no more writes
    void purge(EntryId through) throws IOException;

    /// The entries from `firstIndex` to `lastIndex`, inclusive: at least one, then as many as fit
    /// into `bytesMax` bytes of payload. Entries that were truncated concurrently are missing. If
    /// the first one was truncated or purged, the result is empty.
    ///
    /// The memory of the payloads is never reused, so callers may keep it.
    ///
    /// @throws CorruptLogException when an entry is corrupt
    /// @throws IOException when the read failed; the store is still usable, and the read can be
    ///   retried
    List<Entry> read(long firstIndex, long lastIndex, long bytesMax) throws IOException;

    /// Prevents this store from being opened again, because the member's data has diverged from its
    /// group. The writer calls this last, before [#close]. A store without a disk need not do
    /// anything.
    ///
    /// @param reason the message for later attempts to open it
    default void markUnusable(String reason) throws IOException {}

    @Override
    void close() throws IOException;
}
