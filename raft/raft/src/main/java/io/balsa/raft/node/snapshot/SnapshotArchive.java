package io.balsa.raft.node.snapshot;

import static java.util.Objects.requireNonNull;

import io.balsa.base.disk.FileDisk;
import io.balsa.raft.core.SnapshotMetadata;
import io.balsa.raft.log.snapshot.SnapshotStore;
import io.balsa.raft.model.EntryId;
import io.balsa.raft.model.Membership;
import io.balsa.raft.model.MembershipEntry;
import io.balsa.raft.spi.StateFiles;

import org.jspecify.annotations.Nullable;

import java.io.BufferedOutputStream;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.zip.CRC32;
import java.util.zip.CheckedInputStream;
import java.util.zip.Deflater;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import java.util.zip.ZipOutputStream;

/// A snapshot with its files in one ZIP file, from which a new group can be created.
///
/// The entry `last` has the term and the index of the snapshot's last entry, `snapshot` its
/// content, and `files/…` the state machine's files.
public final class SnapshotArchive {
    private static final String LAST = "last";
    private static final String SNAPSHOT = "snapshot";
    private static final String FILES = "files/";

    private SnapshotArchive() {}

    /// Saves the latest snapshot, atomically and durably. Returns its last entry.
    static EntryId write(FileSource source, Path archive) throws IOException {
        try (var snapshot = requireNonNull(source.store().open(), "a snapshot was taken");
                var files = source.openFor(snapshot)) {
            var last = snapshot.metadata().last();
            FileDisk.save(
                    archive.resolveSibling(archive.getFileName() + ".part"),
                    archive,
                    content -> {
                        var out = new ZipOutputStream(new BufferedOutputStream(content));
                        out.setLevel(Deflater.BEST_SPEED);
                        out.putNextEntry(new ZipEntry(LAST));
                        out.write(
                                ByteBuffer.allocate(2 * Long.BYTES)
                                        .putLong(last.term())
                                        .putLong(last.index())
                                        .array());
                        out.putNextEntry(new ZipEntry(SNAPSHOT));
                        snapshot.stream().transferTo(out);
                        if (files != null) {
                            write(files, out);
                        }
                        out.finish();
                        out.flush();
                    });
            return last;
        }
    }

    private static void write(StateFiles.Outgoing files, ZipOutputStream out) throws IOException {
        var block = ByteBuffer.allocate(StateFiles.BLOCK_BYTES_MAX);
        for (var file : files.files()) {
            out.putNextEntry(new ZipEntry(FILES + file.name()));
            for (var position = 0L; position < file.bytes(); position += block.limit()) {
                files.read(
                        file,
                        position,
                        block.clear()
                                .limit((int) Math.min(block.capacity(), file.bytes() - position)));
                if (block.hasRemaining()) {
                    throw new EOFException(file.name() + " is truncated");
                }
                out.write(block.array(), 0, block.limit());
            }
        }
    }

    /// Makes the archive's snapshot the first of a member that is not running, with a new
    /// membership. The member's log then begins after it. Nothing counts before the end, so it can
    /// be repeated.
    ///
    /// @param files those of the member's state machine
    /// @throws IOException if the archive is corrupt or no archive
    public static void read(
            Path archive, Membership first, SnapshotStore store, @Nullable StateFiles files)
            throws IOException {
        try (var zip = new ZipFile(archive.toFile())) {
            var ids = new ByteArrayOutputStream();
            copy(zip, LAST, ids);
            var id = ByteBuffer.wrap(ids.toByteArray());
            var last = new EntryId(id.getLong(), id.getLong());
            if (files != null) {
                receive(zip, files);
            }
            try (var draft =
                    store.begin(new SnapshotMetadata(last, new MembershipEntry(last, first)))) {
                copy(zip, SNAPSHOT, draft.stream());
                draft.finish();
            }
        } catch (IOException failure) {
            throw new IOException(
                    "cannot read the snapshot in %s: %s".formatted(archive, failure), failure);
        }
    }

    private static void receive(ZipFile zip, StateFiles target) throws IOException {
        var files =
                zip.stream()
                        .filter(entry -> entry.getName().startsWith(FILES))
                        .map(entry ->
                                new StateFiles.File(
                                        entry.getName().substring(FILES.length()), entry.getSize()))
                        .toList();
        try (var incoming = target.receive(files)) {
            for (var file : files) {
                try (var in = zip.getInputStream(zip.getEntry(FILES + file.name()))) {
                    in.skipNBytes(incoming.received(file));
                    for (var block = in.readNBytes(StateFiles.BLOCK_BYTES_MAX);
                            block.length > 0;
                            block = in.readNBytes(block.length)) {
                        incoming.write(file, ByteBuffer.wrap(block));
                    }
                }
            }
            incoming.finish();
        }
    }

    private static void copy(ZipFile zip, String name, OutputStream out) throws IOException {
        var entry = zip.getEntry(name);
        if (entry == null) {
            throw new IOException("it was not written by exportSnapshot");
        }
        try (var in = new CheckedInputStream(zip.getInputStream(entry), new CRC32())) {
            in.transferTo(out);
            if (in.getChecksum().getValue() != entry.getCrc()) {
                throw new IOException("it is corrupt");
            }
        }
    }
}
