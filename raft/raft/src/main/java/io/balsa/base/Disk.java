package io.balsa.base;

import java.io.IOException;
import java.util.List;

/// The files of one directory. All disk access goes through this interface. The simulator replaces
/// it with a disk that loses unsynced data, tears writes, flips bits and fills up.
public interface Disk {
    /// Opens an existing file for reading and writing.
    DiskFile open(String name) throws IOException;

    /// The same file, for many small writes from `end` on, where it has only zeros. Use the result
    /// in place of `file`, which may be closed.
    default DiskFile reopenToAppend(DiskFile file, long end) throws IOException {
        return file;
    }

    /// Creates a file of `bytes` zeros. Name, size and zeros are durable when this returns. After a
    /// crash before that, the file is complete or does not exist.
    ///
    /// @throws io.balsa.raft.spi.DiskFullException when there is no space; nothing is left behind
    DiskFile create(String name, long bytes) throws IOException;

    /// Announces that a file of `bytes` will be created soon, so that the disk can prepare it.
    /// Never waits and never fails; a disk may ignore it. Call it repeatedly with a growing
    /// `share`, so that the disk can spread the work.
    ///
    /// @param share the part of the file that should be ready now, from 0 to 1
    default void prepare(long bytes, double share) {}

    /// Opens a file to append to its end. If there is none, creates an empty one, whose name is
    /// durable when this returns.
    ///
    /// @throws io.balsa.raft.spi.DiskFullException when there is no space for another file
    GrowingFile grow(String name) throws IOException;

    /// The space that is left for files; `Long.MAX_VALUE` if it is unknown.
    default long freeBytes() {
        return Long.MAX_VALUE;
    }

    /// Whether a file of this name exists.
    boolean exists(String name) throws IOException;

    /// The names of all files, sorted.
    List<String> list() throws IOException;

    /// Renames a file and replaces another one, atomically. Durable when this returns. The content
    /// must be durable before. Readers of the replaced file keep its old content.
    ///
    /// @throws io.balsa.raft.spi.DiskFullException when there is no space for the new name
    void rename(String from, String to) throws IOException;

    /// Deletes a file, if it exists. Durable when this returns. Readers that have it open can
    /// continue.
    void delete(String name) throws IOException;
}
