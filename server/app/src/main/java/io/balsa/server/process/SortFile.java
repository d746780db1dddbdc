package io.balsa.server.process;

import static java.nio.file.StandardOpenOption.DELETE_ON_CLOSE;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;

import io.balsa.raft.log.DiskFullException;
import io.balsa.server.service.backup.snapshot.ScratchFile;
import io.balsa.server.service.backup.snapshot.SortSpace;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;

/// The temporary file of a sort. The operating system deletes it on close, so not even a crash
/// leaves it behind.
public final class SortFile implements ScratchFile {
    /// A member runs at most three sorts at once: a client's backup, a scheduled backup and a hash.
    private static final long HEAP_PARTS = 32;

    /// A sort fails rather than leave less: twice the space that a log needs to keep working.
    private static final long FREE_BYTES_MIN = 256 << 20;

    private final Path directory;
    private final FileChannel channel;

    private SortFile(Path directory) throws IOException {
        this.directory = directory;
        checkSpace(0);
        var file = Files.createTempFile(directory, "sorting-", ".tmp");
        this.channel = FileChannel.open(file, READ, WRITE, DELETE_ON_CLOSE);
    }

    /// A small part of the heap, and a file in `directory` for the rest.
    public static SortSpace spaceIn(Path directory) {
        return new SortSpace(
                Runtime.getRuntime().maxMemory() / HEAP_PARTS, () -> new SortFile(directory));
    }

    /// The directory of `file` or, if that is read-only, the system's temporary directory.
    public static Path directoryNear(Path file) {
        var directory = file.toAbsolutePath().getParent();
        return directory != null && Files.isWritable(directory)
                ? directory
                : Path.of(System.getProperty("java.io.tmpdir"));
    }

    @Override
    public OutputStream append(long expectedBytes) throws IOException {
        checkSpace(expectedBytes);
        return Channels.newOutputStream(channel);
    }

    private void checkSpace(long bytes) throws IOException {
        if (Files.getFileStore(directory).getUsableSpace() - bytes < FREE_BYTES_MIN) {
            throw new DiskFullException(
                    ("not enough space in %s to sort the keys: that needs their total"
                                    + " size, plus %,d MiB that must stay free")
                            .formatted(directory, FREE_BYTES_MIN >> 20));
        }
    }

    @Override
    public long size() throws IOException {
        return channel.size();
    }

    @Override
    public int read(long position, ByteBuffer target) throws IOException {
        return channel.read(target, position);
    }

    @Override
    public void close() throws IOException {
        channel.close();
    }
}
