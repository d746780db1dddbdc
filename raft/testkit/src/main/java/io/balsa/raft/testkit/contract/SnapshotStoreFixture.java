package io.balsa.raft.testkit.contract;

import static io.balsa.raft.testkit.contract.ExampleEntries.voters;

import static org.assertj.core.api.Assertions.assertThat;

import static java.util.Objects.requireNonNull;

import io.balsa.raft.core.SnapshotMetadata;
import io.balsa.raft.log.snapshot.SnapshotId;
import io.balsa.raft.log.snapshot.SnapshotStore;
import io.balsa.raft.log.snapshot.SnapshotStore.IncomingSnapshot;
import io.balsa.raft.model.EntryId;
import io.balsa.raft.model.MembershipEntry;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.zip.CRC32C;

/// Opens a [SnapshotStore] for each test.
public abstract class SnapshotStoreFixture extends StoreFixture<SnapshotStore> {
    @Override
    final void close(SnapshotStore store) throws IOException {
        store.close();
    }

    final SnapshotId write(SnapshotMetadata metadata, byte[] content) throws IOException {
        try (var draft = store().begin(metadata)) {
            draft.stream().write(content);
            return draft.finish();
        }
    }

    /// Writes `content` after that of the latest snapshot.
    final SnapshotId extend(SnapshotMetadata metadata, byte[] content) throws IOException {
        try (var draft = store().extend(metadata)) {
            draft.stream().write(content);
            return draft.finish();
        }
    }

    final IncomingSnapshot receive(SnapshotMetadata metadata, byte[] content) throws IOException {
        var id = new SnapshotId(metadata.last(), content.length, checksum(content));
        return store().receive(id, metadata);
    }

    static void feed(IncomingSnapshot incoming, byte[] content, int end) throws IOException {
        while (incoming.received() < end) {
            var from = (int) incoming.received();
            var count = Math.min(end - from, 30_011);
            incoming.write(ByteBuffer.wrap(content, from, count));
        }
    }

    final void assertLatest(SnapshotMetadata metadata, byte[] content) throws IOException {
        assertThat(store().latest()).isEqualTo(metadata);
        try (var file = requireNonNull(store().open())) {
            assertThat(file.metadata()).isEqualTo(metadata);
            assertThat(file.id())
                    .isEqualTo(new SnapshotId(metadata.last(), content.length, checksum(content)));
            assertThat(file.stream().readAllBytes()).isEqualTo(content);
        }
    }

    static byte[] joined(byte[]... parts) {
        var whole = new ByteArrayOutputStream();
        for (var part : parts) {
            whole.writeBytes(part);
        }
        return whole.toByteArray();
    }

    static SnapshotMetadata metadata(long term, long index) {
        var place = new EntryId(1, 1 + index / 2);
        return new SnapshotMetadata(
                new EntryId(term, index), new MembershipEntry(place, voters((int) index % 5 + 1)));
    }

    static int checksum(byte[] content) {
        var crc = new CRC32C();
        crc.update(content);
        return (int) crc.getValue();
    }
}
