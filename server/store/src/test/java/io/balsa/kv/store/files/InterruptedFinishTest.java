package io.balsa.kv.store.files;

import static org.assertj.core.api.Assertions.assertThat;

import static java.util.Objects.requireNonNull;

import io.balsa.kv.store.model.Bytes;
import io.balsa.kv.store.model.KeyValue;
import io.balsa.kv.store.model.RevisionChanges.KeyChange;
import io.balsa.raft.testkit.world.SimulatedDisk;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.util.List;
import java.util.SplittableRandom;

/// A crash leaves a tail with a part or all of its block table. The checkpoint is one from another
/// member, and needs a revision more than the tail has. No start may take that revision for empty.
class InterruptedFinishTest {
    private static final String TAIL = FileName.tail(Checkpoint.FIRST_CHANGE).toString();

    @ParameterizedTest
    @ValueSource(longs = {2, 4})
    void theLaterRevisionStaysMissingWhereverTheFileEnds(long last) throws IOException {
        for (var size = finishedTail(last).open(TAIL).size(); size > 0; size--) {
            var disk = finishedTail(last);
            try (var file = disk.grow(TAIL)) {
                file.truncate(size);
            }

            assertStaysMissing(disk, last + 1);
        }
    }

    @ParameterizedTest
    @ValueSource(longs = {2, 4})
    void theLaterRevisionStaysMissingWhicheverByteIsDamaged(long last) throws IOException {
        for (var position = finishedTail(last).open(TAIL).size() - 1; position >= 0; position--) {
            var disk = finishedTail(last);
            disk.flipBit(TAIL, position * Byte.SIZE);

            assertStaysMissing(disk, last + 1);
        }
    }

    private static SimulatedDisk finishedTail(long last) throws IOException {
        var disk = new SimulatedDisk(new SplittableRandom(1));
        try (var files = new RevisionFiles(disk, 1 << 20)) {
            for (var revision = Checkpoint.FIRST_CHANGE; revision <= last; revision++) {
                var put = new KeyValue(Bytes.of("key"), Bytes.of("value"), revision, revision, 1);
                files.append(List.of(new KeyChange(put, null)));
            }
            files.endTail();
            files.sync();
        }
        disk.rename(disk.list().getFirst(), TAIL);
        return disk;
    }

    /// A repair without other members must find nothing, at this start and at the next.
    private static void assertStaysMissing(SimulatedDisk disk, long revision) throws IOException {
        for (var start = 0; start < 2; start++) {
            try (var files = new RevisionFiles(disk, 1 << 20)) {
                files.restore(new Checkpoint(revision, -1));
                files.list().forEach(RevisionFile::recheck);
                var file = files.list().getLast();

                assertThat(file.isDamaged()).as("%s is damaged", file.name()).isTrue();
                try (var rebuild = new Rebuild(files, file, List.of())) {
                    assertThat(requireNonNull(rebuild.advance(1 << 20)).unreadable())
                            .anyMatch(range -> range.end().revision() > revision);
                }
            }
        }
    }
}
