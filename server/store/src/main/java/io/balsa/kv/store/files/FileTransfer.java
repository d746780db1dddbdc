package io.balsa.kv.store.files;

import static io.balsa.kv.store.files.FileName.FINISHED;
import static io.balsa.kv.store.files.FileName.KEPT;
import static io.balsa.kv.store.files.FileName.RECEIVED;
import static io.balsa.kv.store.files.FileName.RECEIVING;

import static java.util.Objects.requireNonNull;

import io.balsa.base.Disk;
import io.balsa.base.GrowingFile;
import io.balsa.raft.model.EntryId;
import io.balsa.raft.spi.StateFiles;

import org.jspecify.annotations.Nullable;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/// Sends revision files to other members, and receives those of a snapshot.
///
/// A member lacks the files that have revisions beyond its own, and those that overlap a damaged
/// file. Received files may be cleaned further than this member's checkpoint allows, so they wait
/// under another name until a restore can use them.
///
/// A damaged file is not offered. The receiver then repairs it as a missing one, record by record,
/// so one bad value keeps no member from catching up.
///
/// A member that is far behind may have no space for those while it keeps its own, although most of
/// their values are dead by now. It then also fetches the further cleaned files that overlap its
/// own, which come first, and *discards* each own file once durable ones cover it. A discarded file
/// stays in the list as a missing one, so it is repaired like any other if no snapshot follows. The
/// files that a member has kept after losing its checkpoint or its log make room in the same way.
///
/// A full member has no room even for one file. It discards a few early, but only while it is [left
/// behind][Upkeep#setLeftBehind], so at least two others have applied their content.
final class FileTransfer implements StateFiles {
    private static final long UNSYNCED_BYTES_MAX = 4 << 20;

    /// Files beyond the latest checkpoint that were ended early.
    private static final int SHORT_FILES_MAX = 8;

    /// A transfer should leave space for this many files: the reserve of the disk, and the log
    /// entries that follow the snapshot.
    private static final int SPARE_FILES = 8;

    /// Room for one received file, a log segment, and the revisions that wait in memory.
    private static final int EARLY_FILES = 3;

    private final RevisionFiles files;
    private final Disk disk;

    volatile boolean isLeftBehind;

    /// The last for which unnecessary files were deleted. Guarded by the directory lock.
    private Checkpoint tidied = Checkpoint.NONE;

    FileTransfer(RevisionFiles files) {
        this.files = files;
        this.disk = files.disk;
    }

    @Override
    public Outgoing open(EntryId last, InputStream snapshot) throws IOException {
        synchronized (files.directoryLock) {
            // Each offer ends the tail, so a receiver that keeps failing would cause ever more
            // files.
            var stored = files.checkpoint().revision();
            if (files.list().stream()
                            .filter(file ->
                                    file.name().first() > stored && file.bytes() < files.fileBytes)
                            .count()
                    <= SHORT_FILES_MAX) {
                files.endTail();
            }
            files.sync();
            return new Sender(
                    files.list().stream()
                            .filter(file -> file.isFinished() && !file.isDamaged())
                            .toList());
        }
    }

    @Override
    public void read(String file, long position, ByteBuffer target) throws IOException {
        var applied = files.lastRevision();
        if (OtherFiles.isManifest(file)) {
            files.flush();
        }
        OtherFiles.serve(disk, applied, file, position, target);
    }

    private final class Sender implements Outgoing {
        private final Pin pin = files.pin();
        private final Map<File, RevisionFile> offered = new LinkedHashMap<>();
        private final Set<File> verified = new HashSet<>();

        Sender(List<RevisionFile> finished) {
            finished.forEach(
                    file -> offered.put(new File(file.name().toString(), file.bytes()), file));
        }

        @Override
        public List<File> files() {
            return List.copyOf(offered.keySet());
        }

        /// Verifies each file first, so that its damage is noticed here, where it can be repaired.
        @Override
        public void read(File file, long position, ByteBuffer target) throws IOException {
            var source = requireNonNull(offered.get(file));
            if (!verified.contains(file)) {
                source.verify();
                verified.add(file);
            }
            source.read(position, target);
        }

        @Override
        public void close() {
            pin.close();
        }
    }

    @Override
    public Incoming receive(List<File> offered) throws IOException {
        var names = new LinkedHashMap<File, FileName>();
        for (var file : offered) {
            var name = FileName.parse(file.name(), FINISHED);
            if (name == null) {
                throw new IOException("another member offered a file that is not a revision file");
            }
            names.put(file, name);
        }
        var lacking = new LinkedHashMap<File, FileName>();
        boolean discards;
        long lastOnDisk;
        synchronized (files.directoryLock) {
            var damaged = damaged().stream().map(RevisionFile::name).toList();
            lastOnDisk = lastRevisionOnDisk();
            discards = isShortOfSpace(names, lastOnDisk);
            for (var file : offered) {
                var name = requireNonNull(names.get(file));
                var isNeeded =
                        name.last() > files.lastRevision()
                                || damaged.stream().anyMatch(name::overlaps)
                                || (discards && !files.checkpoint().canUse(name));
                if (isNeeded && !disk.exists(name.with(RECEIVED))) {
                    lacking.put(file, name);
                }
            }
            if (discards && (isLeftBehind || !lacking.isEmpty())) {
                discardCovered(List.copyOf(names.values())); // A crash may have interrupted it.
            }
        }
        for (var name : FileName.list(disk, RECEIVING)) {
            if (!lacking.containsValue(name)) {
                disk.delete(name.with(RECEIVING));
            }
        }
        var replacing = discards ? List.copyOf(names.values()) : List.<FileName>of();
        if (discards && isLeftBehind && disk.freeBytes() < files.fileBytes) {
            discardEarly(replacing, lacking.values());
        }
        return new Receiver(lacking, replacing, lastOnDisk);
    }

    /// Includes the files that are not in use.
    private long lastRevisionOnDisk() throws IOException {
        var last = files.lastRevision();
        for (var suffix : List.of(RECEIVED, KEPT)) {
            for (var name : FileName.list(disk, suffix)) {
                last = Math.max(last, name.last());
            }
        }
        return last;
    }

    /// Whether what this member lacks does not fit, and discarding would help: it has files beyond
    /// those in use, or it is far behind and the cleaning has advanced.
    private boolean isShortOfSpace(Map<File, FileName> offered, long lastOnDisk)
            throws IOException {
        var behindBytes = 0L;
        var lackingBytes = 0L;
        for (var file : offered.entrySet()) {
            var name = file.getValue();
            if (name.last() > files.lastRevision()) {
                behindBytes += file.getKey().bytes();
                var isStarted =
                        disk.exists(name.with(RECEIVING)) || disk.exists(name.with(RECEIVED));
                lackingBytes += isStarted ? 0 : file.getKey().bytes();
            }
        }
        var compacted = Math.max(0, files.checkpoint().compactedRevision());
        var isCleanedFurther = offered.values().stream().anyMatch(it -> it.cleanedAt() > compacted);
        return lackingBytes + SPARE_FILES * files.fileBytes > disk.freeBytes()
                && (lastOnDisk > files.lastRevision()
                        || (isCleanedFurther && (behindBytes > files.fileBytes || isLeftBehind)));
    }

    /// Deletes the files that the received ones of `offered` cover. Requires the directory lock.
    private void discardCovered(List<FileName> offered) throws IOException {
        var received = FileName.list(disk, RECEIVED).stream().filter(offered::contains).toList();
        discard(offered, name -> name.isCoveredBy(received));
    }

    /// Makes room with files that the transfer would discard later. The others may lack what this
    /// member has kept beyond the revision that it has applied.
    private void discardEarly(List<FileName> offered, Collection<FileName> lacking)
            throws IOException {
        synchronized (files.directoryLock) {
            var expected = new HashSet<>(FileName.list(disk, RECEIVED));
            expected.addAll(lacking);
            var replacing = offered.stream().filter(expected::contains).toList();
            discard(
                    offered,
                    name ->
                            name.last() <= files.lastRevision()
                                    && name.isCoveredBy(replacing)
                                    && disk.freeBytes() < EARLY_FILES * files.fileBytes);
        }
    }

    /// Deletes files that are `replaced`: those of earlier offers, kept ones, and this member's
    /// own.
    private void discard(List<FileName> offered, Predicate<FileName> replaced) throws IOException {
        for (var name : FileName.list(disk, RECEIVED)) {
            if (!offered.contains(name) && replaced.test(name)) {
                disk.delete(name.with(RECEIVED));
            }
        }
        for (var name : FileName.list(disk, KEPT)) {
            if (replaced.test(name)) {
                disk.delete(name.with(KEPT));
            }
        }
        for (var file : files.list()) {
            if (file.content() != null && replaced.test(file.name())) {
                files.replace(List.of(file), List.of(RevisionFile.missing(file.name())));
                file.close(); // Its readers fail, because an open file would keep its space.
                disk.delete(file.name().toString());
            }
        }
    }

    private final class Receiver implements Incoming {
        private final Map<File, FileName> lacking;

        /// The whole offer if it replaces this member's files as it arrives; otherwise empty.
        private final List<FileName> replacing;

        /// A file that begins after this revision replaces none.
        private final long lastOnDisk;

        private final Set<File> verified = new HashSet<>();
        private @Nullable GrowingFile current;
        private long unsyncedBytes;

        Receiver(Map<File, FileName> lacking, List<FileName> replacing, long lastOnDisk) {
            this.lacking = lacking;
            this.replacing = replacing;
            this.lastOnDisk = lastOnDisk;
        }

        @Override
        public long received(File file) throws IOException {
            var name = lacking.get(file);
            if (name == null || verified.contains(file)) {
                return file.bytes();
            }
            if (!disk.exists(name.with(RECEIVING))) {
                return 0;
            }
            var size = open(name).size();
            if (size >= file.bytes()) {
                complete(file, name);
            }
            return size;
        }

        private GrowingFile open(FileName name) throws IOException {
            if (current == null || !current.name().equals(name.with(RECEIVING))) {
                close();
                synchronized (files.directoryLock) {
                    current = disk.grow(name.with(RECEIVING));
                }
            }
            return current;
        }

        @Override
        public void write(File file, ByteBuffer bytes) throws IOException {
            var name = requireNonNull(lacking.get(file));
            var target = open(name);
            unsyncedBytes += bytes.remaining();
            target.append(bytes);
            if (target.size() >= file.bytes()) {
                complete(file, name);
            } else if (unsyncedBytes >= UNSYNCED_BYTES_MAX) {
                target.sync();
                unsyncedBytes = 0;
            }
        }

        /// A file that was resumed after a crash may have holes.
        private void complete(File file, FileName name) throws IOException {
            var whole = RevisionFile.open(disk, name, RECEIVING);
            try {
                open(name).sync();
                whole.verify();
                verified.add(file);
            } catch (IOException failure) {
                disk.delete(name.with(RECEIVING));
                throw failure;
            } finally {
                close();
                whole.close();
            }
            synchronized (files.directoryLock) {
                if (!replacing.isEmpty()
                        && name.first() <= Math.max(lastOnDisk, files.lastRevision())) {
                    disk.rename(name.with(RECEIVING), name.with(RECEIVED));
                    lacking.remove(file);
                    discardCovered(replacing);
                }
            }
        }

        @Override
        public void finish() throws IOException {
            for (var file : List.copyOf(lacking.keySet())) {
                if (received(file) < file.bytes()) {
                    throw new IOException(file.name() + " is incomplete");
                }
            }
            synchronized (files.directoryLock) {
                files.sync(); // They stand in for the files that were not sent.
                for (var name : lacking.values()) {
                    disk.rename(name.with(RECEIVING), name.with(RECEIVED));
                }
                lacking.clear();
            }
        }

        @Override
        public void close() {
            try (var _ = current) {
                current = null;
            } catch (IOException ignored) {
                // What was not written is sent again.
            }
        }
    }

    List<RevisionFile> damaged() {
        return files.list().stream().filter(RevisionFile::isDamaged).toList();
    }

    /// Deletes the received and kept files that a checkpoint has made unnecessary. Requires the
    /// directory lock.
    void deleteUnnecessary() throws IOException {
        var checkpoint = files.checkpoint();
        if (checkpoint.equals(tidied) || !damaged().isEmpty()) {
            return;
        }
        for (var suffix : List.of(RECEIVED, RECEIVING, KEPT)) {
            for (var name : FileName.list(disk, suffix)) {
                if (checkpoint.canUse(name) && name.last() <= checkpoint.revision()) {
                    disk.delete(name.with(suffix));
                }
            }
        }
        tidied = checkpoint;
    }
}
