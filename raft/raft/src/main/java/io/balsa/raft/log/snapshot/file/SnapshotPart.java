package io.balsa.raft.log.snapshot.file;

import io.balsa.base.Disk;
import io.balsa.base.DiskFile;
import io.balsa.raft.core.SnapshotMetadata;
import io.balsa.raft.log.snapshot.SnapshotId;
import io.balsa.raft.log.snapshot.file.SnapshotFormat.SnapshotFooter;

import java.io.FileNotFoundException;
import java.io.IOException;
import java.nio.ByteBuffer;

/// One finished file of a snapshot, open for reading: the base or a delta.
final class SnapshotPart implements AutoCloseable {
    private final DiskFile file;
    private final SnapshotMetadata metadata;
    private final SnapshotId id;
    private final SnapshotBlockReader blocks;

    private SnapshotPart(DiskFile file) throws IOException {
        var encoded = SnapshotHeader.read(file);
        var end = SnapshotFooter.read(file, encoded);
        this.file = file;
        var header = SnapshotHeader.decoded(encoded, file.name());
        this.metadata = header.metadata();
        this.id = header.id(end.bytes(), end.checksum());
        this.blocks = new SnapshotBlockReader(file, encoded, end.bytes());
    }

    /// @throws FileNotFoundException when it was deleted
    /// @throws CorruptSnapshotException when its header or footer is corrupt
    static SnapshotPart open(Disk disk, String name) throws IOException {
        if (!disk.exists(name)) {
            throw new FileNotFoundException(name + " is missing");
        }
        var file = disk.open(name);
        try {
            return new SnapshotPart(file);
        } catch (IOException | RuntimeException failure) {
            file.close();
            throw failure;
        }
    }

    SnapshotMetadata metadata() {
        return metadata;
    }

    /// The size and checksum of this part alone.
    SnapshotId id() {
        return id;
    }

    /// Fills `target` from `position` of this part on, until it is full or the part ends.
    void read(long position, ByteBuffer target) throws IOException {
        blocks.read(position, target);
    }

    @Override
    public void close() throws IOException {
        file.close();
    }
}
