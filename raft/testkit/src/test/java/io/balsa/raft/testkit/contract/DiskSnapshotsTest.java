package io.balsa.raft.testkit.contract;

import static io.balsa.raft.testkit.contract.ExampleEntries.randomBytes;
import static io.balsa.raft.testkit.contract.SnapshotStoreFixture.checksum;
import static io.balsa.raft.testkit.contract.SnapshotWorkload.CONTENT_BYTES;
import static io.balsa.raft.testkit.contract.SnapshotWorkload.id;
import static io.balsa.raft.testkit.contract.SnapshotWorkload.latest;
import static io.balsa.raft.testkit.contract.SnapshotWorkload.metadata;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import static java.util.Objects.requireNonNull;

import io.balsa.raft.data.CorruptSnapshotException;
import io.balsa.raft.log.snapshot.SnapshotId;
import io.balsa.raft.log.snapshot.file.DiskSnapshots;
import io.balsa.raft.spi.DiskFullException;
import io.balsa.raft.testkit.world.PowerFailure;
import io.balsa.raft.testkit.world.SimulatedDisk;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.SplittableRandom;

/// Checks the files of snapshots, in addition to what [SnapshotStoreCrashContract] checks for every
/// store.
class DiskSnapshotsTest {
    private final SimulatedDisk disk = new SimulatedDisk(new SplittableRandom(1));

    private final SnapshotWorkload life = new SnapshotWorkload();

    @Test
    void losesOnlyTheLastOfALongTransferWhenThePowerFails() throws IOException {
        var content = randomBytes(50 << 20);
        var metadata = metadata(1);
        var id = new SnapshotId(metadata.last(), content.length, checksum(content));
        try (var store = DiskSnapshots.open(disk)) {
            var incoming = store.receive(id, metadata);
            incoming.write(ByteBuffer.wrap(content, 0, 40 << 20));
            disk.cutPower();
            assertThatThrownBy(incoming::close).isInstanceOf(PowerFailure.class);
        }
        disk.powerOn();
        try (var store = DiskSnapshots.open(disk);
                var incoming = store.receive(id, metadata)) {
            assertThat(incoming.received()).isBetween(20L << 20, 40L << 20);
            var from = (int) incoming.received();
            incoming.write(ByteBuffer.wrap(content, from, content.length - from));
            incoming.finish();
        }
    }

    @Test
    void leavesNothingBehindOnAFullDisk() throws IOException {
        var full = 0;
        try (var store = DiskSnapshots.open(disk)) {
            life.write(store, 1);
            var used = disk.usedBytes();
            for (var capacity = 0; capacity <= CONTENT_BYTES + 4_200; capacity += 700) {
                disk.limitCapacity(used + capacity);
                assertIsFull(() -> life.write(store, 2));
                assertIsFull(() -> life.receive(store, 2, CONTENT_BYTES));
                assertThat(disk.usedBytes()).isEqualTo(used);
                assertThat(latest(store)).isEqualTo(1);
                full++;
            }
            disk.limitCapacity(Long.MAX_VALUE);
            life.write(store, 2);
            assertThat(latest(store)).isEqualTo(2);
        }
        assertThat(full).isGreaterThan(100);
    }

    private interface Writing {
        void run() throws IOException;
    }

    private static void assertIsFull(Writing writing) {
        assertThatThrownBy(writing::run).isInstanceOf(DiskFullException.class);
    }

    @Test
    void reportsEveryFlippedBit() throws IOException {
        var content = randomBytes(300);
        try (var store = DiskSnapshots.open(disk);
                var draft = store.begin(metadata(1))) {
            draft.stream().write(content, 0, 200);
            draft.finish();
            try (var delta = store.extend(metadata(2))) {
                delta.stream().write(content, 200, 100);
                delta.finish();
            }
        }
        assertThat(disk.list()).hasSize(2);
        for (var name : disk.list()) {
            for (var bit = 0L; bit < Byte.SIZE * size(name); bit++) {
                disk.flipBit(name, bit);
                assertThat(readOrNull()).isNull();
                disk.flipBit(name, bit);
            }
        }
        assertThat(readOrNull()).isEqualTo(content);
    }

    private long size(String name) throws IOException {
        try (var file = disk.open(name)) {
            return file.size();
        }
    }

    @Test
    void reportsFlippedBitsInManyBlocks() throws IOException {
        try (var store = DiskSnapshots.open(disk)) {
            life.write(store, 1);
        }
        var bits = Byte.SIZE * disk.usedBytes();
        var random = new SplittableRandom(3);
        for (var i = 0; i < 300; i++) {
            var bit = random.nextLong(bits);
            disk.flipBit(disk.list().getFirst(), bit);
            assertThat(readOrNull()).isNull();
            disk.flipBit(disk.list().getFirst(), bit);
        }
    }

    /// The content of the latest snapshot, or null when the store reports corruption.
    private byte @Nullable [] readOrNull() throws IOException {
        try (var store = DiskSnapshots.open(disk);
                var file = requireNonNull(store.open())) {
            return file.stream().readAllBytes();
        } catch (CorruptSnapshotException reported) {
            assertThat(reported)
                    .hasMessageMatching(".*[.](snapshot|delta)[: ].*")
                    .hasMessageContaining("Keep a copy");
            return null;
        }
    }

    @Test
    void receivesAgainWhatWasCorruptedMeanwhile() throws IOException {
        try (var store = DiskSnapshots.open(disk)) {
            life.receive(store, 3, CONTENT_BYTES - 1);
        }
        disk.flipBit("snapshot.partial", 8 * 100_000);
        try (var store = DiskSnapshots.open(disk)) {
            try (var incoming = store.receive(id(3), metadata(3))) {
                assertThat(incoming.received()).isEqualTo(65_532);
            }
            life.receive(store, 3, CONTENT_BYTES);
            assertThat(latest(store)).isEqualTo(3);
        }
    }

    @Test
    void deletesATransferThatANewerSnapshotMadeUseless() throws IOException {
        try (var store = DiskSnapshots.open(disk)) {
            life.receive(store, 1, CONTENT_BYTES / 2);
            life.write(store, 2);
        }
        DiskSnapshots.open(disk).close();
        assertThat(disk.list()).hasSize(1);
    }

    @Test
    void rejectsDeltasWithoutWhatTheyContinue() throws IOException {
        try (var store = DiskSnapshots.open(disk)) {
            life.writeWithDelta(store);
        }
        var base = disk.list().getFirst();
        disk.rename(base, "elsewhere");
        assertThatThrownBy(() -> DiskSnapshots.open(disk))
                .isInstanceOf(CorruptSnapshotException.class)
                .hasMessageContaining("is missing");
        disk.rename("elsewhere", base);
        DiskSnapshots.open(disk).close();
    }

    private void extend(DiskSnapshots store, long index, int bytes) throws IOException {
        try (var delta = store.extend(metadata(index))) {
            delta.stream().write(new byte[bytes]);
            delta.finish();
        }
    }

    private static @Nullable SnapshotId lacking(DiskSnapshots store, long index)
            throws IOException {
        try (var file = store.openAfter(index)) {
            if (file == null) {
                return null;
            }
            assertThat(file.stream().readAllBytes()).hasSize((int) file.id().bytes());
            return file.id();
        }
    }

    /// Also after a merge, and after a restart.
    @Test
    void opensTheDeltasThatAMemberLacks() throws IOException {
        try (var store = DiskSnapshots.open(disk)) {
            assertThat(lacking(store, 5)).isNull();
            life.write(store, 1);
            assertThat(lacking(store, 1)).isNull();
            extend(store, 20, 100);
            extend(store, 30, 200);
            assertThat(requireNonNull(lacking(store, 20)).bytes()).isEqualTo(200);
            assertThat(requireNonNull(lacking(store, 25)).bytes()).isEqualTo(200);
            assertThat(requireNonNull(lacking(store, 19)).bytes()).isEqualTo(300);
            assertThat(lacking(store, 0)).isNull();
            try (var merge = store.begin(metadata(30))) {
                merge.stream().write(new byte[10_000]);
                merge.finish();
            }
            assertThat(requireNonNull(lacking(store, 20)).bytes()).isEqualTo(200);
        }
        try (var store = DiskSnapshots.open(disk)) {
            extend(store, 40, 50);
            assertThat(requireNonNull(lacking(store, 10)).bytes()).isEqualTo(350);
        }
    }

    @Test
    void keepsMergedDeltasWhileTheyAreSmall() throws IOException {
        try (var store = DiskSnapshots.open(disk)) {
            life.write(store, 1);
            extend(store, 20, 2_000);
            extend(store, 30, 600);
            try (var merge = store.begin(metadata(30))) {
                merge.stream().write(new byte[10_000]);
                merge.finish();
            }
            assertThat(lacking(store, 1)).isNull();
            assertThat(requireNonNull(lacking(store, 20)).bytes()).isEqualTo(600);
        }
        assertThat(disk.list()).hasSize(2);
    }

    @Test
    void rejectsAFileUnderAnotherName() throws IOException {
        try (var store = DiskSnapshots.open(disk)) {
            life.write(store, 1);
        }
        disk.rename(disk.list().getFirst(), "0000000000000000009-0000000000000000001.snapshot");
        assertThatThrownBy(() -> DiskSnapshots.open(disk))
                .isInstanceOf(CorruptSnapshotException.class);
    }
}
