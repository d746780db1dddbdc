package io.balsa.base.disk;

import static java.nio.file.StandardCopyOption.ATOMIC_MOVE;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.CREATE_NEW;
import static java.nio.file.StandardOpenOption.DSYNC;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.TRUNCATE_EXISTING;
import static java.nio.file.StandardOpenOption.WRITE;
import static java.util.Objects.requireNonNull;

import io.balsa.base.Disk;
import io.balsa.base.DiskFile;
import io.balsa.base.GrowingFile;
import io.balsa.raft.data.DataDirectory;
import io.balsa.raft.spi.DiskFullException;

import org.jspecify.annotations.Nullable;

import java.io.EOFException;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongConsumer;

/// A [Disk] on a directory of the file system.
///
/// Files are zero-filled when created and opened with `O_DSYNC`. So a write changes no metadata,
/// and one system call makes it durable. Growing files are fsynced on request. Page-aligned files
/// that are new, or appended to, bypass the page cache if possible. Do not interrupt threads that
/// use these files: the JDK closes a channel when its reader or writer is interrupted.
public final class FileDisk implements Disk {
    /// The suffix of a file that is still being filled. Such files are deleted after a crash.
    static final String UNFINISHED = ".part";

    private static final String SPARE = "spare" + UNFINISHED;

    private final Path directory;
    private final PreallocatedFile preallocated;
    private DirectFile.@Nullable Buffers buffers;

    private FileDisk(Path directory) {
        this.directory = directory;
        this.preallocated = new PreallocatedFile(directory.resolve(SPARE));
    }

    /// Opens a directory, and creates it if necessary. Deletes files that a crash left unfinished,
    /// so only one disk may use a directory at a time. [DataDirectory] ensures that.
    ///
    /// The directory and the names in it are durable when this returns. A process that was killed
    /// may have left them in the page cache only, where they look no different.
    public static Disk open(Path path) throws IOException {
        var directory = path.toAbsolutePath();
        createDirectory(directory);
        syncWithParent(directory);
        var disk = new FileDisk(directory);
        for (var name : disk.names()) {
            if (name.endsWith(UNFINISHED)) {
                Files.deleteIfExists(directory.resolve(name));
            }
        }
        return isPosix(directory) ? disk : new WindowsDisk(disk, directory);
    }

    /// Asks the file system and not the file store, which the JVM cannot identify in a chroot.
    private static boolean isPosix(Path path) {
        return path.getFileSystem().supportedFileAttributeViews().contains("posix");
    }

    /// Whether a write with `O_DSYNC` is durable. On macOS it may still be in the drive's cache,
    /// which only `FileChannel.force` flushes.
    static boolean hasDurableWrites(Path path) {
        return isPosix(path) && System.getProperty("os.name").equals("Linux");
    }

    /// Gives an immutable file a second name, or copies it if the file system cannot.
    public static void link(Path link, Path existing) throws IOException {
        try {
            Files.createLink(link, existing);
        } catch (UnsupportedOperationException | FileSystemException noLinks) {
            Files.copy(existing, link);
        }
    }

    /// Creates a directory and its parents, durably. Another process may be doing the same.
    public static void createDirectory(Path directory) throws IOException {
        var above = directory.getParent();
        if (Files.isDirectory(directory) || above == null) {
            return;
        }
        createDirectory(above);
        Files.createDirectories(directory, forOwner(above, "rwx------"));
        sync(above);
    }

    /// Opens any file for reading only, such as a backup in a directory that is not writable.
    public static DiskFile openReadOnly(Path file) throws IOException {
        var channel = FileChannel.open(file, READ);
        return new OpenFile(String.valueOf(file.getFileName()), channel, channel.size(), false);
    }

    /// Writes the content of a file.
    public interface Content {
        void writeTo(OutputStream out) throws IOException;
    }

    /// Atomically and durably saves a file that only its owner can read.
    ///
    /// @param unfinished its temporary name
    public static void save(Path unfinished, Path file, Content content) throws IOException {
        try (var channel = createPrivate(unfinished)) {
            content.writeTo(Channels.newOutputStream(channel));
            channel.force(true);
        } catch (IOException | RuntimeException failure) {
            Files.deleteIfExists(unfinished);
            throw failure;
        }
        rename(unfinished, file);
    }

    /// Replaces an existing file of this name.
    private static FileChannel createPrivate(Path file) throws IOException {
        Files.deleteIfExists(file);
        var directory =
                requireNonNull(file.toAbsolutePath().getParent(), "a file has a parent directory");
        return FileChannel.open(file, Set.of(CREATE_NEW, WRITE), forOwner(directory, "rw-------"));
    }

    private static FileAttribute<?>[] forOwner(Path directory, String permissions) {
        return isPosix(directory)
                ? new FileAttribute<?>[] {
                    PosixFilePermissions.asFileAttribute(
                            PosixFilePermissions.fromString(permissions))
                }
                : new FileAttribute<?>[0];
    }

    /// Durably renames a file to its final name. Its content must already be durable.
    public static void rename(Path unfinished, Path file) throws IOException {
        Files.move(unfinished, file, ATOMIC_MOVE);
        sync(requireNonNull(file.toAbsolutePath().getParent(), "a file has a parent directory"));
    }

    @Override
    public DiskFile open(String name) throws IOException {
        var channel = FileChannel.open(path(name), READ, WRITE, DSYNC);
        return new OpenFile(name, channel, channel.size(), !hasDurableWrites(directory));
    }

    @Override
    public void prepare(long bytes, double share) {
        preallocated.prepare(bytes, share);
    }

    @Override
    public DiskFile create(String name, long bytes) throws IOException {
        var prepared = preallocated.take(bytes);
        var unfinished = prepared == null ? path(name + UNFINISHED) : prepared;
        try {
            if (prepared == null) {
                PreallocatedFile.fillWithZeros(unfinished, bytes);
            }
            Files.move(unfinished, path(name), ATOMIC_MOVE);
            sync(directory);
        } catch (IOException failure) {
            Files.deleteIfExists(unfinished);
            throw NoSpace.isCauseOf(failure) ? full(name, bytes) : failure;
        }
        var direct = direct(name, bytes, 0);
        return direct == null ? open(name) : direct;
    }

    /// The page cache may hold a file in folios of several megabytes, and process a whole one for
    /// each write.
    @Override
    public DiskFile reopenToAppend(DiskFile file, long end) throws IOException {
        var direct = direct(file.name(), file.size(), end);
        if (direct == null) {
            return file;
        }
        file.close();
        return direct;
    }

    private @Nullable DirectFile direct(String name, long bytes, long zerosFrom)
            throws IOException {
        return bytes % DirectFile.PAGE_BYTES == 0
                ? DirectFile.open(name, path(name), buffers(), zerosFrom)
                : null;
    }

    private synchronized DirectFile.Buffers buffers() {
        if (buffers == null) {
            buffers = new DirectFile.Buffers();
        }
        return buffers;
    }

    private DiskFullException full(String name, long bytes) {
        return new DiskFullException(
                ("the disk is full: %s needs %,d bytes in %s and %,d are free;"
                                + " free up disk space")
                        .formatted(name, bytes, directory, directory.toFile().getUsableSpace()));
    }

    @Override
    public GrowingFile grow(String name) throws IOException {
        var path = path(name);
        FileChannel channel = null;
        try {
            channel = FileChannel.open(path, CREATE, WRITE);
            if (channel.size() == 0) { // It is new, or the attempt to create it has failed here.
                sync(directory);
            }
            return new AppendedFile(name, channel);
        } catch (IOException failure) {
            if (channel != null) {
                channel.close();
            }
            throw NoSpace.isCauseOf(failure) ? full(name, 0) : failure;
        }
    }

    @Override
    public long freeBytes() {
        return freeBytes(directory);
    }

    /// The free space on the disk of `directory`; `Long.MAX_VALUE` if it is unknown.
    public static long freeBytes(Path directory) {
        var file = directory.toFile();
        var bytes = file.getUsableSpace();
        return bytes == 0 && file.getTotalSpace() == 0 ? Long.MAX_VALUE : bytes;
    }

    @Override
    public boolean exists(String name) throws IOException {
        try {
            return FileStatus.exists(path(name));
        } catch (UncheckedIOException failure) {
            throw failure.getCause();
        }
    }

    @Override
    public List<String> list() throws IOException {
        return names().stream().filter(name -> !name.endsWith(UNFINISHED)).sorted().toList();
    }

    private List<String> names() throws IOException {
        try (var files = Files.list(directory)) {
            return files.map(file -> file.getFileName().toString()).toList();
        }
    }

    @Override
    public void rename(String from, String to) throws IOException {
        try {
            Files.move(path(from), path(to), ATOMIC_MOVE);
        } catch (IOException failure) {
            throw NoSpace.isCauseOf(failure) ? full(to, 0) : failure;
        }
        sync(directory);
    }

    @Override
    public void delete(String name) throws IOException {
        if (Files.deleteIfExists(path(name))) {
            sync(directory);
        }
    }

    private Path path(String name) {
        var path = directory.resolve(name);
        if (!directory.equals(path.getParent()) || name.equals(".") || name.equals("..")) {
            throw new IllegalArgumentException("a file name must not contain a path, got " + name);
        }
        return path;
    }

    /// Deletes a directory recursively, if it exists. Not durable before [#sync] of its parent.
    ///
    /// If `directory` is a symbolic link, its target is emptied. Links inside it are not followed.
    public static void deleteDirectory(Path directory) throws IOException {
        if (Files.isDirectory(directory)) {
            try (var files = Files.list(directory)) {
                for (var file : files.toList()) {
                    if (Files.isDirectory(file, LinkOption.NOFOLLOW_LINKS)) {
                        deleteDirectory(file);
                    } else {
                        Files.deleteIfExists(file);
                    }
                }
            }
        }
        Files.deleteIfExists(directory);
    }

    /// Fsyncs a directory, which makes its file names durable. Windows cannot open a directory;
    /// there, NTFS makes them durable with the next fsync of a file.
    public static void sync(Path directory) throws IOException {
        if (!isPosix(directory)) {
            return;
        }
        try (var channel = FileChannel.open(directory, READ)) {
            channel.force(true);
        }
    }

    /// Fsyncs a directory that a killed process may have created or changed.
    public static void syncWithParent(Path directory) throws IOException {
        sync(directory);
        var parent = directory.toAbsolutePath().getParent();
        if (parent != null && Files.isWritable(parent) && Files.isReadable(parent)) {
            sync(parent); // Otherwise no such process has created it.
        }
    }

    @Override
    public String toString() {
        return directory.toString();
    }

    /// The size of a file never changes, so it is read once.
    private record OpenFile(String name, FileChannel channel, long size, boolean forcesWrites)
            implements DiskFile {

        @Override
        public void write(long position, ByteBuffer source) throws IOException {
            if (position < 0 || position + source.remaining() > size) {
                throw new EOFException(
                        "%s ends before %,d".formatted(name, position + source.remaining()));
            }
            var start = source.position();
            NoSpace.overwrite(
                    name,
                    () -> {
                        for (source.position(start); source.hasRemaining(); ) {
                            channel.write(source, position + source.position() - start);
                        }
                        if (forcesWrites) {
                            channel.force(false);
                        }
                    });
        }

        @Override
        public void read(long position, ByteBuffer target) throws IOException {
            var place = position;
            while (target.hasRemaining()) {
                var count = channel.read(target, place);
                if (count < 0) {
                    return;
                }
                place += count;
            }
        }

        @Override
        public void close() throws IOException {
            channel.close();
        }
    }

    /// Appended data is not durable before the next fsync.
    private final class AppendedFile implements GrowingFile {
        private final String name;
        private final FileChannel channel;
        private long size;

        AppendedFile(String name, FileChannel channel) throws IOException {
            this.name = name;
            this.channel = channel;
            this.size = channel.size();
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
        public void append(ByteBuffer source) throws IOException {
            var bytes = source.remaining();
            try {
                while (source.hasRemaining()) {
                    size += channel.write(source, size);
                }
            } catch (IOException failure) {
                throw NoSpace.isCauseOf(failure) ? full(name, bytes) : failure;
            }
        }

        @Override
        public void truncate(long bytes) throws IOException {
            channel.truncate(bytes);
            size = channel.size();
        }

        @Override
        public void sync() throws IOException {
            try {
                channel.force(false); // fdatasync also covers the size.
            } catch (IOException failure) {
                throw NoSpace.isCauseOf(failure) ? full(name, 0) : failure;
            }
        }

        @Override
        public void close() throws IOException {
            channel.close();
        }
    }

    /// A file that is zero-filled on a background thread, so that the next user does not wait for
    /// that. It is filled no faster than necessary, because other writes compete for the same disk.
    static final class PreallocatedFile {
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
                filling = new Filling(bytes);
                filling.start(path);
            }
            filling.wanted = (long) (bytes * share);
        }

        /// An error here will occur again when the file is needed, and is reported then.
        private static final class Filling {
            private final long bytes;
            private final CompletableFuture<Boolean> isWhole = new CompletableFuture<>();

            /// How many bytes should be filled now.
            private volatile long wanted;

            Filling(long bytes) {
                this.bytes = bytes;
            }

            /// The thread uses no file name, because the directory may have a new user by then.
            void start(Path path) {
                try {
                    var channel = create(path, bytes);
                    Thread.ofPlatform().daemon().name("spare-file").start(() -> fill(channel));
                } catch (IOException e) {
                    isWhole.complete(false);
                }
            }

            private void fill(FileChannel channel) {
                try {
                    fillWithZeros(channel, bytes, this::rest);
                    isWhole.complete(true);
                } catch (IOException | RuntimeException | OutOfMemoryError e) {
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
            fillWithZeros(create(path, bytes), bytes, unused -> {});
        }

        /// Fills a new file chunk by chunk, and closes it. One large write would delay all others.
        private static void fillWithZeros(FileChannel channel, long bytes, LongConsumer onChunk)
                throws IOException {
            try (channel) {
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

        /// Returns the prepared file if it has the right size, and waits until it is complete. Null
        /// if there is none.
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
}
