package io.balsa.server.service.backup.snapshot;

import java.io.Closeable;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;

/// The temporary file of one sort. It is never synced, and is deleted when it is closed.
public interface ScratchFile extends Closeable {
    /// Creates empty files.
    @FunctionalInterface
    interface Factory {
        ScratchFile create() throws IOException;
    }

    /// An unbuffered stream that writes to the end of the file. Do not close it.
    ///
    /// @param expectedBytes roughly how much will be written
    /// @throws io.balsa.raft.log.DiskFullException if that would leave too little free space
    OutputStream append(long expectedBytes) throws IOException;

    /// Its length in bytes.
    long size() throws IOException;

    /// Reads into `target` from `position` on.
    ///
    /// @return the number of bytes read; -1 at the end of the file
    int read(long position, ByteBuffer target) throws IOException;
}
