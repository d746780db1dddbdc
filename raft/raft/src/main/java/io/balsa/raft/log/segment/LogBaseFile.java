package io.balsa.raft.log.segment;

import io.balsa.base.Disk;
import io.balsa.raft.model.EntryId;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.ByteBuffer;

/// Where the log on disk begins, in two copies (see [TwoCopyFile]): the number of the first segment
/// (8 bytes), the chain (4), zeros (4), the term and the index of the entry (8 each).
///
/// If the file does not exist, nothing was ever purged, because it is written before the first
/// segment is deleted.
final class LogBaseFile implements AutoCloseable {
    /// Where the log on disk begins.
    ///
    /// @param segment the number of its first segment; earlier ones are no longer needed
    /// @param chain the checksum of the last marker before that segment; 0 before the very first
    /// @param entry the last entry that was in none of these segments when this was written: the
    ///   log begins after it, unless a frame in one of them says otherwise
    record Base(long segment, int chain, EntryId entry) {
        /// The base of a log that was never purged.
        static final Base NONE = new Base(1, 0, EntryId.NONE);
    }

    private static final int CONTENT_BYTES = 32;
    private static final TwoCopyFile.Descriptor DESCRIPTOR =
            new TwoCopyFile.Descriptor(
                    "base", 0x42415331, CONTENT_BYTES, "base of the log"); // BAS1

    private final Disk disk;
    private @Nullable TwoCopyFile file;
    private Base current;

    private LogBaseFile(Disk disk, @Nullable TwoCopyFile file, Base current) {
        this.disk = disk;
        this.file = file;
        this.current = current;
    }

    static boolean isName(String name) {
        return name.equals(DESCRIPTOR.name());
    }

    /// Reads the base. Changes nothing.
    ///
    /// @throws io.balsa.raft.spi.CorruptLogException when both copies are corrupt
    static LogBaseFile open(Disk disk) throws IOException {
        if (!disk.exists(DESCRIPTOR.name())) {
            return new LogBaseFile(disk, null, Base.NONE);
        }
        var file = TwoCopyFile.open(disk, DESCRIPTOR);
        return new LogBaseFile(disk, file, decoded(file.content()));
    }

    /// Creates the file if it does not exist, so that purging needs no space later. Otherwise
    /// repairs a copy that is corrupt, or older than the other after a crash.
    ///
    /// @return whether there was one
    boolean repair() throws IOException {
        if (file == null) {
            file = TwoCopyFile.create(disk, DESCRIPTOR, encoded(current));
            return false;
        }
        return file.repair();
    }

    /// Atomically replaces the file, even if it is corrupt.
    static void replace(Disk disk, Base base) throws IOException {
        TwoCopyFile.create(disk, DESCRIPTOR, encoded(base)).close();
    }

    Base base() {
        return current;
    }

    /// Replaces the base. Durable when this returns. After a crash before that, it is the old or
    /// the new one.
    void write(Base base) throws IOException {
        if (file == null) {
            throw new IOException("the file " + DESCRIPTOR.name() + " was never created");
        }
        file.write(encoded(base));
        current = base;
    }

    private static Base decoded(ByteBuffer content) {
        var segment = content.getLong();
        var chain = content.getInt();
        content.getInt();
        var term = content.getLong();
        return new Base(segment, chain, new EntryId(term, content.getLong()));
    }

    private static byte[] encoded(Base base) {
        return ByteBuffer.allocate(CONTENT_BYTES)
                .putLong(base.segment())
                .putInt(base.chain())
                .putInt(0)
                .putLong(base.entry().term())
                .putLong(base.entry().index())
                .array();
    }

    @Override
    public void close() throws IOException {
        if (file != null) {
            file.close();
        }
    }
}
