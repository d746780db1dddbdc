package io.balsa.base.disk;

import static java.nio.file.StandardOpenOption.WRITE;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.FileSystemException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;

/// Recognizes a full disk, and waits for space where a write cannot be undone.
public final class NoSpace {
    private static final Logger LOG = LoggerFactory.getLogger(NoSpace.class);
    private static final long RETRY_MILLIS = 100;

    private static final List<String> ENGLISH =
            List.of("No space left", "quota exceeded", "not enough space on the disk");

    private NoSpace() {}

    /// A write that may be repeated from its start.
    interface Write {
        void run() throws IOException;
    }

    /// Whether the exception means that the disk is full. The JDK exposes only the operating
    /// system's message for that, in the language of the process.
    public static boolean isCauseOf(IOException failure) {
        var reason =
                failure instanceof FileSystemException known
                        ? known.getReason()
                        : failure.getMessage();
        return reason != null
                && (ENGLISH.stream().anyMatch(reason::contains) || reason.equals(localMessage()));
    }

    /// What Linux says of its device that is always full; empty on other systems.
    private static String localMessage() {
        try (var full = FileChannel.open(Path.of("/dev/full"), WRITE)) {
            try {
                full.write(ByteBuffer.allocate(1));
            } catch (IOException failure) {
                return String.valueOf(failure.getMessage());
            }
        } catch (IOException absent) {
            LOG.trace("there is no /dev/full", absent);
        }
        return "";
    }

    /// Repeats a write into a preallocated file until the disk has space for it. A copy-on-write
    /// file system needs new blocks even for that. A part may have been written, so no other write
    /// may take its place. Meanwhile, the member treats its disk as stalled.
    static void overwrite(String name, Write write) throws IOException {
        for (var isFirst = true; ; isFirst = false) {
            try {
                write.run();
                return;
            } catch (IOException failure) {
                if (!isCauseOf(failure)) {
                    throw failure;
                } else if (isFirst) {
                    LOG.warn("the disk is full: waiting for space to write {}", name);
                }
            }
            pause();
        }
    }

    private static void pause() throws InterruptedIOException {
        try {
            TimeUnit.MILLISECONDS.sleep(RETRY_MILLIS);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted while waiting for disk space");
        }
    }
}
