package io.balsa.raft;

import java.nio.file.Path;

/// A [StateMachine] that keeps its state in a directory, and can make a checkpoint of it, as
/// RocksDB does.
///
/// Balsa owns all directories. It stores and checksums the checkpoints, sends another member only
/// the files that it lacks, and deletes what is no longer needed. At each start it opens a copy of
/// the latest checkpoint and replays the log. So the state machine needs no fsync and no
/// write-ahead log, and does not store what it has applied.
public interface Checkpointing extends OnDisk {
    /// Opens the state in `directory`, which is empty or a copy of a checkpoint. It is called
    /// before the first command, and again after each [#close].
    void open(Path directory) throws Exception;

    /// Creates `directory` with the current state. This call blocks commands, so it should make
    /// hard links where it can. Its files must be writable, so that they can be synced. A
    /// checkpoint with a symbolic link is rejected.
    void checkpoint(Path directory) throws Exception;

    /// Closes what [#open] has opened, before the directory is replaced and when the replica stops.
    /// No command or query runs meanwhile.
    void close() throws Exception;

    /// Whether the file with this name never changes once it is in a checkpoint, like RocksDB's
    /// `.sst` files. Such a file is linked instead of copied, and checksummed only once.
    default boolean isImmutable(String file) {
        return false;
    }
}
