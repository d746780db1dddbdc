package io.balsa.raft.log.snapshot;

import static java.util.Objects.requireNonNull;

import io.balsa.raft.core.SnapshotMetadata;
import io.balsa.raft.log.snapshot.SnapshotStore.IncomingSnapshot;
import io.balsa.raft.log.snapshot.SnapshotStore.SnapshotChain;
import io.balsa.raft.log.snapshot.SnapshotStore.SnapshotDraft;

import org.jspecify.annotations.Nullable;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.zip.CRC32C;

/// A [SnapshotStore] in memory, for tests and for groups whose data may be lost. It does not
/// survive a restart, like [io.balsa.raft.log.MemoryLog]. A snapshot can have at most 2 GiB here.
public final class MemorySnapshots implements SnapshotStore {
    private final Object lock = new Object();
    private @Nullable Content latest;
    private @Nullable Draft draft;
    private @Nullable Partial incoming;

    @SuppressWarnings("ArrayRecordComponent") // Contents are never compared.
    private record Content(
            SnapshotMetadata metadata, SnapshotId id, byte[] bytes, SnapshotChain chain) {}

    @Override
    public @Nullable SnapshotMetadata latest() {
        synchronized (lock) {
            return latest == null ? null : latest.metadata;
        }
    }

    @Override
    public SnapshotChain chain() {
        synchronized (lock) {
            return latest == null ? SnapshotChain.NONE : latest.chain;
        }
    }

    @Override
    public @Nullable SnapshotFile open() {
        synchronized (lock) {
            return latest == null ? null : new File(latest);
        }
    }

    @Override
    public SnapshotDraft begin(SnapshotMetadata metadata) {
        synchronized (lock) {
            draft = new Draft(metadata, 0);
            return draft;
        }
    }

    @Override
    public SnapshotDraft extend(SnapshotMetadata metadata) throws IOException {
        synchronized (lock) {
            var before = latest == null ? null : latest.metadata;
            draft = new Draft(metadata, SnapshotRules.after(before, metadata));
            return draft;
        }
    }

    @Override
    public IncomingSnapshot receive(SnapshotId id, SnapshotMetadata metadata) {
        SnapshotRules.check(id, metadata);
        synchronized (lock) {
            if (incoming == null || !incoming.id.equals(id)) {
                incoming = new Partial(id, metadata);
            }
            return incoming;
        }
    }

    /// Makes a full snapshot the latest one, or appends a delta to the latest one.
    private void publish(SnapshotMetadata metadata, SnapshotId id, byte[] bytes)
            throws IOException {
        var before = latest;
        if (before != null && SnapshotRules.isNewer(before.metadata, metadata)) {
            return;
        }
        if (id.isDelta()) {
            SnapshotRules.checkFollows(id, before == null ? null : before.metadata);
            var present = requireNonNull(before);
            var whole = Arrays.copyOf(present.bytes, present.bytes.length + bytes.length);
            System.arraycopy(bytes, 0, whole, present.bytes.length, bytes.length);
            var chain = present.chain.with(bytes.length);
            latest = new Content(metadata, present.id.followedBy(id), whole, chain);
        } else {
            latest = new Content(metadata, id, bytes, SnapshotChain.base(bytes.length));
        }
    }

    private void publish(Draft finished, SnapshotId id, byte[] bytes) throws IOException {
        synchronized (lock) {
            if (draft != finished) {
                throw new IOException("the draft was superseded by another one");
            }
            draft = null;
            publish(finished.metadata, id, bytes);
            if (incoming != null
                    && !SnapshotRules.isNewer(incoming.metadata, requireNonNull(latest).metadata)) {
                incoming = null;
            }
        }
    }

    private void drop(Partial dropped) {
        synchronized (lock) {
            if (incoming == dropped) {
                incoming = null;
            }
        }
    }

    @Override
    public void close() {
        // Nothing to release.
    }

    private static int checksum(byte[] bytes) {
        var crc = new CRC32C();
        crc.update(bytes);
        return (int) crc.getValue();
    }

    private record File(Content content) implements SnapshotFile {
        @Override
        public SnapshotMetadata metadata() {
            return content.metadata;
        }

        @Override
        public SnapshotId id() {
            return content.id;
        }

        @Override
        public void read(long position, ByteBuffer target) {
            var start = (int) Math.min(position, content.bytes.length);
            var count = Math.min(target.remaining(), content.bytes.length - start);
            target.put(content.bytes, start, count);
        }

        @Override
        public void close() {
            // Nothing to release.
        }
    }

    private final class Draft implements SnapshotDraft {
        private final SnapshotMetadata metadata;
        private final long after;
        private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();

        Draft(SnapshotMetadata metadata, long after) {
            this.metadata = metadata;
            this.after = after;
        }

        @Override
        public OutputStream stream() {
            return bytes;
        }

        @Override
        public SnapshotId finish() throws IOException {
            var content = bytes.toByteArray();
            var id = new SnapshotId(after, metadata.last(), content.length, checksum(content));
            publish(this, id, content);
            return id;
        }

        @Override
        public void close() {
            bytes.reset();
        }
    }

    private final class Partial implements IncomingSnapshot {
        private final SnapshotId id;
        private final SnapshotMetadata metadata;
        private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();

        Partial(SnapshotId id, SnapshotMetadata metadata) {
            this.id = id;
            this.metadata = metadata;
        }

        @Override
        public SnapshotId id() {
            return id;
        }

        @Override
        public long received() {
            return bytes.size();
        }

        @Override
        public void write(ByteBuffer more) {
            SnapshotRules.checkFits(id, received(), more.remaining());
            var copy = new byte[more.remaining()];
            more.get(copy);
            bytes.writeBytes(copy);
        }

        @Override
        public void finish() throws IOException {
            SnapshotRules.checkComplete(id, received());
            var content = bytes.toByteArray();
            if (checksum(content) != id.checksum()) {
                drop(this);
                throw SnapshotRules.checksumMismatch(id, checksum(content));
            }
            synchronized (lock) {
                publish(metadata, id, content);
                incoming = null;
            }
        }

        @Override
        public void close() {
            // The data stays.
        }
    }
}
