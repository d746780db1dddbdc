package io.balsa.base.disk;

import io.balsa.base.Disk;
import io.balsa.base.GrowingFile;

import java.io.IOException;
import java.nio.ByteBuffer;

/// Small files in one directory, each of which is read and replaced as a whole. Thread-safe.
public final class SmallFiles {
    private static final int BYTES_MAX = 1 << 20;

    private final Disk disk;
    private final String unfinished;

    /// @param unfinished the name of the file that is being written. Each user of `disk` needs its
    ///   own
    public SmallFiles(Disk disk, String unfinished) {
        this.disk = disk;
        this.unfinished = unfinished;
    }

    /// Fills a file.
    public interface Content {
        void writeTo(GrowingFile file) throws IOException;
    }

    public Disk disk() {
        return disk;
    }

    /// Empty if there is no such file.
    public ByteBuffer read(String name) throws IOException {
        if (!disk.exists(name)) {
            return ByteBuffer.allocate(0);
        }
        try (var file = disk.open(name)) {
            var bytes = ByteBuffer.allocate((int) Math.min(file.size(), BYTES_MAX));
            file.read(0, bytes);
            return bytes.flip();
        }
    }

    /// Replaces a file, durably and atomically.
    public void write(String name, ByteBuffer content) throws IOException {
        write(name, file -> file.append(content));
    }

    /// Replaces a file with one that is too large for the heap.
    public synchronized void write(String name, Content content) throws IOException {
        disk.delete(unfinished);
        try (var file = disk.grow(unfinished)) {
            content.writeTo(file);
            file.sync();
        }
        disk.rename(unfinished, name);
    }
}
