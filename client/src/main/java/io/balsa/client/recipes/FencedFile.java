package io.balsa.client.recipes;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.file.StandardCopyOption.ATOMIC_MOVE;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.SYNC;
import static java.nio.file.StandardOpenOption.TRUNCATE_EXISTING;
import static java.nio.file.StandardOpenOption.WRITE;

import io.balsa.client.call.Results;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;

/// A file on shared storage that only the latest holder of a lock can write. Thread-safe.
///
/// The highest fencing token so far is kept in a sibling file with the suffix `.token`. An OS file
/// lock on that file makes the check and the write atomic.
public final class FencedFile {
    private static final int TOKEN_BYTES_MAX = 20;

    /// File locks are held per process, not per thread.
    private static final Lock IN_THIS_PROCESS = new ReentrantLock();

    private final Path file;

    public FencedFile(Path file) {
        this.file = file;
    }

    /// Replaces the content of the file.
    ///
    /// @throws StaleTokenException if it has been written with a higher token
    public void write(HeldLock lock, byte[] content) throws IOException {
        write(lock.fencingToken(), content);
    }

    /// Replaces the content of the file, with a token received from the lock holder.
    public void write(long fencingToken, byte[] content) throws IOException {
        IN_THIS_PROCESS.lock();
        try (var tokens = FileChannel.open(siblingOf(".token"), CREATE, READ, WRITE)) {
            Results.ignore(tokens.lock()); // Released when the channel closes.
            StaleTokenException.check(fencingToken, highest(tokens), "" + file);
            var next = siblingOf(".next");
            Files.write(next, content, CREATE, TRUNCATE_EXISTING, WRITE, SYNC);
            tokens.write(ByteBuffer.wrap(text(fencingToken)), 0);
            tokens.force(true);
            Files.move(next, file, ATOMIC_MOVE);
        } finally {
            IN_THIS_PROCESS.unlock();
        }
    }

    private Path siblingOf(String end) {
        return file.resolveSibling(file.getFileName() + end);
    }

    private static long highest(FileChannel tokens) throws IOException {
        var text = ByteBuffer.allocate(TOKEN_BYTES_MAX);
        var read = tokens.read(text, 0);
        return read <= 0 ? 0 : Long.parseLong(new String(text.array(), 0, read, US_ASCII));
    }

    /// Fixed width, so that each token fully overwrites the previous one.
    private static byte[] text(long fencingToken) {
        return "%020d".formatted(fencingToken).getBytes(US_ASCII);
    }
}
