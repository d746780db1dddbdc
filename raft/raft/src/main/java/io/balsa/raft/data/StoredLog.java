package io.balsa.raft.data;

import io.balsa.raft.spi.LogStore;

import java.io.IOException;

/// The files of a member's log, which is not open yet: segment files, or RocksDB. Applications do
/// not implement it.
public interface StoredLog {
    /// Opens the log, or creates it.
    ///
    /// @throws io.balsa.raft.spi.CorruptLogException when durable data is corrupt; nothing is
    ///   changed then
    LogStore open() throws IOException;

    /// Whether there is a log, intact or corrupt. True if this kind of log cannot tell.
    default boolean exists() throws IOException {
        return true;
    }
}
