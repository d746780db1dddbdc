package io.balsa.raft.node.snapshot;

import io.balsa.raft.RaftState.SnapshotTransfer;
import io.balsa.raft.log.snapshot.SnapshotFile;
import io.balsa.raft.log.snapshot.SnapshotId;
import io.balsa.raft.node.PeerMessage.SnapshotOffer;
import io.balsa.raft.spi.StateFiles;
import io.balsa.raft.spi.StateFiles.File;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.Map;

/// A snapshot, its [Manifest] and its files, which stay readable while they are offered to a
/// member. Not thread-safe.
final class OutgoingSnapshot implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(OutgoingSnapshot.class);

    private final SnapshotFile snapshot;
    private final Map<String, Content> contents = new HashMap<>();
    private StateFiles.@Nullable Outgoing files;
    private @Nullable File manifest;
    private long fileBytes;

    /// Fills a buffer from a position of a file on, until it is full or the file ends.
    @FunctionalInterface
    interface Content {
        void read(long position, ByteBuffer target) throws IOException;
    }

    /// Closes `snapshot` if it fails.
    OutgoingSnapshot(SnapshotFile snapshot, FileSource source) throws IOException {
        this.snapshot = snapshot;
        add(Manifest.fileOf(snapshot.id()), snapshot::read);
        try {
            files = source.openFor(snapshot);
            if (files != null) {
                addAll(files);
            }
        } catch (IOException e) {
            close();
            throw e;
        }
    }

    private void addAll(StateFiles.Outgoing open) throws IOException {
        for (var file : open.files()) {
            fileBytes += file.bytes();
            add(file, (position, target) -> readOrWithdraw(open, file, position, target));
        }
        var list = Manifest.encode(open.files());
        manifest = Manifest.fileOf(list);
        fileBytes += list.remaining();
        add(
                manifest,
                (position, target) -> target.put(list.slice((int) position, target.remaining())));
    }

    private void add(File file, Content content) {
        contents.put(
                file.name(),
                (position, target) -> {
                    if (position > file.bytes() - target.remaining()) {
                        throw new IOException("the block is outside " + file);
                    }
                    content.read(position, target);
                });
    }

    /// Each attempt may verify the whole file.
    private void readOrWithdraw(
            StateFiles.Outgoing open, File file, long position, ByteBuffer target)
            throws IOException {
        try {
            open.read(file, position, target);
        } catch (IOException e) {
            LOG.warn("cannot send {}, so other members must: {}", file.name(), e.getMessage());
            add(
                    file,
                    (unused, ignored) -> {
                        throw e;
                    });
            throw e;
        }
    }

    SnapshotId id() {
        return snapshot.id();
    }

    SnapshotOffer offer(long term, int blockBytesMax) {
        return new SnapshotOffer(term, snapshot.id(), snapshot.metadata(), manifest, blockBytesMax);
    }

    SnapshotTransfer progress(long arrivedBytes) {
        return new SnapshotTransfer(fileBytes + snapshot.id().bytes(), arrivedBytes);
    }

    /// Null if no such file is offered.
    @Nullable Content content(String name) {
        return contents.get(name);
    }

    @Override
    public void close() {
        try (snapshot;
                var unused = files) {
            contents.clear();
        } catch (IOException e) {
            LOG.warn("could not close a snapshot: {}", e.getMessage());
        }
    }
}
