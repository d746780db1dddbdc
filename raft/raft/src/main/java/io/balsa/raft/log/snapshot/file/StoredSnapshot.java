package io.balsa.raft.log.snapshot.file;

import io.balsa.raft.core.SnapshotMetadata;
import io.balsa.raft.log.disk.Disk;
import io.balsa.raft.log.snapshot.CorruptSnapshotException;
import io.balsa.raft.log.snapshot.SnapshotFile;
import io.balsa.raft.log.snapshot.SnapshotId;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/// Finished files on a [Disk], open for reading as one content: a base and the deltas after it, or
/// deltas alone.
final class StoredSnapshot implements SnapshotFile {
    private final List<SnapshotPart> parts;
    private final SnapshotId id;

    private StoredSnapshot(List<SnapshotPart> parts) {
        this.parts = parts;
        this.id = parts.stream().map(SnapshotPart::id).reduce(SnapshotId::followedBy).orElseThrow();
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
