package io.balsa.raft.testkit.contract;

import static io.balsa.raft.testkit.contract.ExampleEntries.randomBytes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import static java.util.Objects.requireNonNull;

import io.balsa.raft.core.SnapshotMetadata;
import io.balsa.raft.data.SnapshotChain;
import io.balsa.raft.log.snapshot.SnapshotId;
import io.balsa.raft.log.snapshot.SnapshotRules.SnapshotGapException;
import io.balsa.raft.log.snapshot.SnapshotStore.IncomingSnapshot;

import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.SplittableRandom;

/// The contract of a [io.balsa.raft.log.snapshot.SnapshotStore] about deltas. Included in
/// [SnapshotStoreContract].
abstract class SnapshotDeltaContract extends SnapshotReceptionContract {
    @Test
    void addsDeltasOfAnySizeToASnapshot() throws IOException {
        var content = randomBytes(100_000);
        write(metadata(1, 10), content);
        var index = 10;
        for (var bytes : new int[] {1, 0, 65_532, 300_000}) {
            var delta = randomBytes(bytes);
            content = joined(content, delta);
            var after = index;
            var metadata = metadata(1, ++index);

            var id = extend(metadata, delta);

            assertThat(id)
                    .isEqualTo(new SnapshotId(after, metadata.last(), bytes, checksum(delta)));
            assertLatest(metadata, content);
        }
        assertThat(store().chain()).isEqualTo(new SnapshotChain(100_000, 4, 365_533));
        reopen();
        assertLatest(metadata(1, index), content);
    }

    @Test
    void readsAcrossDeltas() throws IOException {
        var parts =
                new byte[][] {
                    randomBytes(1_000), randomBytes(70_000), randomBytes(3), randomBytes(20_000)
                };
        write(metadata(1, 10), parts[0]);
        for (var i = 1; i < parts.length; i++) {
            extend(metadata(1, 10 + i), parts[i]);
        }
        var whole = joined(parts);
        var random = new SplittableRandom(1);
        try (var file = requireNonNull(store().open())) {
            for (var i = 0; i < 300; i++) {
                var start = random.nextInt(whole.length + 10);
                var target = ByteBuffer.allocate(random.nextInt(i % 3 == 0 ? 90_000 : 100));
                file.read(start, target);
                var end = Math.min(whole.length, start + target.capacity());
                var expected = start >= end ? new byte[0] : Arrays.copyOfRange(whole, start, end);
                assertThat(target.flip()).isEqualTo(ByteBuffer.wrap(expected));
            }
        }
    }

    @Test
    void replacesASnapshotAndItsDeltasByOneOfTheSameEntry() throws IOException {
        write(metadata(1, 10), randomBytes(1_000));
        extend(metadata(1, 20), randomBytes(2_000));
        try (var old = requireNonNull(store().open())) {
            write(metadata(1, 20), randomBytes(500));

            assertLatest(metadata(1, 20), randomBytes(500));
            assertThat(store().chain()).isEqualTo(SnapshotChain.base(500));
            assertThat(old.stream().readAllBytes())
                    .isEqualTo(joined(randomBytes(1_000), randomBytes(2_000)));
        }
        extend(metadata(1, 30), randomBytes(10));
        reopen();
        assertLatest(metadata(1, 30), joined(randomBytes(500), randomBytes(10)));
    }

    @Test
    void rejectsADeltaWithoutASnapshot() {
        assertThat(store().chain()).isEqualTo(SnapshotChain.NONE);
        assertThatThrownBy(() -> store().extend(metadata(1, 10))).isInstanceOf(IOException.class);
    }

    @Test
    void addsADeltaToWhatHasReplacedItsSnapshot() throws IOException {
        write(metadata(1, 10), randomBytes(1_000));
        var received = randomBytes(2_000);
        try (var delta = store().extend(metadata(1, 30));
                var incoming = receive(metadata(1, 20), received)) {
            delta.stream().write(randomBytes(10));
            feed(incoming, received, received.length);
            incoming.finish();
            delta.finish();
        }
        assertLatest(metadata(1, 30), joined(received, randomBytes(10)));
        reopen();
        assertLatest(metadata(1, 30), joined(received, randomBytes(10)));
    }

    private IncomingSnapshot receiveDelta(long after, SnapshotMetadata metadata, byte[] content)
            throws IOException {
        var id = new SnapshotId(after, metadata.last(), content.length, checksum(content));
        return store().receive(id, metadata);
    }

    @Test
    void receivesDeltas() throws IOException {
        write(metadata(1, 10), randomBytes(1_000));
        extend(metadata(1, 20), randomBytes(100));
        var delta = randomBytes(200_000);
        try (var incoming = receiveDelta(15, metadata(1, 30), delta)) {
            feed(incoming, delta, 100_000);
        }
        reopen();
        try (var incoming = receiveDelta(15, metadata(1, 30), delta)) {
            feed(incoming, delta, delta.length);
            incoming.finish();
        }
        reopen();
        assertLatest(metadata(1, 30), joined(randomBytes(1_000), randomBytes(100), delta));
    }

    @Test
    void rejectsDeltasThatDoNotFollow() throws IOException {
        write(metadata(1, 10), randomBytes(1_000));
        var delta = randomBytes(100);
        try (var incoming = receiveDelta(11, metadata(1, 30), delta)) {
            feed(incoming, delta, delta.length);
            assertThatThrownBy(incoming::finish).isInstanceOf(SnapshotGapException.class);
        }
        reopen();
        assertLatest(metadata(1, 10), randomBytes(1_000));
    }

    @Test
    void staysWithALaterSnapshotThanThatOfADelta() throws IOException {
        write(metadata(1, 10), randomBytes(1_000));
        var received = randomBytes(2_000);
        try (var delta = store().extend(metadata(1, 15));
                var incoming = receive(metadata(1, 20), received)) {
            feed(incoming, received, received.length);
            incoming.finish();
            delta.finish();
        }
        assertLatest(metadata(1, 20), received);
    }
}
