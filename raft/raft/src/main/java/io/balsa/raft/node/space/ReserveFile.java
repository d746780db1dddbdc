package io.balsa.raft.node.space;

import io.balsa.base.Disk;
import io.balsa.raft.spi.DiskSpace;

import java.io.IOException;
import java.nio.ByteBuffer;

/// A file that holds disk space for later, so that other programs cannot take it. Its content means
/// nothing, so a crash may leave any part of it. Blocks on the disk.
final class ReserveFile {
    private static final String NAME = DiskSpace.RESERVE_FILE;

    private final Disk disk;

    ReserveFile(Disk disk) {
        this.disk = disk;
    }

    /// Its size on the disk.
    long bytes() throws IOException {
        if (!disk.exists(NAME)) {
            return 0;
        }
        try (var file = disk.open(NAME)) {
            return file.size();
        }
    }

    /// Takes more space from the disk.
    void grow(int bytes) throws IOException {
        try (var file = disk.grow(NAME)) {
            file.append(ByteBuffer.allocate(bytes));
            file.sync();
        }
    }

    /// Returns all but `bytes` to the disk.
    void shrinkTo(long bytes) throws IOException {
        if (bytes == 0) {
            disk.delete(NAME);
            return;
        }
        try (var file = disk.grow(NAME)) {
            file.truncate(bytes);
            file.sync();
        }
    }
}
