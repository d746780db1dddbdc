package io.balsa.raft.testkit.contract;

import io.balsa.raft.core.SnapshotMetadata;
import io.balsa.raft.data.SnapshotChain;
import io.balsa.raft.log.snapshot.OpenSnapshot;
import io.balsa.raft.log.snapshot.SnapshotId;
import io.balsa.raft.log.snapshot.SnapshotStore;
import io.balsa.raft.log.snapshot.SnapshotStore.IncomingSnapshot;
import io.balsa.raft.log.snapshot.SnapshotStore.SnapshotDraft;
import io.balsa.raft.log.snapshot.file.DiskSnapshots;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.util.function.LongUnaryOperator;
import java.util.function.UnaryOperator;

/// A snapshot store that accepts everything, and returns what the test says.
final class MisbehavingSnapshotStore implements SnapshotStore {
    private final DiskSnapshots snapshots = DiskSnapshots.inMemory();
    boolean forgetsTheLatest;
    boolean movesHalfOfTheBytes;
    UnaryOperator<SnapshotId> id = UnaryOperator.identity();
    LongUnaryOperator received = LongUnaryOperator.identity();
    Runnable meanwhile = () -> {};

    @Override
    public @Nullable SnapshotMetadata latest() {
        return forgetsTheLatest ? null : snapshots.latest();
    }

    @Override
    public @Nullable OpenSnapshot open() throws IOException {
        var file = snapshots.open();
        return forgetsTheLatest || file == null ? null : new File(file);
    }

    @Override
    public SnapshotDraft begin(SnapshotMetadata metadata) throws IOException {
        return new Draft(snapshots.begin(metadata));
    }

    @Override
    public SnapshotDraft extend(SnapshotMetadata metadata) throws IOException {
        return new Draft(snapshots.extend(metadata));
    }

    @Override
    public SnapshotChain chain() {
        return snapshots.chain();
    }

    @Override
    public IncomingSnapshot receive(SnapshotId id, SnapshotMetadata metadata) throws IOException {
        return new Partial(snapshots.receive(id, metadata));
    }

    @Override
    public void close() throws IOException {
        snapshots.close();
    }

    /// The part of `buffer` that is read or written in one call.
    private ByteBuffer moved(ByteBuffer buffer) {
        return movesHalfOfTheBytes
                ? buffer.limit(buffer.position() + buffer.remaining() / 2)
                : buffer;
    }

    private final class Draft implements SnapshotDraft {
        private final SnapshotDraft draft;

        Draft(SnapshotDraft draft) {
            this.draft = draft;
        }

        @Override
        public OutputStream stream() {
            return new OutputStream() {
                @Override
                public void write(int value) throws IOException {
                    meanwhile.run();
                    draft.stream().write(value);
                }
            };
        }

        @Override
        public SnapshotId finish() throws IOException {
            return id.apply(draft.finish());
        }

        @Override
        public void close() throws IOException {
            draft.close();
        }
    }

    private final class Partial implements IncomingSnapshot {
        private final IncomingSnapshot incoming;

        Partial(IncomingSnapshot incoming) {
            this.incoming = incoming;
        }

        @Override
        public SnapshotId id() {
            return id.apply(incoming.id());
        }

        @Override
        public long received() {
            return received.applyAsLong(incoming.received());
        }

        @Override
        public void write(ByteBuffer bytes) throws IOException {
            meanwhile.run();
            incoming.write(moved(bytes));
        }

        @Override
        public void finish() throws IOException {
            incoming.finish();
        }

        @Override
        public void close() throws IOException {
            incoming.close();
        }
    }

    private final class File implements OpenSnapshot {
        private final OpenSnapshot file;

        File(OpenSnapshot file) {
            this.file = file;
        }

        @Override
        public SnapshotMetadata metadata() {
            return file.metadata();
        }

        @Override
        public SnapshotId id() {
            return id.apply(file.id());
        }

        @Override
        public void read(long position, ByteBuffer target) throws IOException {
            meanwhile.run();
            file.read(position, moved(target));
        }

        @Override
        public void close() throws IOException {
            file.close();
        }
    }
}
