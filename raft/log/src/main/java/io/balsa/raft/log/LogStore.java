package io.balsa.raft.log;

import io.balsa.raft.core.EntryId;

import java.io.IOException;
import java.util.List;

/// The durable memory of a member: its ballot and its log.
///
/// Only one thread may write or purge at a time. Any number may read meanwhile. Ballot and entries
/// are written in order: if something survives a crash, so does everything that was written before
/// it.
///
/// The log has no gaps. It begins after its *base*: [EntryId#NONE] in a new store, later the last
/// purged entry, or the entry to which the log was reset. The base never goes back, and no write
/// drops a purged entry, since that was committed.
///
/// After an [IOException] from a write or purge, the store cannot be used any more. It is unknown
/// what is on disk, and a repeated write might seem durable when it is not. The member stops, and
/// recovers from its disk at the next start. Damaged data is always reported as a
/// [CorruptLogException].
public interface LogStore extends AutoCloseable {
    /// The content of the store when it was opened.
    RecoveredLog recovery();

    /// The repairs that were made when the store was opened, one sentence each. Usually empty.
    default List<String> repairs() {
        return List.of();
    }

    /// Carries out one change, which is durable when this returns. After a crash before that, the
    /// store contains none of it, the ballot alone, or all of it. If the change was too large for a
    /// single write to disk, it may also contain the ballot, the drop or reset, and the first of
    /// the entries.
    ///
    /// @throws DiskFullException when there is no space. Repeat the same write later; nothing else
    ///   may be written before it. Purging and reading still work
    /// @throws IOException when the disk failed; the store accepts no more writes
    void write(LogWrite write) throws IOException;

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
    /// into `bytesMax` bytes of payload. Entries that were dropped meanwhile are missing. If the
    /// first one was dropped or purged, the answer is empty.
    ///
    /// The memory of the payloads is never reused, so callers may keep it.
    ///
    /// @throws CorruptLogException when an entry is damaged
    /// @throws IOException when the disk does not answer; the store can still be used, and the read
    ///   may be repeated
    List<Entry> read(long firstIndex, long lastIndex, long bytesMax) throws IOException;

    /// Prevents this store from being opened again, because the member's data contradicts its
    /// group. The writer calls this last, before [#close]. A store without a disk need not do
    /// anything.
    ///
    /// @param reason the message for later attempts to open it
    default void markUnusable(String reason) throws IOException {}

    @Override
    void close() throws IOException;
}
