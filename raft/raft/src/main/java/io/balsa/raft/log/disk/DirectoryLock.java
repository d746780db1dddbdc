package io.balsa.raft.log.disk;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Path;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/// The exclusive use of a directory, through a lock on a file in it that contains the holder's pid.
final class DirectoryLock implements Closeable {
    static final String FILE = "LOCK";

    /// After the pid, because Windows lets no other process read what is locked.
    private static final int LOCKED_BYTE = 32;

    /// A second attempt must not open the file: POSIX releases the lock when any handle is closed.
    private static final Set<Path> HELD = ConcurrentHashMap.newKeySet();

    private final Path directory;
    private final FileChannel file;

    private DirectoryLock(Path directory, FileChannel file) {
        this.directory = directory;
        this.file = file;
    }

    /// @throws IOException if the directory is in use; the message says by which process
    static DirectoryLock acquire(Path path) throws IOException {
        var directory = path.toRealPath();
        var pid = Long.toString(ProcessHandle.current().pid());
        if (!HELD.add(directory)) {
            throw inUse(path, pid);
        }
        FileChannel file = null;
        try {
            file = FileChannel.open(directory.resolve(FILE), CREATE, READ, WRITE);
            if (!tryLock(file)) {
                var holder = ByteBuffer.allocate(LOCKED_BYTE);
                file.read(holder, 0);
                throw inUse(path, UTF_8.decode(holder.flip()).toString().strip());
            }
            file.truncate(0);
            file.write(UTF_8.encode(pid + "\n"), 0);
            return new DirectoryLock(directory, file);
        } catch (IOException | RuntimeException failure) {
            try (var unused = file) {
                throw failure;
            } finally {
                HELD.remove(directory);
            }
        }
    }

    private static boolean tryLock(FileChannel file) throws IOException {
        try {
            return file.tryLock(LOCKED_BYTE, 1, false) != null;
        } catch (OverlappingFileLockException byAnotherClassLoader) {
            return false;
        }
    }

    private static IOException inUse(Path path, String pid) {
        return new IOException(
                "%s is in use by %s: stop it first, or use another directory"
                        .formatted(path, pid.isEmpty() ? "another process" : "process " + pid));
    }

    @Override
    public synchronized void close() throws IOException {
        if (file.isOpen()) {
            try {
                file.close();
            } finally {
                HELD.remove(directory);
            }
        }
    }
}
