package io.balsa.raft.log.segment;

import io.balsa.base.Disk;
import io.balsa.base.DiskFile;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;

/// A few bytes on disk in two copies, each in its own block. The second is written once the first
/// is durable. So no single torn write or corrupt block can lose them.
///
/// Each copy, big-endian: magic number (4 bytes), CRC32C of what follows (4), sequence number (8),
/// content. Of two valid copies, the one with the higher sequence number wins.
final class TwoCopyFile implements AutoCloseable {
    private static final String UNFINISHED_SUFFIX = ".new";
    private static final int BLOCK_BYTES = 4096;
    private static final int HEAD_BYTES = 16;

    private final Descriptor descriptor;
    private final DiskFile file;
    private Copy current;
    private boolean isWhole;

    /// Describes the file.
    ///
    /// @param magic the first bytes of each copy
    /// @param what the name of the content in messages
    record Descriptor(String name, int magic, int contentBytes, String what) {}

    private TwoCopyFile(Descriptor descriptor, DiskFile file, Copy current, boolean isWhole) {
        this.descriptor = descriptor;
        this.file = file;
        this.current = current;
        this.isWhole = isWhole;
    }

    /// Creates a file with its content. It exists once this has returned, also after a crash.
    static TwoCopyFile create(Disk disk, Descriptor descriptor, byte[] content) throws IOException {
        var unfinished = descriptor.name + UNFINISHED_SUFFIX;
        disk.delete(unfinished);
        var first = new Copy(1, content);
        try (var file = disk.create(unfinished, 2 * BLOCK_BYTES)) {
            put(file, descriptor, first);
        }
        disk.rename(unfinished, descriptor.name);
        return new TwoCopyFile(descriptor, disk.open(descriptor.name), first, true);
    }

    /// Reads the content. Changes nothing.
    ///
    /// @throws io.balsa.raft.spi.CorruptLogException when both copies are corrupt
    static TwoCopyFile open(Disk disk, Descriptor descriptor) throws IOException {
        var file = disk.open(descriptor.name);
        try {
            var first = Copy.read(file, descriptor, 0);
            var second = Copy.read(file, descriptor, BLOCK_BYTES);
            var current = latest(first, second);
            if (current == null) {
                throw LogFormat.corruption(
                        descriptor.name,
                        0,
                        "neither copy of the " + descriptor.what + " is intact");
            }
            var isWhole = current.isSameAs(first) && current.isSameAs(second);
            return new TwoCopyFile(descriptor, file, current, isWhole);
        } catch (IOException | RuntimeException failure) {
            file.close();
            throw failure;
        }
    }

    private static @Nullable Copy latest(@Nullable Copy one, @Nullable Copy other) {
        if (one == null || other == null) {
            return one == null ? other : one;
        }
        return one.sequence >= other.sequence ? one : other;
    }

    /// Repairs a copy that is corrupt, or older than the other after a crash.
    ///
    /// @return whether there was one
    boolean repair() throws IOException {
        if (isWhole) {
            return false;
        }
        if (file.size() != 2 * BLOCK_BYTES) {
            throw LogFormat.corruption(descriptor.name, file.size(), "the file is truncated");
        }
        put(file, descriptor, current);
        isWhole = true;
        return true;
    }

    private static void put(DiskFile file, Descriptor descriptor, Copy copy) throws IOException {
        file.write(0, copy.encoded(descriptor));
        file.write(BLOCK_BYTES, copy.encoded(descriptor));
    }

    ByteBuffer content() {
        return ByteBuffer.wrap(current.content).asReadOnlyBuffer();
    }

    /// Replaces the content. Durable when this returns. After a crash before that, it is the old or
    /// the new one.
    void write(byte[] content) throws IOException {
        var next = new Copy(current.sequence + 1, content);
        put(file, descriptor, next);
        current = next;
    }

    @Override
    public void close() throws IOException {
        file.close();
    }

    private static final class Copy {
        private final long sequence;
        private final byte[] content;

        Copy(long sequence, byte[] content) {
            this.sequence = sequence;
            this.content = content;
        }

        static @Nullable Copy read(DiskFile file, Descriptor descriptor, long position)
                throws IOException {
            var bytes = ByteBuffer.allocate(HEAD_BYTES + descriptor.contentBytes);
            file.read(position, bytes);
            if (bytes.hasRemaining()
                    || bytes.flip().getInt() != descriptor.magic
                    || bytes.getInt() != LogFormat.crc(bytes)) {
                return null;
            }
            var sequence = bytes.getLong();
            var content = new byte[descriptor.contentBytes];
            bytes.get(content);
            return new Copy(sequence, content);
        }

        ByteBuffer encoded(Descriptor descriptor) {
            var bytes = ByteBuffer.allocate(HEAD_BYTES + descriptor.contentBytes);
            bytes.putInt(descriptor.magic).putInt(0).putLong(sequence).put(content).position(8);
            return bytes.putInt(4, LogFormat.crc(bytes)).rewind();
        }

        boolean isSameAs(@Nullable Copy other) {
            return other != null
                    && sequence == other.sequence
                    && Arrays.equals(content, other.content);
        }
    }
}
