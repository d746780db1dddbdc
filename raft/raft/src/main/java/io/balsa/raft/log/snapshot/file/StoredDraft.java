package io.balsa.raft.log.snapshot.file;

import io.balsa.raft.core.SnapshotMetadata;
import io.balsa.raft.log.disk.GrowingFile;
import io.balsa.raft.log.snapshot.SnapshotDraft;
import io.balsa.raft.log.snapshot.SnapshotId;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.util.zip.CRC32C;

/// A snapshot that is being written to its own file.
final class StoredDraft implements SnapshotDraft {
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
