package io.balsa.raft.data;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.StandardCopyOption.ATOMIC_MOVE;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.DSYNC;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.TRUNCATE_EXISTING;
import static java.nio.file.StandardOpenOption.WRITE;
import static java.util.Objects.requireNonNull;

import io.balsa.base.Disk;
import io.balsa.base.DiskFile;
import io.balsa.base.GrowingFile;
import io.balsa.base.disk.FileDisk;
import io.balsa.base.disk.FileStatus;
import io.balsa.base.disk.NoSpace;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.spi.CorruptLogException;
import io.balsa.raft.spi.DiskFullException;

import org.jspecify.annotations.Nullable;

import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.zip.CRC32C;

/// The data directory of one member. It is locked while open, and records its member, cluster and
/// group. A directory that belongs to another member, has a newer format version, or contains files
/// but no FORMAT file is rejected. What a new volume may contain, `lost+found` and hidden files, is
/// ignored.
///
///     LOCK      locked by the process that uses the directory; contains its pid
///     FORMAT    format version, cluster, member, group and a checksum, as text, twice
///     …         one subdirectory for each Disk
public final class DataDirectory implements AutoCloseable {
    /// The newest format version that this build reads. See docs/internals/formats.md.
    public static final int VERSION = 3;

    /// The format version of a directory that may hold a group's charter.
    private static final int CHARTER_VERSION = 3;

    /// The format version of a new directory.
    public static final int FIRST_VERSION = 1;

    private static final String FORMAT = "FORMAT";
    private static final String UNFINISHED_FORMAT = "FORMAT.new";
    private static final String DISCARDED = "FORMAT.discarded";
    private static final String UNFINISHED = "balsa-unfinished";
    private static final long FIRST_GROUP = 1;

    private final Path root;
    private final DirectoryLock lockFile;

    /// Whether this open created the FORMAT file.
    private final boolean isNew;

    private final Closeable claim = this::releaseClaim;

    private final Set<String> disks = ConcurrentHashMap.newKeySet();
    private boolean admitsCharters;

    private DataDirectory(Path root, DirectoryLock lockFile, boolean isNew) {
        this.root = root;
        this.lockFile = lockFile;
        this.isNew = isNew;
    }

    /// Opens the data directory of a member of group 1. Most processes have no other group.
    ///
    /// @see #open(Path, long, MemberId, long)
    public static DataDirectory open(Path root, long clusterId, MemberId member)
            throws IOException {
        return open(root, clusterId, member, FIRST_GROUP);
    }

    /// Opens the data directory of a member. An empty or missing directory is created and
    /// initialized.
    ///
    /// @param clusterId the id that all members of the cluster share
    /// @param group the group, if several share a process
    /// @throws IOException when it is in use or belongs to another member; the message says what
    ///   was found, what was expected and what to do
    public static DataDirectory open(Path root, long clusterId, MemberId member, long group)
            throws IOException {
        var path = root.toAbsolutePath().normalize();
        FileDisk.createDirectory(path);
        rejectUnknownFiles(path);
        var lockFile = DirectoryLock.acquire(path);
        try {
            var expected = new Identity(FIRST_VERSION, clusterId, member.value(), group);
            var isNew = !FileStatus.exists(path.resolve(FORMAT));
            if (isNew) {
                rejectUnknownFiles(path);
                write(path, expected);
            } else {
                checkIdentity(path, expected);
                repairFormat(path);
                FileDisk.deleteDirectory(path.resolve(UNFINISHED)); // A crash may have left it.
                FileDisk.syncWithParent(path);
            }
            Files.deleteIfExists(path.resolve(DISCARDED));
            return new DataDirectory(path, lockFile, isNew);
        } catch (IOException | RuntimeException failure) {
            lockFile.close();
            throw failure;
        }
    }

    /// Opens the data directory of any member.
    ///
    /// @throws IOException when it is in use, or is not a data directory that this version can read
    public static DataDirectory openExisting(Path root) throws IOException {
        var path = root.toAbsolutePath().normalize();
        if (!FileStatus.isDirectory(path)) {
            throw new IOException(
                    FileStatus.exists(path)
                            ? "it is a file: specify a member's data directory"
                            : "no such directory");
        }
        if (!exists(path)) {
            throw new IOException("it has no file " + FORMAT + ", so it is not a data directory");
        }
        Identity.read(path);
        return openUnchecked(path);
    }

    /// Opens an existing directory without reading its FORMAT file, which may be missing.
    ///
    /// @throws IOException when it is in use
    public static DataDirectory openUnchecked(Path root) throws IOException {
        return new DataDirectory(
                root.toAbsolutePath().normalize(), DirectoryLock.acquire(root), false);
    }

    /// Whether a member has ever used `root` as its data directory.
    public static boolean exists(Path root) {
        return FileStatus.exists(root.resolve(FORMAT));
    }

    /// The member to which a directory belongs.
    public record Owner(long cluster, MemberId member) {}

    /// The owner of a directory; empty if it has none yet. Takes no lock and changes nothing.
    ///
    /// @throws IOException when its FORMAT file cannot be read, or has a newer version
    public static Optional<Owner> ownerOf(Path root) throws IOException {
        if (!exists(root)) {
            return Optional.empty();
        }
        var found = Identity.read(root);
        return Optional.of(new Owner(found.clusterId, MemberId.of(found.member)));
    }

    /// Checks that [#open] would not reject a directory for its content. Changes nothing.
    ///
    /// @throws IOException when it has files, but no owner
    public static void rejectUnknownFiles(Path path) throws IOException {
        if (!FileStatus.exists(path)
                || FileStatus.exists(path.resolve(FORMAT))
                || isDiscarded(path)) {
            return;
        }
        if (isUnfinished(path)) {
            throw new IOException(
                    "a restore into %s was interrupted: run it again".formatted(path));
        }
        var unknown = content(path);
        if (!unknown.isEmpty()) {
            throw new IOException(
                    ("%s contains files (such as %s) but no %s file: use an empty"
                                    + " directory, or restore the right one")
                            .formatted(path, unknown.getFirst().getFileName(), FORMAT));
        }
    }

    /// Takes a directory from its owner, and deletes the files and subdirectories `names`. Others
    /// stay, and do not keep the next owner from opening it.
    ///
    /// If [#isDiscarded], this must be repeated before [#open]: a crash may have interrupted it.
    ///
    /// @throws IOException when it is in use
    public static void discard(Path root, List<String> names) throws IOException {
        try (var unused = DirectoryLock.acquire(root)) {
            if (exists(root)) {
                FileDisk.rename(root.resolve(FORMAT), root.resolve(DISCARDED));
            }
            for (var name : names) {
                FileDisk.deleteDirectory(root.resolve(name));
            }
            FileDisk.sync(root);
        }
    }

    /// Whether a directory has had no owner since [#discard] began.
    public static boolean isDiscarded(Path root) {
        return !exists(root) && FileStatus.exists(root.resolve(DISCARDED));
    }

    /// The files in a directory that keep it from counting as empty, sorted by name.
    public static List<Path> content(Path root) throws IOException {
        try (var files = Files.list(root)) {
            return files.filter(file -> !isIgnored(file.getFileName().toString()))
                    .sorted()
                    .toList();
        }
    }

    private static boolean isIgnored(String name) {
        return name.startsWith(".")
                || List.of(DirectoryLock.FILE, UNFINISHED_FORMAT, "lost+found").contains(name);
    }

    /// Creates the content of a data directory.
    public interface Content {
        void writeTo(DataDirectory directory) throws IOException;
    }

    /// Creates the data directory of a member of group 1 with initial content.
    ///
    /// The directory itself is not renamed, because it may be a mount point. After a crash it is
    /// either complete, or [#open] rejects it and this method can be repeated. If `content` fails,
    /// a directory that did not exist before is removed.
    ///
    /// @throws IOException when it is not empty, or is in use
    public static void create(Path root, long clusterId, MemberId member, Content content)
            throws IOException {
        var path = root.toAbsolutePath().normalize();
        var unfinished = path.resolve(UNFINISHED);
        var isNew = !FileStatus.exists(path);
        FileDisk.createDirectory(path);
        checkCanCreate(path);
        var lock = DirectoryLock.acquire(path);
        try {
            checkCanCreate(path);
            FileDisk.deleteDirectory(unfinished);
            try (var directory = open(unfinished, clusterId, member)) {
                content.writeTo(directory);
            } catch (IOException | RuntimeException failure) {
                FileDisk.deleteDirectory(unfinished);
                if (isNew) {
                    deleteEmpty(path, lock, failure);
                } else if (!content(path).isEmpty()) {
                    FileDisk.createDirectory(unfinished); // It marks what a crash has left.
                }
                throw failure;
            }
            publish(unfinished, path);
        } finally {
            lock.close();
        }
    }

    /// In this order, a directory that another process has claimed meanwhile is not empty.
    private static void deleteEmpty(Path path, DirectoryLock lock, Exception cause) {
        try {
            Files.delete(path.resolve(DirectoryLock.FILE));
            lock.close();
            Files.delete(path);
        } catch (IOException failure) {
            cause.addSuppressed(failure);
        }
    }

    /// Deletes what an interrupted [#create] has left, if anything.
    ///
    /// @throws IOException when it is in use
    public static void deleteUnfinished(Path root) throws IOException {
        if (!isUnfinished(root)) {
            return;
        }
        try (var unused = DirectoryLock.acquire(root)) {
            if (isUnfinished(root)) {
                for (var file : content(root)) {
                    if (!file.endsWith(UNFINISHED)) {
                        FileDisk.deleteDirectory(file);
                    }
                }
                FileDisk.sync(root);
                FileDisk.deleteDirectory(root.resolve(UNFINISHED));
            }
        }
    }

    /// Files next to an unfinished directory were moved out of it.
    private static boolean isUnfinished(Path path) {
        return FileStatus.isDirectory(path.resolve(UNFINISHED))
                && !FileStatus.exists(path.resolve(FORMAT));
    }

    private static void checkCanCreate(Path path) throws IOException {
        if (!isUnfinished(path) && !content(path).isEmpty()) {
            throw new DirectoryNotEmptyException(path.toString());
        }
    }

    /// The FORMAT file moves last.
    private static void publish(Path unfinished, Path path) throws IOException {
        for (var file : content(unfinished)) {
            if (!file.endsWith(FORMAT)) {
                var target = path.resolve(file.getFileName());
                FileDisk.deleteDirectory(target); // Of an interrupted attempt.
                FileDisk.rename(file, target);
            }
        }
        FileDisk.rename(unfinished.resolve(FORMAT), path.resolve(FORMAT));
        FileDisk.deleteDirectory(unfinished);
    }

    private static void checkIdentity(Path path, Identity expected) throws IOException {
        var found = Identity.read(path);
        if (found.clusterId != expected.clusterId) {
            throw new IOException(
                    ("%s belongs to cluster %016x, not to %016x: the cluster name or"
                                    + " the initial members differ from those it was created with;"
                                    + " correct the configuration or use another directory")
                            .formatted(path, found.clusterId, expected.clusterId));
        }
        if (found.member != expected.member) {
            throw new IOException(
                    ("%s belongs to member %d, not to member %d: correct the"
                                    + " configuration or use another directory; two members"
                                    + " must never share one")
                            .formatted(path, found.member, expected.member));
        }
        if (found.group != expected.group) {
            throw new IOException(
                    ("%s belongs to group %d, not to group %d: use another directory;"
                                    + " each group in a process needs its own")
                            .formatted(path, found.group, expected.group));
        }
    }

    /// In place, which needs no free space, and leaves the intact copy as it is even in a crash.
    private static void repairFormat(Path path) throws IOException {
        var file = path.resolve(FORMAT);
        var repaired = Identity.intactCopy(file).group().repeat(2).getBytes(ISO_8859_1);
        if (!Arrays.equals(repaired, Files.readAllBytes(file))) {
            Files.write(file, repaired, WRITE, DSYNC);
        }
    }

    /// Written under another name first, so after a crash the file is complete or missing.
    private static void write(Path path, Identity identity) throws IOException {
        var unfinished = path.resolve(UNFINISHED_FORMAT);
        try (var file = FileChannel.open(unfinished, CREATE, TRUNCATE_EXISTING, WRITE, DSYNC)) {
            var bytes = UTF_8.encode(identity.text());
            while (bytes.hasRemaining()) {
                file.write(bytes);
            }
            file.force(true);
        }
        Files.move(unfinished, path.resolve(FORMAT), ATOMIC_MOVE);
        FileDisk.sync(path);
    }

    /// A disk on a subdirectory, which is created if necessary. Each may be opened once: a second
    /// one would delete the unfinished files of the first.
    ///
    /// @throws IllegalStateException when it was already opened
    public Disk disk(String name) throws IOException {
        if (!disks.add(name)) {
            throw new IllegalStateException(
                    ("the disk \"%s\" in %s is already open: close the data directory"
                                    + " and reopen it")
                            .formatted(name, root));
        }
        return FileDisk.open(root.resolve(name));
    }

    /// A disk on a subdirectory that is created with its first file, for the snapshots of one of
    /// many groups. Use only one at a time for each name.
    ///
    /// @param name may have a parent, such as `snapshots/17`
    public synchronized Disk lazyDisk(String name) throws IOException {
        var directory = root.resolve(name);
        FileDisk.createDirectory(parentOf(directory));
        return new LazyDisk(directory);
    }

    /// Deletes the subdirectory of a [#lazyDisk] that is no longer used, if it exists. Durable when
    /// this returns. After a crash before that, some of its files may remain.
    public void deleteDisk(String name) throws IOException {
        var directory = root.resolve(name);
        if (FileStatus.exists(directory)) {
            FileDisk.deleteDirectory(directory);
            FileDisk.sync(parentOf(directory));
        }
    }

    private static Path parentOf(Path subdirectory) {
        return requireNonNull(subdirectory.getParent(), "a subdirectory has a parent");
    }

    /// The path of a subdirectory that the caller creates and manages.
    public Path subdirectory(String name) {
        disks.add(name);
        return root.resolve(name);
    }

    /// When closed, removes the FORMAT file that this open created, and deletes all disks that were
    /// opened. Use it when a start fails before the member has sent any message; another member may
    /// then use the directory. A directory that was already initialized is left as it is.
    public Closeable claim() {
        return claim;
    }

    private void releaseClaim() throws IOException {
        if (isNew) {
            for (var disk : disks) {
                FileDisk.deleteDirectory(root.resolve(disk));
            }
            Files.deleteIfExists(root.resolve(FORMAT));
            FileDisk.sync(root);
        }
    }

    /// Durably assigns the directory to another cluster.
    public synchronized void moveToCluster(long clusterId) throws IOException {
        var old = Identity.read(root);
        write(root, new Identity(old.version, clusterId, old.member, old.group));
    }

    /// Durably raises the format version, unless it is that high. Builds that do not read it then
    /// refuse the directory before they change anything.
    public synchronized void raiseVersion(int version) throws IOException {
        var old = Identity.read(root);
        if (version > old.version) {
            write(root, new Identity(version, old.clusterId, old.member, old.group));
        }
    }

    /// Raises the format version to that which has charters. Only the first call uses the disk.
    public synchronized void admitCharters() throws IOException {
        if (!admitsCharters) {
            try {
                raiseVersion(CHARTER_VERSION);
            } catch (IOException failure) {
                throw NoSpace.isCauseOf(failure)
                        ? new DiskFullException(
                                "the disk is full: cannot write %s; free up disk space"
                                        .formatted(root.resolve(FORMAT)))
                        : failure;
            }
            admitsCharters = true;
        }
    }

    /// The absolute path.
    public Path path() {
        return root;
    }

    /// Releases the lock. The lock file stays, because another process may be waiting for it.
    @Override
    public void close() throws IOException {
        lockFile.close();
    }

    /// The content of the file FORMAT. In every version, its two halves are the same: each begins
    /// with the title and the version, and ends with the CRC-32C of its other lines.
    private record Identity(int version, long clusterId, long member, long group) {
        private static final String TITLE = "Balsa data directory. Do not edit.\n";
        private static final Pattern ANY_VERSION =
                Pattern.compile(
                        "(%sversion = (\\d{1,9})\n(?s:.*))checksum = .*\n".formatted(TITLE));
        private static final Pattern OWNER =
                Pattern.compile("cluster = (\\p{XDigit}{16})\nmember = (\\d+)\ngroup = (\\d+)\n");

        /// Version 0 has one copy and no checksum, and calls itself version 1.
        private static final Pattern VERSION_0 =
                Pattern.compile(
                        TITLE.strip()
                                + "\\Rversion = 1\\Rcluster = \\p{XDigit}{16}"
                                + "\\Rmember = \\d+\\Rgroup = \\d+\\R");

        String text() {
            var lines =
                    "%sversion = %s\ncluster = %016x\nmember = %s\ngroup = %s\n"
                            .formatted(TITLE, version, clusterId, member, group);
            return sealed(lines).repeat(2);
        }

        private static String sealed(String lines) {
            var checksum = new CRC32C();
            checksum.update(lines.getBytes(ISO_8859_1));
            return lines + "checksum = %08x\n".formatted(checksum.getValue());
        }

        static MatchResult intactCopy(Path file) throws IOException {
            var text = Files.readString(file, ISO_8859_1);
            var half = text.length() / 2;
            for (var copy : List.of(text.substring(0, half), text.substring(half))) {
                var lines = ANY_VERSION.matcher(copy);
                if (lines.matches() && sealed(lines.group(1)).equals(copy)) {
                    return lines;
                }
            }
            throw VERSION_0.matcher(text).matches() ? hasVersion0(file) : damaged(file);
        }

        private static IOException hasVersion0(Path file) {
            return new IOException(
                    ("%s has format version 0, which is older than Balsa 0.1.0. Start the"
                                    + " cluster with the build that wrote it, and run that"
                                    + " build's 'balsa snapshot save FILE'. Then run this build's"
                                    + " 'balsa restore FILE' with an empty directory. If you"
                                    + " embed the Raft library, see the changelog")
                            .formatted(file));
        }

        private static CorruptLogException damaged(Path file) {
            return new CorruptLogException(
                    ("%s is damaged, so it is not known whose directory this is. Replace"
                                    + " the member by one with an empty directory. If there is"
                                    + " no quorum without it, see 'balsa data salvage'")
                            .formatted(file));
        }

        /// @throws CorruptLogException when both copies are corrupt
        /// @throws IOException when it has a newer version, or version 0
        static Identity read(Path root) throws IOException {
            var file = root.resolve(FORMAT);
            var lines = intactCopy(file);
            var version = Integer.parseInt(lines.group(2));
            if (version > VERSION) {
                throw new IOException(
                        ("%s has format version %d, but this version of Balsa reads"
                                        + " version %d: use the version that wrote it")
                                .formatted(root, version, VERSION));
            }
            var owner = OWNER.matcher(lines.group());
            if (!owner.find()) {
                throw damaged(file);
            }
            return new Identity(
                    version,
                    Long.parseUnsignedLong(owner.group(1), 16),
                    Long.parseLong(owner.group(2)),
                    Long.parseLong(owner.group(3)));
        }
    }

    /// The exclusive use of a directory, through a lock on a file in it that contains the holder's
    /// pid.
    static final class DirectoryLock implements Closeable {
        static final String FILE = "LOCK";

        /// After the pid, because Windows lets no other process read what is locked.
        private static final int LOCKED_BYTE = 32;

        /// A second attempt must not open the file: POSIX releases the lock when any handle is
        /// closed.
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

    /// A [FileDisk] whose directory is created with its first file. Until then, it costs no fsync.
    static final class LazyDisk implements Disk {
        private final Path directory;
        private volatile @Nullable Disk disk;

        LazyDisk(Path directory) throws IOException {
            this.directory = directory;
            disk = FileStatus.isDirectory(directory) ? FileDisk.open(directory) : null;
        }

        private synchronized Disk created() throws IOException {
            var opened = disk;
            if (opened == null) {
                try {
                    opened = FileDisk.open(directory);
                } catch (IOException failure) {
                    throw NoSpace.isCauseOf(failure) ? full() : failure;
                }
                disk = opened;
            }
            return opened;
        }

        private IOException full() {
            return new DiskFullException(
                    "the disk is full: cannot create %s; free up disk space".formatted(directory));
        }

        @Override
        public DiskFile open(String name) throws IOException {
            return created().open(name);
        }

        @Override
        public DiskFile create(String name, long bytes) throws IOException {
            return created().create(name, bytes);
        }

        @Override
        public GrowingFile grow(String name) throws IOException {
            return created().grow(name);
        }

        @Override
        public void rename(String from, String to) throws IOException {
            created().rename(from, to);
        }

        @Override
        public long freeBytes() {
            var opened = disk;
            return opened == null
                    ? FileDisk.freeBytes(requireNonNull(directory.getParent()))
                    : opened.freeBytes();
        }

        @Override
        public boolean exists(String name) throws IOException {
            var opened = disk;
            return opened != null && opened.exists(name);
        }

        @Override
        public List<String> list() throws IOException {
            var opened = disk;
            return opened == null ? List.of() : opened.list();
        }

        @Override
        public void delete(String name) throws IOException {
            var opened = disk;
            if (opened != null) {
                opened.delete(name);
            }
        }

        @Override
        public String toString() {
            return directory.toString();
        }
    }
}
