package io.balsa.base.disk;

import static java.nio.file.StandardOpenOption.DSYNC;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;

import io.balsa.base.DiskFile;

import org.jspecify.annotations.Nullable;

import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;

/// A zero-filled file opened with `O_DIRECT`. It bypasses the page cache, which would otherwise
/// account for much of a write's latency.
///
/// A disk writes whole pages, so the other bytes of a page are rewritten unchanged. The page cache
/// does the same, so the behavior in a crash is identical.
final class DirectFile implements DiskFile {
    private static final int BUFFER_BYTES = 1 << 20;
    private static final byte[] ZEROS = new byte[PAGE_BYTES];
    private static final @Nullable OpenOption DIRECT = direct();

    private final String name;
    private final FileChannel channel;
    private final long size;
    private final Buffers buffers;

    /// The page in which the last write ended, and its position; -1 if there is none.
    private final byte[] tail = new byte[PAGE_BYTES];

    private long tailAt = -1;

    /// From this page on, the file contains only zeros.
    private long zerosAt;

    /// Buffers that all files of a disk share, for one write and one read at a time.
    record Buffers(ByteBuffer writing, ByteBuffer reading) {
        Buffers() {
            this(DiskFile.pages(BUFFER_BYTES), DiskFile.pages(BUFFER_BYTES));
        }
    }

    private DirectFile(String name, FileChannel channel, long size, Buffers buffers, long zerosAt) {
        this.name = name;
        this.channel = channel;
        this.size = size;
        this.buffers = buffers;
        this.zerosAt = zerosAt;
    }

    /// Opens the file `name` at `path`. Returns null if the cache cannot be bypassed.
    ///
    /// @param zerosFrom from here on, the file contains only zeros
    static @Nullable DirectFile open(String name, Path path, Buffers buffers, long zerosFrom)
            throws IOException {
        var channel = channel(path, READ, WRITE, DSYNC);
        return channel == null
                ? null
                : new DirectFile(name, channel, channel.size(), buffers, endOfPage(zerosFrom));
    }

    /// A channel that bypasses the cache, for buffers from [DiskFile#pages(int)]. Null if that is
    /// not possible.
    static @Nullable FileChannel channel(Path path, OpenOption... options) throws IOException {
        if (DIRECT == null || !FileDisk.hasDurableWrites(path)) {
            return null;
        }
        var all = new HashSet<>(List.of(options));
        all.add(DIRECT);
        try {
            var channel = FileChannel.open(path, all);
            if (hasBlocksThatFitPages(path)) {
                return channel;
            }
            channel.close();
        } catch (UnsupportedOperationException | FileSystemException ignored) {
            // Any other problem with the file surfaces when it is opened normally.
        }
        return null;
    }

    private static boolean hasBlocksThatFitPages(Path path) {
        try {
            return PAGE_BYTES % Files.getFileStore(path).getBlockSize() == 0;
        } catch (IOException e) {
            // In a chroot, the JVM cannot identify the file system.
            return false;
        }
    }

    /// The option `DIRECT`, by its name. It is public API of the JDK, but the compiler's warning
    /// about it cannot be turned off. Null if the JDK does not have it.
    private static @Nullable OpenOption direct() {
        try {
            var options = Class.forName("com.sun.nio.file.ExtendedOpenOption").getEnumConstants();
            for (var option : options) {
                if (option instanceof OpenOption known && known.toString().equals("DIRECT")) {
                    return known;
                }
            }
        } catch (ClassNotFoundException ignored) {
            // The JDK does not have it.
        }
        return null;
    }

    private static long startOfPage(long position) {
        return position & -PAGE_BYTES;
    }

    /// The end of the page with the last byte before `position`.
    private static long endOfPage(long position) {
        return startOfPage(position + PAGE_BYTES - 1);
    }

    @Override
    public String name() {
        return name;
    }

    @Override
    public long size() {
        return size;
    }

    @Override
    public void write(long position, ByteBuffer source) throws IOException {
        checkFits(position, source);
        synchronized (buffers.writing()) {
            var place = position;
            while (source.hasRemaining()) {
                place += writeCopy(place, source);
            }
        }
    }

    @Override
    public void writeInPlace(long position, ByteBuffer source) throws IOException {
        if (!isInPlace(position, source)) {
            write(position, source);
            return;
        }
        checkFits(position, source);
        var end = source.limit();
        synchronized (buffers.writing()) {
            writePages(position, source);
        }
        source.limit(end).position(end);
    }

    private void checkFits(long position, ByteBuffer source) throws EOFException {
        if (position < 0 || position + source.remaining() > size) {
            throw new EOFException(
                    "%s ends before %,d".formatted(name, position + source.remaining()));
        }
    }

    /// Whether `source` is surrounded by whole pages of memory that can be written directly.
    private static boolean isInPlace(long position, ByteBuffer source) {
        return source.hasRemaining()
                && source.isDirect()
                && !source.isReadOnly()
                && source.alignmentOffset(0, PAGE_BYTES) == 0
                && (position - source.position()) % PAGE_BYTES == 0
                && endOfPage(source.limit()) <= source.capacity();
    }

    /// Writes as much of `source` as fits into the buffer, and returns how much that is.
    private int writeCopy(long position, ByteBuffer source) throws IOException {
        var buffer = buffers.writing().clear();
        var offset = (int) (position - startOfPage(position));
        var count = Math.min(source.remaining(), buffer.capacity() - offset);
        buffer.put(offset, source, source.position(), count);
        writePages(position, buffer.position(offset).limit(offset + count));
        source.position(source.position() + count);
        return count;
    }

    /// Writes the pages that contain the bytes of `buffer`, after it has filled in the rest of
    /// these pages.
    private void writePages(long position, ByteBuffer buffer) throws IOException {
        var from = buffer.position();
        var to = buffer.limit();
        var origin = position - from;
        buffer.limit((int) endOfPage(to)).position((int) startOfPage(from));
        load(buffer, buffer.position(), from, origin);
        load(buffer, to, buffer.limit(), origin);
        tailAt = -1;
        var start = buffer.position();
        NoSpace.overwrite(
                name,
                () -> {
                    for (buffer.position(start); buffer.hasRemaining(); ) {
                        channel.write(buffer, origin + buffer.position());
                    }
                });
        var last = buffer.limit() - PAGE_BYTES;
        buffer.get(last, tail);
        tailAt = origin + last;
        zerosAt = Math.max(zerosAt, tailAt + PAGE_BYTES);
    }

    /// Fills the part from `from` to `to` of a page in `buffer` with the file's present content.
    /// The first byte of the buffer belongs at `origin`.
    private void load(ByteBuffer buffer, int from, int to, long origin) throws IOException {
        if (from == to) {
            return;
        }
        var page = startOfPage(origin + from);
        if (page == tailAt) {
            buffer.put(from, tail, (int) (origin + from - page), to - from);
        } else if (page >= zerosAt) {
            buffer.put(from, ZEROS, 0, to - from);
        } else {
            read(origin + from, buffer.slice(from, to - from));
        }
    }

    @Override
    public void read(long position, ByteBuffer target) throws IOException {
        synchronized (buffers.reading()) {
            var place = position;
            while (target.hasRemaining() && place < size) {
                place += readPages(place, target);
            }
        }
    }

    /// Fills as much of `target` as one buffer allows, and returns how much that is.
    private int readPages(long position, ByteBuffer target) throws IOException {
        var buffer = buffers.reading().clear();
        var start = startOfPage(position);
        var offset = (int) (position - start);
        buffer.limit((int) Math.min(buffer.capacity(), size - start));
        var count = Math.min(target.remaining(), buffer.limit() - offset);
        buffer.limit((int) endOfPage(offset + count));
        while (buffer.hasRemaining()) {
            if (channel.read(buffer, start + buffer.position()) < 0) {
                throw new EOFException(
                        "%s was truncated to less than %,d bytes".formatted(name, size));
            }
        }
        target.put(target.position(), buffer, offset, count);
        target.position(target.position() + count);
        return count;
    }

    @Override
    public void close() throws IOException {
        channel.close();
    }
}
