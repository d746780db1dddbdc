package io.balsa.raft.log.disk;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.DSYNC;
import static java.nio.file.StandardOpenOption.TRUNCATE_EXISTING;
import static java.nio.file.StandardOpenOption.WRITE;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongConsumer;

/// A file that is zero-filled on a background thread, so that the next user does not wait for that.
/// It is filled no faster than necessary, because other writes compete for the same disk.
final class PreallocatedFile {
    /// A smaller file is filled faster than a thread starts.
    private static final long BYTES_MIN = 1 << 20;

    /// Other writes wait for one chunk at most.
    private static final int CHUNK_BYTES = 256 << 10;

    /// The pause after a chunk that is not needed yet. It limits the rate to 64 MiB/s.
    private static final long PAUSE_NANOS = 4_000_000;

    private final Path path;
    private @Nullable Filling filling;

    /// @param path the file's name until it is taken
    PreallocatedFile(Path path) {
        this.path = path;
    }

    /// Begins to fill a file of `bytes`, unless there is one already.
    ///
    /// @param share the part that should be filled now
    synchronized void prepare(long bytes, double share) {
        if (bytes < BYTES_MIN) {
            return;
        }
        if (filling == null) {
            filling = new Filling(path, bytes);
            Thread.ofPlatform().daemon().name("spare-file").start(filling);
        }
        filling.wanted = (long) (bytes * share);
    }

    private static final class Filling implements Runnable {
        private final Path path;
        private final long bytes;
        private final CompletableFuture<Boolean> isWhole = new CompletableFuture<>();

        /// How many bytes should be filled now.
        private volatile long wanted;

        Filling(Path path, long bytes) {
            this.path = path;
            this.bytes = bytes;
        }

        /// An error here will occur again when the file is needed, and is reported then.
        @Override
        public void run() {
            try {
                fillWithZeros(path, bytes, this::rest);
                isWhole.complete(true);
            } catch (IOException | RuntimeException e) {
                isWhole.complete(false);
            }
        }

        private void rest(long filled) {
            if (filled >= wanted) {
                LockSupport.parkNanos(this, PAUSE_NANOS);
            }
        }
    }

    /// Fills a new file at once.
    static void fillWithZeros(Path path, long bytes) throws IOException {
        fillWithZeros(path, bytes, unused -> {});
    }

    /// Fills a new file chunk by chunk. One large write would delay all others.
    private static void fillWithZeros(Path path, long bytes, LongConsumer onChunk)
            throws IOException {
        try (var channel = create(path, bytes)) {
            var zeros = DiskFile.pages(CHUNK_BYTES);
            for (var filled = 0L; filled < bytes; filled += zeros.limit()) {
                onChunk.accept(filled);
                zeros.clear().limit((int) Math.min(bytes - filled, zeros.capacity()));
                while (zeros.hasRemaining()) {
                    channel.write(zeros);
                }
            }
            channel.force(true);
        }
    }

    /// Zeros in the page cache would all be flushed in one burst at the end.
    private static FileChannel create(Path path, long bytes) throws IOException {
        var direct =
                bytes % DirectFile.PAGE_BYTES == 0
                        ? DirectFile.channel(path, CREATE, TRUNCATE_EXISTING, WRITE)
                        : null;
        return direct == null
                ? FileChannel.open(path, CREATE, TRUNCATE_EXISTING, WRITE, DSYNC)
                : direct;
    }

    /// Returns the prepared file if it has the right size, and waits until it is complete. Null if
    /// there is none.
    synchronized @Nullable Path take(long bytes) {
        var preallocated = filling;
        if (preallocated == null || preallocated.bytes != bytes) {
            return null;
        }
        filling = null;
        preallocated.wanted = bytes;
        return preallocated.isWhole.join() ? path : null;
    }
}
