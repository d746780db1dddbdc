package io.balsa.kv.store.files;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.kv.store.model.Bytes;
import io.balsa.kv.store.model.KeyValue;
import io.balsa.kv.store.model.KeyValue.StoredValue;
import io.balsa.kv.store.model.LostChanges;
import io.balsa.kv.store.model.RevisionChanges.KeyChange;
import io.balsa.raft.spi.DiskFullException;
import io.balsa.raft.testkit.world.SimulatedDisk;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;

/// A member with a full disk can take no checkpoint, so cleaning must get by with the last one. The
/// values that survive here are in the first three files, and fit into one.
class CleaningSpaceTest {
    private static final int FILE_BYTES = 10_000;
    private static final Bytes VALUE = Bytes.of("v".repeat(1_000));
    private static final int LAST_REVISION = 100;
    private static final int STEP_BYTES = 2_000;

    private final SimulatedDisk disk = new SimulatedDisk(new SplittableRandom(1));
    private final RevisionFiles files = new RevisionFiles(disk, FILE_BYTES);
    private final Upkeep upkeep = new Upkeep(files, new ValueCache(files, 0));
    private final Map<String, KeyValue> latest = new HashMap<>();

    @BeforeEach
    void compactMostOfTheHistory() throws IOException {
        for (var revision = 2; revision <= LAST_REVISION; revision++) {
            var key = revision < 30 && revision % 4 == 2 ? "cold" + revision : "hot";
            var previous = latest.get(key);
            var next =
                    previous == null
                            ? new KeyValue(Bytes.of(key), VALUE, revision, revision, 1)
                            : new KeyValue(
                                    Bytes.of(key),
                                    VALUE,
                                    previous.createRevision(),
                                    revision,
                                    previous.version() + 1);
            files.append(List.of(new KeyChange(next, previous)));
            files.sync();
            latest.put(key, next);
        }
        upkeep.onCheckpoint(
                new Checkpoint(LAST_REVISION, LAST_REVISION),
                LostChanges.NONE,
                each -> latest.values().forEach(each));
    }

    @ParameterizedTest
    @ValueSource(ints = {200, 1_500, 3_500, 7_200})
    void needsNoRoomForAllSurvivorsAtOnce(int freeBytes) throws IOException {
        disk.limitCapacity(disk.usedBytes() + freeBytes);

        clean(500);

        assertCleaned();
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2, 5})
    void goesOnAfterAnotherWriterHasFilledTheDisk(int steps) throws IOException {
        clean(steps);
        var capacity = disk.usedBytes();
        disk.limitCapacity(capacity);
        clean(20);
        disk.limitCapacity(capacity + 200);

        clean(500);

        assertCleaned();
    }

    @Test
    void usesTheSpaceOfAFailedMergeAtOnce() throws IOException {
        clean(3);
        disk.limitCapacity(disk.usedBytes());

        while (upkeep.clean(STEP_BYTES)) {
            // It does not throw, which would make the member pause.
        }

        assertCleaned();
    }

    private void clean(int steps) throws IOException {
        for (var step = 0; step < steps; step++) {
            try {
                var _ = upkeep.clean(STEP_BYTES);
            } catch (DiskFullException _) {
                // The member goes on calling it.
            }
        }
    }

    private void assertCleaned() {
        assertThat(disk.usedBytes()).isLessThan(2 * FILE_BYTES);
        assertThat(latest.values())
                .map(each -> each.withValue(new StoredValue(files, VALUE.size(), 0)).value())
                .containsOnly(VALUE);
    }
}
