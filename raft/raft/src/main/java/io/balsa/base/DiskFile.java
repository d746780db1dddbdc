package io.balsa.base;

import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;

/// An open file of a [Disk]. Writes are durable when they return, so there is no fsync to forget.
/// Reads may run concurrently with a write.
public interface DiskFile extends Closeable {
    /// The size of the pages of [#writeInPlace].
    int PAGE_BYTES = 4096;

    /// Its name on the disk.
    String name();

    /// Its length in bytes.
    long size() throws IOException;

    /// Writes all remaining bytes of `source` at `position`, within the file's size. Durable when
    /// this returns. After a crash before that, any part of them may be written.
    void write(long position, ByteBuffer source) throws IOException;

    /// Like [#write(long, ByteBuffer)], but the disk may use the memory around the bytes of
    /// `source`: the rest of their first and last page of 4 KiB. Its content does not matter and
    /// may change.
    ///
    /// This avoids a copy on disks that write whole pages. The buffer must be one from [#pages],
    /// and its bytes must have the same position within a page as in the file.
    default void writeInPlace(long position, ByteBuffer source) throws IOException {
        write(position, source);
    }

    /// A buffer of zeros for [#writeInPlace]: direct, and made of whole pages.
    static ByteBuffer pages(int bytes) {
        return ByteBuffer.allocateDirect(bytes + PAGE_BYTES)
                .alignedSlice(PAGE_BYTES)
                .slice(0, bytes);
    }

    /// Fills `target` from `position` on, until it is full or the file ends.
    void read(long position, ByteBuffer target) throws IOException;

    @Override
    void close() throws IOException;
}
