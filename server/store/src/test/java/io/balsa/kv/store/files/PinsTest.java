package io.balsa.kv.store.files;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.balsa.kv.store.model.Bytes;
import io.balsa.kv.store.model.KeyValue;
import io.balsa.kv.store.model.KeyValue.StoredValue;
import io.balsa.kv.store.model.LostChanges;
import io.balsa.kv.store.model.RevisionChanges.KeyChange;
import io.balsa.kv.store.model.ValueUnavailableException;
import io.balsa.raft.testkit.world.SimulatedDisk;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

/// A reader that never finishes cannot fill the disk. Each revision here has a file of its own.
class PinsTest {
    private static final int FILE_BYTES = 1_000;
    private static final Bytes VALUE = Bytes.of("v".repeat(FILE_BYTES));
    private static final int LAST_REVISION = 12;

    /// Room for two files, with their metadata.
    private static final int PINNED_BYTES_MIN = 2_500;

    private final SimulatedDisk disk = new SimulatedDisk(new SplittableRandom(1));
    private final RevisionFiles files = new RevisionFiles(disk, FILE_BYTES);
    private final Upkeep upkeep = new Upkeep(files, new ValueCache(files, 0), PINNED_BYTES_MIN);
    private final List<KeyValue> compacted = new ArrayList<>();

    /// One pin is taken at the start, and another before the last value is compacted.
    @BeforeEach
    void compactUnderTwoPins() throws IOException {
        KeyValue previous = null;
        for (var revision = 2; revision <= LAST_REVISION; revision++) {
            if (previous == null || revision == LAST_REVISION) {
                var _ = files.pin();
            }
            var next = new KeyValue(Bytes.of("key"), VALUE, 2, revision, revision - 1);
            files.append(List.of(new KeyChange(next, previous)));
            files.sync();
            upkeep.onCheckpoint(
                    new Checkpoint(revision, revision),
                    LostChanges.NONE,
                    each -> each.accept(next));
            clean();
            if (previous != null) {
                compacted.add(previous.withValue(new StoredValue(files, VALUE.size(), 0)));
            }
            previous = next;
        }
    }

    private void clean() throws IOException {
        while (upkeep.clean(FILE_BYTES)) {
            // Each call is one step.
        }
    }

    private void leaveFree(long bytes) throws IOException {
        disk.limitCapacity(disk.usedBytes() + bytes);
        clean();
    }

    @Test
    void holdAsMuchSpaceAsRemainsFree() throws IOException {
        leaveFree(upkeep.statistics().pinnedBytes());

        assertThat(compacted).map(KeyValue::value).containsOnly(VALUE);
    }

    @Test
    void areBrokenBeyondThatOldestFirst() throws IOException {
        var half = upkeep.statistics().pinnedBytes() / 2;

        leaveFree(half);

        assertThat(upkeep.statistics().pinnedBytes()).isLessThanOrEqualTo(half);
        assertThatThrownBy(() -> compacted.getFirst().value())
                .isInstanceOf(ValueUnavailableException.class);
        assertThat(compacted.getLast().value()).isEqualTo(VALUE);
    }

    @Test
    void keepAMinimumOnAFullDisk() throws IOException {
        leaveFree(0);

        assertThat(upkeep.statistics().pinnedBytes()).isBetween(1L, (long) PINNED_BYTES_MIN);
        assertThat(compacted.getLast().value()).isEqualTo(VALUE);
    }
}
