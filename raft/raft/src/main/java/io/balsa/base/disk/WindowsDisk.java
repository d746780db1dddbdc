package io.balsa.base.disk;

import io.balsa.base.Disk;
import io.balsa.base.DiskFile;
import io.balsa.base.GrowingFile;

import org.jspecify.annotations.Nullable;

import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.stream.Stream;

/// Keeps the contract of [Disk] where an open file cannot be renamed, replaced or deleted.
///
/// Before such a change, it closes the file's handles, and afterwards opens them again. A file that
/// loses its name gets a hidden one until its last handle is closed, or until the next start.
final class WindowsDisk implements Disk {
    private static final String HIDDEN = "deleted-";

    private final FileDisk files;
    private final Path directory;

    /// Held for reading while a handle is in use, and for writing while names or handles change.
    private final ReadWriteLock lock = new ReentrantReadWriteLock();

    private final Set<Handle<?>> handles = new HashSet<>();
    private long hiddenFiles;

    private interface Opener<F> {
        F open(String name) throws IOException;
    }

    private interface Change {
        void make() throws IOException;
    }

    WindowsDisk(FileDisk files, Path directory) {
        this.files = files;
        this.directory = directory;
    }

    @Override
    public DiskFile open(String name) throws IOException {
        return new Fixed(name, handle(name, files::open));
    }

    @Override
    public DiskFile create(String name, long bytes) throws IOException {
        delete(name);
        files.create(name, bytes).close();
        return open(name);
    }

    @Override
    public GrowingFile grow(String name) throws IOException {
        return new Growing(name, handle(name, files::grow));
    }

    @Override
    public void rename(String from, String to) throws IOException {
        change(to, from, () -> files.rename(from, to));
    }

    @Override
    public void delete(String name) throws IOException {
        change(name, null, () -> files.delete(name));
    }

    /// @param lost the name whose present file is replaced or deleted
    /// @param moved the file that takes this name, if any
    private void change(String lost, @Nullable String moved, Change change) throws IOException {
        locked(
                lock.writeLock(),
                () -> {
                    var orphans = handlesOf(lost);
                    var moving = handlesOf(moved);
                    var all = Stream.concat(orphans.stream(), moving.stream()).toList();
                    try {
                        for (var handle : all) {
                            handle.file.close();
                        }
                        if (!orphans.isEmpty()) {
                            var hidden = HIDDEN + hiddenFiles++ + FileDisk.UNFINISHED;
                            FileDisk.link(directory.resolve(hidden), directory.resolve(lost));
                            orphans.forEach(handle -> handle.name = hidden);
                        }
                        change.make();
                        moving.forEach(handle -> handle.name = lost);
                    } finally {
                        for (var handle : all) {
                            handle.open();
                        }
                    }
                });
    }

    private List<Handle<?>> handlesOf(@Nullable String name) {
        return handles.stream().filter(handle -> handle.name.equals(name)).toList();
    }

    private static void locked(Lock lock, Change change) throws IOException {
        lock.lock();
        try {
            change.make();
        } finally {
            lock.unlock();
        }
    }

    @Override
    public void prepare(long bytes, double share) {
        files.prepare(bytes, share);
    }

    @Override
    public long freeBytes() {
        return files.freeBytes();
    }

    @Override
    public boolean exists(String name) throws IOException {
        return files.exists(name);
    }

    @Override
    public List<String> list() throws IOException {
        return files.list();
    }

    @Override
    public String toString() {
        return files.toString();
    }

    private final class Handle<F extends Closeable> {
        private final Opener<F> opener;
        private String name;
        private volatile F file;

        /// Call it with the write lock.
        Handle(String name, Opener<F> opener) throws IOException {
            this.name = name;
            this.opener = opener;
            file = opener.open(name);
            handles.add(this);
        }

        void open() throws IOException {
            file = opener.open(name);
        }

        void use(Change change) throws IOException {
            locked(lock.readLock(), change);
        }

        void close() throws IOException {
            locked(
                    lock.writeLock(),
                    () -> {
                        file.close();
                        if (handles.remove(this)
                                && name.startsWith(HIDDEN)
                                && handlesOf(name).isEmpty()) {
                            files.delete(name);
                        }
                    });
        }
    }

    private <F extends Closeable> Handle<F> handle(String name, Opener<F> opener)
            throws IOException {
        lock.writeLock().lock();
        try {
            return new Handle<>(name, opener);
        } finally {
            lock.writeLock().unlock();
        }
    }

    private record Fixed(String name, Handle<DiskFile> handle) implements DiskFile {
        @Override
        public long size() throws IOException {
            return handle.file.size();
        }

        @Override
        public void write(long position, ByteBuffer source) throws IOException {
            handle.use(() -> handle.file.write(position, source));
        }

        @Override
        public void read(long position, ByteBuffer target) throws IOException {
            handle.use(() -> handle.file.read(position, target));
        }

        @Override
        public void close() throws IOException {
            handle.close();
        }
    }

    private record Growing(String name, Handle<GrowingFile> handle) implements GrowingFile {
        @Override
        public long size() {
            return handle.file.size();
        }

        @Override
        public void append(ByteBuffer source) throws IOException {
            handle.use(() -> handle.file.append(source));
        }

        @Override
        public void truncate(long bytes) throws IOException {
            handle.use(() -> handle.file.truncate(bytes));
        }

        @Override
        public void sync() throws IOException {
            handle.use(() -> handle.file.sync());
        }

        @Override
        public void close() throws IOException {
            handle.close();
        }
    }
}
