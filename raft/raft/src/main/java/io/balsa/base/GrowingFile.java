package io.balsa.base;

import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;

/// An append-only file of a [Disk], for large data. Appended data is durable after the next
/// [#sync()].
///
/// After a crash, everything up to the last fsync is intact. What follows may be truncated at any
/// byte, and any of its sectors may be zero. Append in large chunks, because nothing is buffered.
public interface GrowingFile extends Closeable {
    String name();

    /// The size, including data that is not durable yet.
    long size();

    /// Appends all remaining bytes of `source`.
    ///
    /// @throws io.balsa.raft.spi.DiskFullException when there is no space; it is unknown how much
    ///   was written
    void append(ByteBuffer source) throws IOException;

    /// Shortens the file. Durable after the next sync.
    void truncate(long bytes) throws IOException;

    /// Fsyncs the file. After an [IOException], it is unknown what was written since the last
    /// fsync, and a retry proves nothing.
    ///
    /// @throws io.balsa.raft.spi.DiskFullException when the disk turns out to be full only now
    void sync() throws IOException;

    /// Closes the file without an fsync.
    @Override
    void close() throws IOException;
}
