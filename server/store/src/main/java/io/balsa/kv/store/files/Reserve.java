package io.balsa.kv.store.files;

import io.balsa.raft.log.disk.Disk;

import java.io.IOException;
import java.nio.ByteBuffer;

/// A file that holds disk space for later, so that other programs cannot take it. Its content means
/// nothing, so a crash may leave any part of it. Blocks on the disk; not thread-safe.
public final class Reserve {
    private static final String NAME = "reserve";

    private final Disk disk;

    Reserve(Disk disk) {
        this.disk = disk;
    }

    /// Its size on the disk.
    public long bytes() throws IOException {
        if (!disk.exists(NAME)) {
            return 0;
        }
        try (var file = disk.open(NAME)) {
            return file.size();
        }
    }

    /// Takes more space from the disk.
    public void grow(int bytes) throws IOException {
        try (var file = disk.grow(NAME)) {
            file.append(ByteBuffer.allocate(bytes));
            file.sync();
        }
    }

    /// Returns all but `bytes` to the disk.
    public void shrinkTo(long bytes) throws IOException {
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
