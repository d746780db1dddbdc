package io.balsa.raft.node.machine;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;
import static java.nio.file.StandardCopyOption.ATOMIC_MOVE;
import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;

import io.balsa.base.disk.FileDisk;
import io.balsa.base.disk.FileStatus;
import io.balsa.raft.Checkpointing;
import io.balsa.raft.StateView;
import io.balsa.raft.model.EntryId;
import io.balsa.raft.node.machine.StateMachineAdapter.StorageFault;
import io.balsa.raft.spi.StateFiles;
import io.balsa.raft.spi.StateFiles.File;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.security.DigestInputStream;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The snapshots and files of a [Checkpointing] state machine.
///
///     state/          the open state, which is replaced at each start
///     state.damaged/  states whose log was lost, until an operator deletes them
///     checkpoint/     the checkpoint that is being stored
///     blobs/          the files of snapshots, each named by a digest of its content
///
/// A snapshot's content only lists the files of a checkpoint, with the blob of each. Members that
/// have a blob of the same name have the same bytes, so only the others are sent.
///
/// **Damage.** A blob is verified when it is sent, received or copied. One that is linked is
/// trusted at a start, which would otherwise read the whole state, but not when the state is
/// rebuilt. The open state is replaced only once all blobs for it are in place.
///
/// **Crashes.** Blobs are durable before their snapshot is, and deleted only after a later one has
/// replaced it. The open state need not survive, because the latest snapshot and the log rebuild
/// it. If the log is lost, it is quarantined and never deleted here: its last entry is unknown, so
/// nothing proves that the group's state is as new.
///
/// **Threads.** The apply lane opens the state and makes checkpoints, the snapshot lane stores
/// them, and the transfer lane sends and receives. The lock guards the sets of blobs in use.
final class Checkpoints implements StateFiles.Owner, StateFiles {
    private static final int VERSION = 1;
    private static final int DIGEST_BYTES = 20;
    private static final Pattern BLOB = Pattern.compile("[0-9a-f]{40}");
    private static final String PARTIAL = ".partial";
    private static final String PLACEHOLDER = ".balsa-empty";
    private static final Logger LOG = LoggerFactory.getLogger(Checkpointing.class);

    private final Checkpointing machine;
    private final Path state;
    private final Path quarantine;
    private final Path checkpoint;
    private final Path blobs;

    /// The blobs of the open state's immutable files, by path.
    private final Map<String, File> known = new ConcurrentHashMap<>();

    /// The blobs of the snapshots that are being sent.
    private final Set<List<File>> pinned = Collections.newSetFromMap(new IdentityHashMap<>());

    /// The blobs of the last offer, whose snapshot may become the latest after its transfer has
    /// ended.
    private List<File> offered = List.of();

    private boolean isOfferInUse;
    private boolean isReceiving;
    private boolean isOpen;
    private boolean isFirstRestore = true;
    private volatile boolean mustQuarantine;
    private volatile Consumer<StorageFault> onDamage = fault -> {};
    private volatile Runnable onDamagedSnapshot = () -> {};

    /// A file of a checkpoint.
    ///
    /// @param path relative, with slashes
    private record Item(String path, File blob) {}

    Checkpoints(Checkpointing machine, Path directory) {
        this.machine = machine;
        state = directory.resolve("state");
        quarantine = directory.resolve("state.damaged");
        checkpoint = directory.resolve("checkpoint");
        blobs = directory.resolve("blobs");
    }

    @Override
    public StateFiles files() {
        return this;
    }

    void onDamage(Consumer<StorageFault> ofState, Runnable ofSnapshot) {
        onDamage = ofState;
        onDamagedSnapshot = ofSnapshot;
    }

    // ---- Opening ----

    /// The next open keeps the state that it finds.
    void quarantineState() {
        mustQuarantine = true;
    }

    void openEmpty() throws Exception {
        open(List.of());
    }

    @Override
    public void restore(InputStream in) throws Exception {
        open(readItems(in));
    }

    private void open(List<Item> items) throws Exception {
        var immutable = new ArrayList<Item>();
        for (var item : items) {
            if (machine.isImmutable(item.path)) {
                immutable.add(item);
            }
        }
        var trusted = Set.copyOf(isFirstRestore ? immutable : List.of());
        isFirstRestore = false;
        try {
            for (var item : items) {
                verify(item.blob, !trusted.contains(item));
            }
        } catch (IOException damage) {
            throw new StorageFault(String.valueOf(damage.getMessage()), damage);
        }
        close();
        try {
            populate(items, Set.copyOf(immutable));
        } catch (IOException | UncheckedIOException failure) {
            throw new StorageFault("cannot fill " + state, failure);
        }
        machine.open(state);
        isOpen = true;
    }

    private void populate(List<Item> items, Set<Item> immutable) throws IOException {
        known.clear();
        if (mustQuarantine && FileStatus.exists(state)) {
            moveToQuarantine();
        }
        mustQuarantine = false;
        FileDisk.deleteDirectory(state);
        FileDisk.deleteDirectory(checkpoint);
        Files.createDirectories(state);
        for (var item : items) {
            var target = state.resolve(item.path).normalize();
            if (!target.startsWith(state.normalize())) {
                throw new IOException("invalid path in a checkpoint: " + item.path);
            }
            Files.createDirectories(target.getParent());
            if (target.endsWith(PLACEHOLDER)) {
                continue;
            }
            if (immutable.contains(item)) {
                FileDisk.link(target, pathOf(item.blob.name()));
                known.put(item.path, item.blob);
            } else {
                Files.copy(pathOf(item.blob.name()), target);
            }
        }
        var restored = items.stream().map(Item::blob).distinct().toList();
        if (!restored.isEmpty() && restored.equals(offer())) {
            retain(restored, false);
        }
    }

    private void moveToQuarantine() throws IOException {
        FileDisk.createDirectory(quarantine.toAbsolutePath());
        var number = 1;
        while (Files.exists(quarantine.resolve(Integer.toString(number)))) {
            number++;
        }
        var target = quarantine.resolve(Integer.toString(number));
        FileDisk.rename(state, target);
        LOG.warn(
                "the log is empty, so the earlier state is not used. It is kept in {}:"
                        + " delete that once the group is known to have its data",
                target);
    }

    /// A damaged state may fail to close, which must not keep it from being replaced.
    void close() throws Exception {
        if (isOpen) {
            isOpen = false;
            try {
                machine.close();
            } catch (Exception failure) {
                if (!machine.isStorageFault(failure)) {
                    throw failure;
                }
            }
        }
    }

    // ---- Storing ----

    @Override
    public StateView view() throws Exception {
        FileDisk.deleteDirectory(checkpoint);
        Files.createDirectories(checkpoint.getParent());
        machine.checkpoint(checkpoint);
        return new View();
    }

    private final class View implements StateView {
        private final List<File> stored = new ArrayList<>();

        View() {
            pin(stored);
        }

        @Override
        public void writeTo(OutputStream content) throws IOException {
            var files = filesBelow(checkpoint);
            FileDisk.createDirectory(blobs.toAbsolutePath());
            var out = new DataOutputStream(content);
            out.writeByte(VERSION);
            out.writeInt(files.size());
            for (var file : files) {
                var path =
                        checkpoint
                                .relativize(file)
                                .toString()
                                .replace(file.getFileSystem().getSeparator(), "/");
                var blob = store(file, path);
                out.writeUTF(path);
                out.writeUTF(blob.name());
                out.writeLong(blob.bytes());
            }
            FileDisk.sync(blobs);
        }

        private File store(Path file, String path) throws IOException {
            var blob = known.get(path);
            var isKnown = blob != null && blob.bytes() == Files.size(file);
            if (blob == null || !isKnown) {
                blob = new File(digestOf(file), Files.size(file));
            }
            synchronized (Checkpoints.this) {
                stored.add(blob);
            }
            if (!Files.exists(pathOf(blob.name())) || !(isKnown || isIntact(blob))) {
                commit(file, blob);
            }
            if (machine.isImmutable(path)) {
                known.put(path, blob);
            }
            return blob;
        }

        @Override
        public void onStored() {
            retain(stored, true);
        }

        @Override
        public void close() {
            unpin(stored);
            try {
                FileDisk.deleteDirectory(checkpoint);
            } catch (IOException failure) {
                LOG.warn("cannot delete {}: {}", checkpoint, failure.toString());
            }
        }
    }

    /// Puts a placeholder into each empty directory, because a snapshot lists only files.
    private static List<Path> filesBelow(Path path) throws IOException {
        var kind = Files.readAttributes(path, BasicFileAttributes.class, NOFOLLOW_LINKS);
        if (kind.isRegularFile()) {
            return List.of(path);
        } else if (!kind.isDirectory()) {
            throw new IOException(
                    path + " is neither a regular file nor a directory: use a hard link or a copy");
        }
        var files = new ArrayList<Path>();
        try (var children = Files.list(path)) {
            for (var child : children.sorted().toList()) {
                files.addAll(filesBelow(child));
            }
        }
        return files.isEmpty() ? List.of(Files.createFile(path.resolve(PLACEHOLDER))) : files;
    }

    /// The blob's name is durable after the next sync of the directory.
    private void commit(Path file, File blob) throws IOException {
        try (var channel = FileChannel.open(file, WRITE)) {
            channel.force(true);
        }
        Files.move(file, pathOf(blob.name()), ATOMIC_MOVE);
    }

    private synchronized void pin(List<File> files) {
        pinned.add(files);
    }

    private synchronized void unpin(List<File> files) {
        pinned.remove(files);
    }

    private synchronized List<File> offer() {
        return offered;
    }

    /// Deletes the blobs that neither the latest snapshot nor a transfer needs. An offer is kept
    /// until the second snapshot of this member's own after its transfer.
    private synchronized void retain(List<File> latest, boolean isOwn) {
        if (isOwn && !isOfferInUse) {
            offered = List.of();
        }
        isOfferInUse = isReceiving || (isOfferInUse && !isOwn);
        var needed =
                Stream.concat(Stream.of(latest, offered), pinned.stream())
                        .flatMap(List::stream)
                        .map(File::name)
                        .collect(Collectors.toSet());
        try (var files = Files.list(blobs)) {
            for (var file : files.toList()) {
                if (!needed.contains(file.getFileName().toString().replace(PARTIAL, ""))) {
                    Files.deleteIfExists(file);
                }
            }
        } catch (IOException failure) {
            LOG.warn("cannot delete old files in {}: {}", blobs, failure.toString());
        }
    }

    // ---- Sending ----

    @Override
    public Outgoing open(EntryId last, InputStream snapshot) throws IOException {
        var files = readItems(snapshot).stream().map(Item::blob).distinct().toList();
        pin(files);
        return new Outgoing() {
            private final Set<File> verified = new HashSet<>();

            @Override
            public List<File> files() {
                return files;
            }

            @Override
            public void read(File file, long position, ByteBuffer target) throws IOException {
                try {
                    if (verified.add(file)) {
                        verify(file, true);
                    }
                } catch (IOException damage) {
                    if (isPartOfTheState(file)) {
                        onDamage.accept(
                                new StorageFault(String.valueOf(damage.getMessage()), damage));
                    } else {
                        onDamagedSnapshot.run();
                    }
                    throw damage;
                }
                Checkpoints.this.read(file.name(), position, target);
            }

            @Override
            public void close() {
                unpin(files);
            }
        };
    }

    @Override
    public void read(String file, long position, ByteBuffer target) throws IOException {
        try (var channel = FileChannel.open(pathOf(file), READ)) {
            channel.position(position);
            var count = 0;
            while (count >= 0 && target.hasRemaining()) {
                count = channel.read(target);
            }
        }
    }

    /// Whether the open state has a link to `blob`, and so shares its damage.
    private boolean isPartOfTheState(File blob) throws IOException {
        return known.containsValue(blob) && Files.exists(pathOf(blob.name()));
    }

    // ---- Receiving ----

    @Override
    public Incoming receive(List<File> files) throws IOException {
        FileDisk.createDirectory(blobs.toAbsolutePath());
        synchronized (this) {
            offered = files;
            isOfferInUse = true;
            isReceiving = true;
        }
        return new Incoming() {
            // A partial file from before a crash may have holes, which only its digest shows.
            @Override
            public long received(File file) throws IOException {
                if (isIntact(file)) {
                    return file.bytes();
                }
                var partial = partialOf(file);
                if (file.bytes() == 0) {
                    commit(Files.write(partial, new byte[0]), file);
                } else if (Files.exists(partial) && Files.size(partial) >= file.bytes()) {
                    Files.delete(partial);
                }
                return Files.exists(partial) ? Files.size(partial) : 0;
            }

            @Override
            public void write(File file, ByteBuffer bytes) throws IOException {
                var partial = partialOf(file);
                try (var channel = FileChannel.open(partial, CREATE, APPEND)) {
                    while (bytes.hasRemaining()) {
                        channel.write(bytes);
                    }
                }
                if (Files.size(partial) >= file.bytes()) {
                    if (!digestOf(partial).equals(file.name())) {
                        Files.delete(partial);
                        throw new IOException(
                                "the received file %s is corrupt".formatted(file.name()));
                    }
                    commit(partial, file);
                }
            }

            @Override
            public void finish() throws IOException {
                FileDisk.sync(blobs);
            }

            @Override
            public void close() {
                synchronized (Checkpoints.this) {
                    isReceiving = false;
                }
            }
        };
    }

    // ---- Blobs ----

    private static List<Item> readItems(InputStream content) throws IOException {
        var in = new DataInputStream(content);
        var version = in.readUnsignedByte();
        if (version != VERSION) {
            throw new IOException(
                    "the snapshot has format version %d: use a newer version of Balsa"
                            .formatted(version));
        }
        var items = new ArrayList<Item>();
        for (var left = in.readInt(); left > 0; left--) {
            items.add(new Item(in.readUTF(), new File(in.readUTF(), in.readLong())));
        }
        return items;
    }

    private Path pathOf(String blob) throws IOException {
        if (!BLOB.matcher(blob).matches()) {
            throw new IOException("invalid name of a blob: " + blob);
        }
        return blobs.resolve(blob);
    }

    private Path partialOf(File blob) throws IOException {
        return pathOf(blob.name()).resolveSibling(blob.name() + PARTIAL);
    }

    private void verify(File blob, boolean readsContent) throws IOException {
        var path = pathOf(blob.name());
        if (readsContent
                ? !isIntact(blob)
                : !Files.exists(path) || Files.size(path) != blob.bytes()) {
            throw new IOException(
                    "%s, a file of the latest snapshot, is corrupt or missing".formatted(path));
        }
    }

    private boolean isIntact(File blob) throws IOException {
        var path = pathOf(blob.name());
        return Files.exists(path) && digestOf(path).equals(blob.name());
    }

    private static String digestOf(Path file) throws IOException {
        try (var in =
                new DigestInputStream(
                        Files.newInputStream(file), MessageDigest.getInstance("SHA-256"))) {
            in.transferTo(OutputStream.nullOutputStream());
            return HexFormat.of().formatHex(in.getMessageDigest().digest(), 0, DIGEST_BYTES);
        } catch (NoSuchAlgorithmException impossible) {
            throw new IllegalStateException("every JVM supports SHA-256", impossible);
        }
    }
}
