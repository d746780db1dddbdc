package io.balsa.raft.testkit.contract;

import static io.balsa.raft.testkit.contract.ExampleEntries.randomBytes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.balsa.raft.data.CorruptSnapshotException;
import io.balsa.raft.log.snapshot.SnapshotId;
import io.balsa.raft.model.EntryId;

import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.nio.ByteBuffer;

/// The part of [SnapshotStoreContract] about snapshots that are received from other members.
public abstract class SnapshotReceptionContract extends SnapshotStoreFixture {
    @Test
    void receivesWhatAnotherMemberWrote() throws IOException {
        var content = randomBytes(400_000);
        try (var incoming = receive(metadata(3, 10), content)) {
            assertThat(incoming.received()).isZero();
            feed(incoming, content, content.length);
            assertThat(store().latest()).isNull();
            incoming.finish();
        }
        assertLatest(metadata(3, 10), content);
        reopen();
        assertLatest(metadata(3, 10), content);
    }

    @Test
    void resumesATransferThatWasClosed() throws IOException {
        var content = randomBytes(1_000_000);
        for (var end = 0; end <= content.length; end += 125_000) {
            try (var incoming = receive(metadata(3, 10), content)) {
                assertThat(incoming.received()).isBetween((long) end - 250_000, (long) end);
                feed(incoming, content, end);
            }
        }
        try (var incoming = receive(metadata(3, 10), content)) {
            feed(incoming, content, content.length);
            incoming.finish();
        }
        assertLatest(metadata(3, 10), content);
    }

    @Test
    void resumesATransferAfterARestart() throws IOException {
        var content = randomBytes(1_000_000);
        try (var incoming = receive(metadata(3, 10), content)) {
            feed(incoming, content, 700_000);
        }
        reopen();
        assertThat(store().latest()).isNull();
        try (var incoming = receive(metadata(3, 10), content)) {
            assertThat(incoming.received()).isBetween(600_000L, 700_000L);
            feed(incoming, content, content.length);
            incoming.finish();
        }
        assertLatest(metadata(3, 10), content);
    }

    @Test
    void restartsWithOtherContent() throws IOException {
        var first = randomBytes(200_000);
        var second = randomBytes(200_001);
        try (var incoming = receive(metadata(3, 10), first)) {
            feed(incoming, first, 150_000);
        }
        try (var incoming = receive(metadata(3, 10), second)) {
            assertThat(incoming.received()).isZero();
            feed(incoming, second, second.length);
            incoming.finish();
        }
        assertLatest(metadata(3, 10), second);
    }

    @Test
    void discardsContentWithTheWrongChecksum() throws IOException {
        var content = randomBytes(200_000);
        var changed = content.clone();
        changed[100_000] ^= 1;
        write(metadata(1, 5), randomBytes(5));
        try (var incoming = receive(metadata(3, 10), content)) {
            feed(incoming, changed, changed.length);
            assertThatThrownBy(incoming::finish).isInstanceOf(CorruptSnapshotException.class);
        }
        assertLatest(metadata(1, 5), randomBytes(5));
        try (var incoming = receive(metadata(3, 10), content)) {
            assertThat(incoming.received()).isZero();
        }
    }

    @Test
    void rejectsContentOfTheWrongSize() throws IOException {
        var content = randomBytes(1_000);
        try (var incoming = receive(metadata(3, 10), content)) {
            feed(incoming, content, 999);
            assertThatThrownBy(incoming::finish).isInstanceOf(IllegalStateException.class);
            assertThatThrownBy(() -> incoming.write(ByteBuffer.allocate(2)))
                    .isInstanceOf(IllegalArgumentException.class);
            feed(incoming, content, 1_000);
            incoming.finish();
        }
        assertLatest(metadata(3, 10), content);
    }

    @Test
    void rejectsAnIdThatDoesNotMatchItsMetadata() {
        var id = new SnapshotId(new EntryId(1, 9), 1, 1);
        assertThatThrownBy(() -> store().receive(id, metadata(1, 10)))
                .isInstanceOf(IllegalArgumentException.class);
    }
}
