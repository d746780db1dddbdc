package io.balsa.raft.testkit.checker;

import io.balsa.raft.core.SnapshotMetadata;
import io.balsa.raft.data.SnapshotChain;
import io.balsa.raft.log.CheckedLogStore.ConcurrentUseCheck;
import io.balsa.raft.log.ContractViolation;
import io.balsa.raft.log.snapshot.OpenSnapshot;
import io.balsa.raft.log.snapshot.SnapshotId;
import io.balsa.raft.log.snapshot.SnapshotRules;
import io.balsa.raft.log.snapshot.SnapshotStore;
import io.balsa.raft.log.snapshot.SnapshotStore.IncomingSnapshot;
import io.balsa.raft.log.snapshot.SnapshotStore.SnapshotDraft;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.util.function.Supplier;
import java.util.zip.CRC32C;

/// Checks that a [SnapshotStore] and its user honor the contract. A violation is a
/// [ContractViolation] that names the rule.
///
/// It cannot check durability; `SnapshotStoreContract` does.
public final class CheckedSnapshotStore implements SnapshotStore {
    private static final String CONTRACT = "SnapshotStore";

    private final SnapshotStore store;
    private volatile boolean isClosed;
    private volatile @Nullable SnapshotMetadata latest;

    /// Checks `store` from now on.
    public CheckedSnapshotStore(SnapshotStore store) {
        this.store = store;
        latest();
    }

    private static void check(boolean condition, String rule, Supplier<String> seen) {
        if (!condition) {
            throw new ContractViolation(CONTRACT, rule, seen.get());
        }
    }

    private void checkOpen() {
        check(!isClosed, "a closed store is not used", () -> "it is already closed");
    }

    private static void checkMetadata(SnapshotMetadata metadata) {
        check(
                metadata.last().index() > 0
                        && metadata.membership().index() <= metadata.last().index(),
                "a snapshot covers at least one entry, including that of its membership",
                () ->
                        "%s with the membership of %s"
                                .formatted(metadata.last(), metadata.membership().id()));
    }

    /// The latest snapshot never regresses. Two threads may observe changes in different orders, so
    /// the result is compared with what was known before the call.
    @Override
    public @Nullable SnapshotMetadata latest() {
        var before = latest;
        var found = store.latest();
        checkNotBack(before, found);
        if (found != null) {
            latest = found;
        }
        return found;
    }

    private static void checkNotBack(
            @Nullable SnapshotMetadata before, @Nullable SnapshotMetadata now) {
        check(
                before == null || (now != null && !SnapshotRules.isNewer(before, now)),
                "the latest snapshot never regresses",
                () -> "%s after %s".formatted(now, before));
    }

    @Override
    public @Nullable OpenSnapshot open() throws IOException {
        checkOpen();
        var before = latest;
        var file = store.open();
        checkNotBack(before, file == null ? null : file.metadata());
        return file == null ? null : new CheckedFile(file);
    }

    @Override
    public @Nullable OpenSnapshot openAfter(long index) throws IOException {
        checkOpen();
        var file = store.openAfter(index);
        check(
                file == null || (file.id().isDelta() && file.id().after() <= index),
                "the deltas opened after an index follow that index",
                () -> "%s after %d".formatted(file, index));
        return file == null ? null : new CheckedFile(file);
    }

    @Override
    public SnapshotDraft begin(SnapshotMetadata metadata) throws IOException {
        checkOpen();
        checkMetadata(metadata);
        return new CheckedDraft(metadata, 0, store.begin(metadata));
    }

    @Override
    public SnapshotDraft extend(SnapshotMetadata metadata) throws IOException {
        checkOpen();
        checkMetadata(metadata);
        var before = SnapshotRules.after(latest(), metadata);
        return new CheckedDraft(metadata, before, store.extend(metadata));
    }

    @Override
    public SnapshotChain chain() {
        return store.chain();
    }

    @Override
    public IncomingSnapshot receive(SnapshotId id, SnapshotMetadata metadata) throws IOException {
        checkOpen();
        checkMetadata(metadata);
        return new CheckedIncoming(metadata, id, store.receive(id, metadata));
    }

    /// A finished snapshot must be the latest, or older than the latest.
    private void checkFinished(SnapshotMetadata metadata) {
        var found = latest();
        check(
                found != null && !SnapshotRules.isNewer(metadata, found),
                "a finished snapshot is the latest, or older than the latest",
                () -> "%s was finished, and the latest is %s".formatted(metadata, found));
    }

    @Override
    public void close() throws IOException {
        isClosed = true;
        store.close();
    }

    /// Checks the use of one snapshot that is being read.
    private static final class CheckedFile implements OpenSnapshot {
        private final ConcurrentUseCheck reader =
                new ConcurrentUseCheck(CONTRACT, "one thread at a time reads from an open file");
        private final OpenSnapshot file;
        private boolean isClosed;

        CheckedFile(OpenSnapshot file) {
            this.file = file;
            check(
                    file.id().last().equals(file.metadata().last()),
                    "a file's id matches its metadata",
                    () -> "%s and %s".formatted(file.id(), file.metadata()));
        }

        @Override
        public SnapshotMetadata metadata() {
            return file.metadata();
        }

        @Override
        public SnapshotId id() {
            return file.id();
        }

        @Override
        public void read(long position, ByteBuffer target) throws IOException {
            reader.enter();
            try {
                check(!isClosed, "a closed file is not read", () -> "at " + position);
                var wanted = Math.clamp(file.id().bytes() - position, 0, target.remaining());
                var start = target.position();
                file.read(position, target);
                check(
                        target.position() - start == wanted,
                        "a read fills its target, or ends with the content",
                        () ->
                                "got %,d bytes at %,d of %s, requested %,d"
                                        .formatted(
                                                target.position() - start,
                                                position,
                                                file.id(),
                                                wanted));
            } finally {
                reader.leave();
            }
        }

        @Override
        public void close() throws IOException {
            isClosed = true;
            file.close();
        }
    }

    /// Checks the use of one snapshot that is being written.
    private final class CheckedDraft implements SnapshotDraft {
        private final ConcurrentUseCheck writer =
                new ConcurrentUseCheck(CONTRACT, "one thread at a time writes a draft");
        private final SnapshotMetadata metadata;
        private final long after;
        private final SnapshotDraft draft;
        private final CRC32C checksum = new CRC32C();
        private final CheckedStream stream;
        private long bytes;
        private boolean isEnded;

        /// @param after see [SnapshotId]
        CheckedDraft(SnapshotMetadata metadata, long after, SnapshotDraft draft) {
            this.metadata = metadata;
            this.after = after;
            this.draft = draft;
            this.stream = new CheckedStream(draft.stream());
        }

        @Override
        public OutputStream stream() {
            return stream;
        }

        private void checkUsable() {
            check(
                    !isEnded,
                    "a failed, finished or closed draft is not used",
                    () -> "the draft of " + metadata.last());
        }

        @Override
        public SnapshotId finish() throws IOException {
            writer.enter();
            try {
                checkUsable();
                isEnded = true;
                var id = draft.finish();
                var expected =
                        new SnapshotId(after, metadata.last(), bytes, (int) checksum.getValue());
                check(
                        id.equals(expected),
                        "the finished snapshot matches what was written",
                        () -> "got %s, wrote %s".formatted(id, expected));
                checkFinished(metadata);
                return id;
            } finally {
                writer.leave();
            }
        }

        @Override
        public void close() throws IOException {
            isEnded = true;
            draft.close();
        }

        private final class CheckedStream extends OutputStream {
            private final OutputStream out;

            CheckedStream(OutputStream out) {
                this.out = out;
            }

            @Override
            public void write(int value) throws IOException {
                write(new byte[] {(byte) value}, 0, 1);
            }

            @Override
            public void write(byte[] source, int offset, int length) throws IOException {
                writer.enter();
                try {
                    checkUsable();
                    isEnded = true; // Unless this succeeds.
                    out.write(source, offset, length);
                    isEnded = false;
                    checksum.update(source, offset, length);
                    bytes += length;
                } finally {
                    writer.leave();
                }
            }

            @Override
            public void flush() throws IOException {
                out.flush();
            }

            @Override
            public void close() throws IOException {
                out.close();
            }
        }
    }

    /// Checks the use of one snapshot that is being received.
    private final class CheckedIncoming implements IncomingSnapshot {
        private final ConcurrentUseCheck writer =
                new ConcurrentUseCheck(CONTRACT, "one thread at a time receives");
        private final SnapshotMetadata metadata;
        private final IncomingSnapshot incoming;
        private boolean isEnded;

        CheckedIncoming(SnapshotMetadata metadata, SnapshotId id, IncomingSnapshot incoming) {
            this.metadata = metadata;
            this.incoming = incoming;
            check(
                    incoming.id().equals(id),
                    "the incoming snapshot is the requested one",
                    () -> "%s instead of %s".formatted(incoming.id(), id));
            checkReceived();
        }

        private void checkReceived() {
            var received = incoming.received();
            check(
                    received >= 0 && received <= incoming.id().bytes(),
                    "the received bytes do not exceed the snapshot's size",
                    () -> "%,d bytes of %s".formatted(received, incoming.id()));
        }

        private void checkUsable() {
            check(
                    !isEnded,
                    "a failed, finished or closed incoming snapshot is not used",
                    () -> "the incoming snapshot " + incoming.id());
        }

        @Override
        public SnapshotId id() {
            return incoming.id();
        }

        @Override
        public long received() {
            return incoming.received();
        }

        @Override
        public void write(ByteBuffer bytes) throws IOException {
            writer.enter();
            try {
                checkUsable();
                var expected = incoming.received() + bytes.remaining();
                try {
                    incoming.write(bytes);
                } catch (IOException failed) {
                    isEnded = true;
                    throw failed;
                }
                check(
                        incoming.received() == expected && !bytes.hasRemaining(),
                        "a write consumes all its bytes",
                        () ->
                                "received %,d bytes, expected %,d"
                                        .formatted(incoming.received(), expected));
                checkReceived();
            } finally {
                writer.leave();
            }
        }

        @Override
        public void finish() throws IOException {
            writer.enter();
            try {
                checkUsable();
                try {
                    incoming.finish();
                } catch (IOException failed) {
                    isEnded = true;
                    throw failed;
                }
                isEnded = true;
                checkFinished(metadata);
            } finally {
                writer.leave();
            }
        }

        @Override
        public void close() throws IOException {
            isEnded = true;
            incoming.close();
        }
    }
}
