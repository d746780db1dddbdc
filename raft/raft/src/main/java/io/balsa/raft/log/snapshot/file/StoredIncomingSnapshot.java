package io.balsa.raft.log.snapshot.file;

import io.balsa.base.Disk;
import io.balsa.base.GrowingFile;
import io.balsa.raft.core.SnapshotMetadata;
import io.balsa.raft.data.CorruptSnapshotException;
import io.balsa.raft.log.snapshot.SnapshotId;
import io.balsa.raft.log.snapshot.SnapshotRules;
import io.balsa.raft.log.snapshot.SnapshotRules.SnapshotGapException;
import io.balsa.raft.log.snapshot.SnapshotStore.IncomingSnapshot;
import io.balsa.raft.spi.DiskFullException;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.zip.CRC32C;

/// A snapshot that is being received into its own file. After a restart, its complete valid blocks
/// count.
final class StoredIncomingSnapshot implements IncomingSnapshot {
    private final DiskSnapshots store;
    private final SnapshotId id;
    private final SnapshotMetadata metadata;
    private final GrowingFile file;
    private final SnapshotBlockWriter blocks;
    private boolean isBroken;
    private boolean isEnded;

    private StoredIncomingSnapshot(
            DiskSnapshots store,
            SnapshotHeader header,
            GrowingFile file,
            SnapshotBlockWriter blocks) {
        this.store = store;
        this.metadata = header.metadata();
        this.id = header.id(header.expectedBytes(), header.expectedChecksum());
        this.file = file;
        this.blocks = blocks;
    }

    /// @param file an empty file
    static StoredIncomingSnapshot begin(
            DiskSnapshots store, SnapshotHeader header, GrowingFile file) throws IOException {
        var encoded = header.encoded();
        file.append(encoded.duplicate());
        file.sync();
        var sum = SnapshotHeader.sumOf(encoded);
        return new StoredIncomingSnapshot(
                store, header, file, new SnapshotBlockWriter(file, sum, 0, new CRC32C()));
    }

    /// Continues with the data that the file `name` has of the snapshot `id`.
    ///
    /// @throws CorruptSnapshotException when the file contains nothing of it
    static StoredIncomingSnapshot resume(DiskSnapshots store, Disk disk, String name, SnapshotId id)
            throws IOException {
        var checksum = new CRC32C();
        ByteBuffer header;
        long blocks;
        try (var found = disk.open(name)) {
            header = SnapshotHeader.read(found);
            if (!SnapshotHeader.decoded(header, name).names(id)) {
                throw new CorruptSnapshotException(
                        name + " belongs to a snapshot other than " + id);
            }
            blocks =
                    countValidBlocks(
                            new SnapshotBlockReader(found, header, id.bytes()), id, checksum);
        }
        var file = disk.grow(name);
        try {
            file.truncate(header.capacity() + blocks * SnapshotFormat.BLOCK_BYTES);
            var sum = SnapshotHeader.sumOf(header);
            return new StoredIncomingSnapshot(
                    store,
                    SnapshotHeader.decoded(header, name),
                    file,
                    new SnapshotBlockWriter(file, sum, blocks, checksum));
        } catch (IOException | RuntimeException failure) {
            file.close();
            throw failure;
        }
    }

    private static long countValidBlocks(SnapshotBlockReader reader, SnapshotId id, CRC32C checksum)
            throws IOException {
        var content = ByteBuffer.allocate(SnapshotFormat.CONTENT_BYTES);
        var whole = id.bytes() / SnapshotFormat.CONTENT_BYTES;
        for (var block = 0L; block < whole; block++) {
            try {
                reader.read(block * SnapshotFormat.CONTENT_BYTES, content.clear());
            } catch (CorruptSnapshotException e) {
                return block; // It will be resent.
            }
            checksum.update(content.flip());
        }
        return whole;
    }

    SnapshotMetadata metadata() {
        return metadata;
    }

    @Override
    public SnapshotId id() {
        return id;
    }

    @Override
    public long received() {
        return blocks.bytes();
    }

    @Override
    public void write(ByteBuffer bytes) throws IOException {
        checkUsable();
        SnapshotRules.checkFits(id, received(), bytes.remaining());
        try {
            blocks.write(bytes);
        } catch (IOException failure) {
            isBroken = true;
            dropIfFull(failure);
            throw failure;
        }
    }

    private void checkUsable() throws IOException {
        if (isBroken || isEnded) {
            throw new IOException(
                    "the transfer of snapshot %s has already finished or failed".formatted(id));
        }
    }

    /// The log needs the space.
    private void dropIfFull(IOException failure) throws IOException {
        if (failure instanceof DiskFullException) {
            drop();
        }
    }

    private void drop() throws IOException {
        isEnded = true;
        file.close();
        store.drop(this);
    }

    @Override
    public void finish() throws IOException {
        checkUsable();
        SnapshotRules.checkComplete(id, received());
        if (blocks.checksum() != id.checksum()) {
            drop();
            throw SnapshotRules.checksumMismatch(id, blocks.checksum());
        }
        try {
            blocks.finish();
            file.close();
            store.publish(this);
            isEnded = true;
        } catch (SnapshotGapException gap) {
            drop();
            throw gap;
        } catch (IOException failure) {
            isBroken = true;
            dropIfFull(failure);
            throw failure;
        }
    }

    @Override
    public void close() throws IOException {
        if (isEnded) {
            return;
        }
        isEnded = true;
        try (file) {
            if (!isBroken) {
                blocks.keepWholeBlocks();
            }
        } catch (DiskFullException e) {
            drop();
        }
    }
}
