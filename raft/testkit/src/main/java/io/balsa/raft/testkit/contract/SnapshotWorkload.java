package io.balsa.raft.testkit.contract;

import static io.balsa.raft.testkit.contract.ExampleEntries.randomBytes;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.raft.core.SnapshotMetadata;
import io.balsa.raft.log.snapshot.SnapshotId;
import io.balsa.raft.log.snapshot.SnapshotStore;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;

/// Changes to a snapshot store, and the content that it must have then. A snapshot is identified by
/// the index of its last entry; the same index always has the same content. That of the second one
/// begins with that of the first.
final class SnapshotWorkload {
    static final int CONTENT_BYTES = 200_000;
    private static final byte[] CONTENT = randomBytes(CONTENT_BYTES);
    private static final int FIRST_BYTES = 150_000;

    /// The snapshot that was certainly the latest before a change, and those that may be it now.
    private long finished;

    private long inProgress;

    void write(SnapshotStore store, long index) throws IOException {
        try (var draft = store.begin(metadata(index))) {
            draft.stream().write(content(index));
            inProgress = index;
            draft.finish();
            finished = index;
        }
    }

    /// Writes the first snapshot, and the second one as a delta to it.
    void writeWithDelta(SnapshotStore store) throws IOException {
        write(store, 1);
        extend(store);
    }

    private void extend(SnapshotStore store) throws IOException {
        try (var draft = store.extend(metadata(2))) {
            draft.stream().write(content(2), FIRST_BYTES, CONTENT_BYTES - FIRST_BYTES);
            inProgress = 2;
            draft.finish();
            finished = 2;
        }
    }

    /// Receives the content up to `end`, and makes it the latest snapshot if it is complete.
    void receive(SnapshotStore store, long index, int end) throws IOException {
        var content = content(index);
        try (var incoming = store.receive(id(index), metadata(index))) {
            var from = (int) incoming.received();
            incoming.write(ByteBuffer.wrap(content, from, Math.max(end - from, 0)));
            if (end == content.length) {
                inProgress = index;
                incoming.finish();
                finished = index;
            }
        }
    }

    /// Writes a snapshot and a delta, merges both, and receives a snapshot in two parts.
    void run(SnapshotStore store) throws IOException {
        writeWithDelta(store);
        write(store, 2);
        receive(store, 3, CONTENT_BYTES / 2);
        receive(store, 3, CONTENT_BYTES);
    }

    /// Checks that the latest snapshot is a possible one, and returns its index.
    long assertIsPossible(SnapshotStore store) throws IOException {
        var latest = latest(store);
        assertThat(latest).isIn(finished, inProgress);
        return latest;
    }

    /// The index of the latest snapshot after checking its content; 0 if there is none.
    static long latest(SnapshotStore store) throws IOException {
        try (var file = store.open()) {
            if (file == null) {
                return 0;
            }
            var index = file.metadata().last().index();
            assertThat(file.metadata()).isEqualTo(metadata(index)).isEqualTo(store.latest());
            assertThat(file.stream().readAllBytes()).isEqualTo(content(index));
            return index;
        }
    }

    static SnapshotMetadata metadata(long index) {
        return SnapshotStoreFixture.metadata(1, index);
    }

    static SnapshotId id(long index) {
        var content = content(index);
        var checksum = SnapshotStoreFixture.checksum(content);
        return new SnapshotId(metadata(index).last(), content.length, checksum);
    }

    static byte[] content(long index) {
        var content = CONTENT.clone();
        content[0] = (byte) (index == 3 ? 3 : 1);
        return index == 1 ? Arrays.copyOf(content, FIRST_BYTES) : content;
    }
}
