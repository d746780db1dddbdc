package io.balsa.raft.log.snapshot.file;

import io.balsa.base.Disk;
import io.balsa.base.GrowingFile;
import io.balsa.base.disk.MemoryDisk;
import io.balsa.raft.core.SnapshotMetadata;
import io.balsa.raft.data.CorruptSnapshotException;
import io.balsa.raft.data.SnapshotChain;
import io.balsa.raft.log.directory.QuarantinedFiles;
import io.balsa.raft.log.snapshot.OpenSnapshot;
import io.balsa.raft.log.snapshot.SnapshotId;
import io.balsa.raft.log.snapshot.SnapshotRules;
import io.balsa.raft.log.snapshot.SnapshotStore;
import io.balsa.raft.log.snapshot.SnapshotStore.IncomingSnapshot;
import io.balsa.raft.log.snapshot.SnapshotStore.SnapshotDraft;
import io.balsa.raft.model.EntryId;

import org.jspecify.annotations.Nullable;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.CRC32C;

/// A [SnapshotStore] as files on a [Disk]: a base, and one file for each delta. The log may use the
/// same directory. It needs space for the latest snapshot, one that is being written and one that
/// is being received, and for older ones while they are open. docs/internals/snapshot-format.md
/// describes the format and the crash behavior.
///
/// Content is written a megabyte at a time and fsynced every 16 MiB. So a restart loses at most 16
/// MiB of a transfer. If a transfer fills the disk, all of it is deleted, because the log needs the
/// space.
public final class DiskSnapshots implements SnapshotStore {
    static final String BASE = ".snapshot";
    static final String DELTA = ".delta";
    private static final String DRAFT = "snapshot.draft";
    private static final String PARTIAL = "snapshot.partial";

    /// Merged deltas are kept for lagging members while they are smaller than the base divided by
    /// this.
    private static final long MERGED_PART = 4;

    private final Object lock = new Object();
    private final Disk disk;

    /// The files of the latest snapshot, the base first. Empty if there is none.
    private volatile List<Finished> latest;

    /// Deltas that are in the base, the oldest first.
    private List<Finished> merged;

    private @Nullable StoredDraft draft;
    private @Nullable StoredIncomingSnapshot incoming;

    /// A finished file.
    record Finished(String name, SnapshotMetadata metadata, SnapshotId id) {
        static Finished of(SnapshotMetadata metadata, SnapshotId id) {
            var suffix = id.isDelta() ? DELTA : BASE;
            return new Finished(DiskSnapshots.name(id.last(), suffix), metadata, id);
        }

        static Finished read(Disk disk, String name) throws IOException {
            try (var file = SnapshotPart.open(disk, name)) {
                var found = of(file.metadata(), file.id());
                if (!found.name.equals(name)) {
                    throw SnapshotFormat.corruption(
                            name, "the file holds the snapshot of %s".formatted(file.id().last()));
                }
                return found;
            }
        }

        void checkFollows(@Nullable Finished before) throws CorruptSnapshotException {
            if (before == null || !follows(before)) {
                throw SnapshotFormat.corruption(
                        name, "the snapshot that this delta follows is missing");
            }
        }

        boolean follows(Finished before) {
            return id.after() <= before.id.last().index()
                    && SnapshotRules.isNewer(metadata, before.metadata);
        }
    }

    private DiskSnapshots(Disk disk, List<Finished> latest, List<Finished> merged) {
        this.disk = disk;
        this.latest = latest;
        this.merged = merged;
    }

    /// Opens the snapshots on `disk`, and deletes unfinished files that a crash left.
    ///
    /// @throws CorruptSnapshotException when a header or footer of the latest one is corrupt, or
    ///   one of its files is missing; nothing is changed then. Corrupt content is reported when it
    ///   is read
    public static DiskSnapshots open(Disk disk) throws IOException {
        var latest = new ArrayList<Finished>();
        var merged = new ArrayList<Finished>();
        var bases = finished(disk, BASE);
        if (!bases.isEmpty()) {
            latest.add(Finished.read(disk, bases.getLast()));
        }
        for (var name : finished(disk, DELTA)) {
            if (!bases.isEmpty() && name.compareTo(bases.getLast()) < 0) {
                addMerged(disk, name, merged);
                continue;
            }
            var delta = Finished.read(disk, name);
            delta.checkFollows(latest.isEmpty() ? null : latest.getLast());
            latest.add(delta);
        }
        if (!merged.isEmpty() && !merged.getLast().id.last().equals(latest.getFirst().id.last())) {
            merged.clear(); // A crash left them; they lead to an older snapshot.
        }
        disk.delete(DRAFT);
        var store = new DiskSnapshots(disk, List.copyOf(latest), merged);
        store.deleteOlder();
        store.deleteObsoletePartial();
        return store;
    }

    /// An empty store for a group whose data may be lost. A file has at most 2 GiB there.
    public static DiskSnapshots inMemory() {
        return new DiskSnapshots(new MemoryDisk(), List.of(), new ArrayList<>());
    }

    /// Nothing depends on it, so corruption is ignored.
    private static void addMerged(Disk disk, String name, List<Finished> merged)
            throws IOException {
        try {
            merged.add(Finished.read(disk, name));
        } catch (CorruptSnapshotException e) {
            merged.clear();
        }
    }

    /// Quarantines all finished snapshots, because the latest one is corrupt. The member then
    /// starts without one.
    public static void quarantine(Disk disk) throws IOException {
        QuarantinedFiles.quarantine(disk, name -> name.endsWith(BASE) || name.endsWith(DELTA));
    }

    private void deleteObsoletePartial() throws IOException {
        var present = latest();
        if (present == null || !disk.exists(PARTIAL)) {
            return;
        }
        boolean isObsolete;
        try (var file = disk.open(PARTIAL)) {
            var metadata = SnapshotHeader.decoded(SnapshotHeader.read(file), PARTIAL).metadata();
            isObsolete = !SnapshotRules.isNewer(metadata, present);
        } catch (CorruptSnapshotException e) {
            isObsolete = true;
        }
        if (isObsolete) {
            disk.delete(PARTIAL);
        }
    }

    /// Sorted, the latest last.
    static List<String> finished(Disk disk, String suffix) throws IOException {
        return disk.list().stream().filter(name -> name.endsWith(suffix)).toList();
    }

    private static String name(EntryId last, String suffix) {
        return "%019d-%019d%s".formatted(last.index(), last.term(), suffix);
    }

    private void deleteOlder() throws IOException {
        if (latest.isEmpty()) {
            return;
        }
        var freeBytes = latest.getFirst().id.bytes() / MERGED_PART;
        while (bytes(merged) > freeBytes) {
            merged = merged.subList(1, merged.size());
        }
        var used =
                Stream.concat(latest.stream(), merged.stream())
                        .map(Finished::name)
                        .collect(Collectors.toSet());
        for (var suffix : List.of(BASE, DELTA)) {
            for (var name : finished(disk, suffix)) {
                if (!used.contains(name)) {
                    disk.delete(name);
                }
            }
        }
    }

    private static long bytes(List<Finished> files) {
        return files.stream().mapToLong(file -> file.id.bytes()).sum();
    }

    @Override
    public @Nullable SnapshotMetadata latest() {
        var present = latest;
        return present.isEmpty() ? null : present.getLast().metadata;
    }

    @Override
    public SnapshotChain chain() {
        var present = latest;
        if (present.isEmpty()) {
            return SnapshotChain.NONE;
        }
        var deltas = present.subList(1, present.size());
        return new SnapshotChain(present.getFirst().id.bytes(), deltas.size(), bytes(deltas));
    }

    @Override
    public @Nullable OpenSnapshot open() throws IOException {
        synchronized (lock) {
            return latest.isEmpty() ? null : open(latest);
        }
    }

    @Override
    public @Nullable OpenSnapshot openAfter(long index) throws IOException {
        synchronized (lock) {
            var deltas = new ArrayList<>(merged);
            deltas.addAll(latest.subList(Math.min(1, latest.size()), latest.size()));
            var first = deltas.size() - 1;
            while (first > 0
                    && deltas.get(first).id.after() > index
                    && deltas.get(first).follows(deltas.get(first - 1))) {
                first--;
            }
            if (first < 0
                    || deltas.get(first).id.after() > index
                    || !deltas.getLast().metadata.equals(latest())) {
                return null;
            }
            var lacking = deltas.subList(first, deltas.size());
            return bytes(lacking) < bytes(latest) ? open(lacking) : null;
        }
    }

    private OpenSnapshot open(List<Finished> files) throws IOException {
        return StoredSnapshot.open(disk, files.stream().map(Finished::name).toList());
    }

    @Override
    public SnapshotDraft begin(SnapshotMetadata metadata) throws IOException {
        synchronized (lock) {
            return draft(metadata, 0);
        }
    }

    @Override
    public SnapshotDraft extend(SnapshotMetadata metadata) throws IOException {
        synchronized (lock) {
            return draft(metadata, SnapshotRules.after(latest(), metadata));
        }
    }

    private SnapshotDraft draft(SnapshotMetadata metadata, long after) throws IOException {
        draft = null;
        disk.delete(DRAFT);
        var file = disk.grow(DRAFT);
        try {
            draft = StoredDraft.begin(this, metadata, after, file);
            return draft;
        } catch (IOException | RuntimeException failure) {
            file.close();
            disk.delete(DRAFT);
            throw failure;
        }
    }

    @Override
    public IncomingSnapshot receive(SnapshotId id, SnapshotMetadata metadata) throws IOException {
        SnapshotRules.check(id, metadata);
        synchronized (lock) {
            if (incoming != null) {
                incoming.close();
                incoming = null;
            }
            if (disk.exists(PARTIAL)) {
                try {
                    incoming = StoredIncomingSnapshot.resume(this, disk, PARTIAL, id);
                    return incoming;
                } catch (CorruptSnapshotException e) {
                    disk.delete(PARTIAL);
                }
            }
            var file = disk.grow(PARTIAL);
            try {
                var header = SnapshotHeader.ofReceived(id, metadata);
                incoming = StoredIncomingSnapshot.begin(this, header, file);
                return incoming;
            } catch (IOException | RuntimeException failure) {
                file.close();
                disk.delete(PARTIAL);
                throw failure;
            }
        }
    }

    /// Makes a written snapshot the latest one. Its content must be durable.
    void publish(StoredDraft finished, SnapshotId id) throws IOException {
        synchronized (lock) {
            if (draft != finished) {
                throw new IOException("the draft was superseded by another one");
            }
            publish(DRAFT, Finished.of(finished.metadata(), id));
            draft = null;
        }
    }

    /// Makes a received snapshot the latest one. Its content must be durable.
    void publish(StoredIncomingSnapshot finished) throws IOException {
        synchronized (lock) {
            if (incoming != finished) {
                throw new IOException("the incoming snapshot was superseded by another one");
            }
            publish(PARTIAL, Finished.of(finished.metadata(), finished.id()));
            incoming = null;
        }
    }

    private void publish(String file, Finished next) throws IOException {
        var present = latest();
        var isMerge = present != null && present.last().equals(next.id.last());
        if (present != null
                && (SnapshotRules.isNewer(present, next.metadata)
                        || (isMerge && next.id.isDelta()))) {
            disk.delete(file);
            return;
        }
        if (next.id.isDelta()) {
            SnapshotRules.checkFollows(next.id, present);
            disk.rename(file, next.name);
            latest = Stream.concat(latest.stream(), Stream.of(next)).toList();
            return;
        }
        disk.rename(file, next.name);
        merged =
                isMerge
                        ? Stream.concat(merged.stream(), latest.stream().skip(1)).toList()
                        : List.of();
        latest = List.of(next);
        try {
            deleteOlder();
        } catch (IOException ignored) {
            // The new snapshot is complete. The next one will delete all older ones again.
        }
    }

    void abandon(StoredDraft given) throws IOException {
        synchronized (lock) {
            if (draft == given) {
                draft = null;
                disk.delete(DRAFT);
            }
        }
    }

    void drop(StoredIncomingSnapshot given) throws IOException {
        synchronized (lock) {
            if (incoming == given) {
                incoming = null;
                disk.delete(PARTIAL);
            }
        }
    }

    @Override
    public void close() throws IOException {
        synchronized (lock) {
            if (draft != null) {
                draft.close();
            }
            if (incoming != null) {
                incoming.close();
            }
        }
    }

    /// A snapshot that is being written to its own file.
    static final class StoredDraft implements SnapshotDraft {
        private static final int BUFFER_BYTES = 1 << 16;

        private final DiskSnapshots store;
        private final SnapshotMetadata metadata;
        private final long after;
        private final GrowingFile file;
        private final SnapshotBlockWriter blocks;
        private final OutputStream stream = new BufferedOutputStream(new Blocks(), BUFFER_BYTES);
        private boolean isBroken;
        private boolean isFinished;

        private StoredDraft(
                DiskSnapshots store,
                SnapshotMetadata metadata,
                long after,
                GrowingFile file,
                SnapshotBlockWriter blocks) {
            this.store = store;
            this.metadata = metadata;
            this.after = after;
            this.file = file;
            this.blocks = blocks;
        }

        /// @param after see [SnapshotId]
        /// @param file an empty file
        static StoredDraft begin(
                DiskSnapshots store, SnapshotMetadata metadata, long after, GrowingFile file)
                throws IOException {
            var header = SnapshotHeader.ofDraft(metadata, after).encoded();
            file.append(header.duplicate());
            var sum = SnapshotHeader.sumOf(header);
            var blocks = new SnapshotBlockWriter(file, sum, 0, new CRC32C());
            return new StoredDraft(store, metadata, after, file, blocks);
        }

        SnapshotMetadata metadata() {
            return metadata;
        }

        @Override
        public OutputStream stream() {
            return stream;
        }

        @Override
        public SnapshotId finish() throws IOException {
            stream.flush();
            checkUsable();
            isBroken = true; // Unless all of this succeeds.
            var end = blocks.finish();
            file.close();
            var id = new SnapshotId(after, metadata.last(), end.bytes(), end.checksum());
            store.publish(this, id);
            isFinished = true;
            return id;
        }

        private void checkUsable() throws IOException {
            if (isBroken || isFinished) {
                throw new IOException(
                        "the draft of the snapshot of %s has already finished or failed"
                                .formatted(metadata.last()));
            }
        }

        @Override
        public void close() throws IOException {
            file.close();
            if (!isFinished) {
                store.abandon(this);
            }
        }

        /// Takes what the stream has buffered.
        private final class Blocks extends OutputStream {
            @Override
            public void write(int value) throws IOException {
                write(new byte[] {(byte) value}, 0, 1);
            }

            @Override
            public void write(byte[] bytes, int offset, int length) throws IOException {
                checkUsable();
                try {
                    blocks.write(ByteBuffer.wrap(bytes, offset, length));
                } catch (IOException failure) {
                    isBroken = true;
                    throw failure;
                }
            }
        }
    }

    /// Finished files on a [Disk], open for reading as one content: a base and the deltas after it,
    /// or deltas alone.
    static final class StoredSnapshot implements OpenSnapshot {
        private final List<SnapshotPart> parts;
        private final SnapshotId id;

        private StoredSnapshot(List<SnapshotPart> parts) {
            this.parts = parts;
            this.id =
                    parts.stream()
                            .map(SnapshotPart::id)
                            .reduce(SnapshotId::followedBy)
                            .orElseThrow();
        }

        /// @throws CorruptSnapshotException when a header or footer is corrupt
        static StoredSnapshot open(Disk disk, List<String> names) throws IOException {
            var parts = new ArrayList<SnapshotPart>();
            try {
                for (var name : names) {
                    parts.add(SnapshotPart.open(disk, name));
                }
                return new StoredSnapshot(parts);
            } catch (IOException | RuntimeException failure) {
                closeAll(parts);
                throw failure;
            }
        }

        @Override
        public SnapshotMetadata metadata() {
            return parts.getLast().metadata();
        }

        @Override
        public SnapshotId id() {
            return id;
        }

        @Override
        public void read(long position, ByteBuffer target) throws IOException {
            var next = position;
            var start = 0L;
            for (var part : parts) {
                var end = start + part.id().bytes();
                if (next < end && target.hasRemaining()) {
                    var left = target.remaining();
                    part.read(next - start, target);
                    next += left - target.remaining();
                }
                start = end;
            }
        }

        private static void closeAll(List<SnapshotPart> parts) throws IOException {
            for (var part : parts) {
                part.close();
            }
        }

        @Override
        public void close() throws IOException {
            closeAll(parts);
        }
    }
}
