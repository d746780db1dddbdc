package io.balsa.raft.node.loop;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.raft.log.MemoryLog;
import io.balsa.raft.model.Ballot;
import io.balsa.raft.model.EntryId;
import io.balsa.raft.model.LogSlice;
import io.balsa.raft.spi.Entry;
import io.balsa.raft.spi.LogWrite;

import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.util.List;
import java.util.stream.LongStream;

class EntryCacheTest {
    private static final Entry THIRD = Entry.blank(new EntryId(1, 3));
    private static final Entry FOURTH = Entry.blank(new EntryId(1, 4));

    private final EntryCache recent = new EntryCache(2, 1_000);

    /// A new leader sends its first entry, which is only in memory, together with older ones, which
    /// are only on disk. The simulator found this case.
    @Test
    void hasTheEndOfASliceWhoseBeginningOnlyTheDiskHas() {
        recent.append(List.of(THIRD), 0);
        recent.append(List.of(FOURTH), 0);

        assertThat(recent.of(slice(1, 4))).isNull();
        assertThat(recent.endOf(slice(1, 4))).containsExactly(THIRD, FOURTH);
        assertThat(recent.endOf(slice(1, 3))).containsExactly(THIRD);
        assertThat(recent.endOf(slice(1, 2))).isEmpty();
    }

    /// The disk still has an earlier leader's entries, because their truncation is not written yet.
    @Test
    void readsNoEntryFromTheDiskThatTheLogHasReplaced() throws IOException {
        var disk = new MemoryLog();
        var old =
                LongStream.rangeClosed(1, 4)
                        .mapToObj(index -> Entry.blank(new EntryId(1, index)))
                        .toList();
        disk.write(new LogWrite(new Ballot(1, null), 0, old));
        var cache = new EntryCache(4, 1_000);
        var replacement = Entry.blank(new EntryId(2, 3));

        cache.truncateAfter(2);
        cache.append(List.of(replacement), 0);
        assertThat(cache.read(disk, 1, 3, 1_000)).isEqualTo(old.subList(0, 2));
        assertThat(cache.read(disk, 3, 3, 1_000)).containsExactly(replacement);

        cache.setDurableIndex(2);
        cache.reset(9);
        assertThat(cache.read(disk, 3, 3, 1_000)).as("a snapshot replaces it").isEmpty();
    }

    @Test
    void countsWhatEntriesWithoutAPayloadTake() {
        for (var index = 3; index <= 100; index++) {
            recent.append(List.of(Entry.blank(new EntryId(1, index))), 0);
        }

        recent.setDurableIndex(100);
        recent.trim(0, 100);

        assertThat(recent.between(90, 100)).isNull();
        assertThat(recent.between(100, 100)).hasSize(1);
    }

    @Test
    void keepsNothingThatIsSettledAndAllThatIsNeeded() {
        recent.append(List.of(THIRD), 0);
        recent.append(List.of(FOURTH), 0);

        recent.trim(4, 4);
        assertThat(recent.has(3)).as("it is not durable").isTrue();
        recent.setDurableIndex(4);
        recent.trim(3, 3);

        assertThat(recent.between(3, 4)).isNull();
        assertThat(recent.between(4, 4)).containsExactly(FOURTH);
        recent.trim(4, 3);
        assertThat(recent.has(4)).isTrue();
        recent.trim(9, 9);
        assertThat(recent.has(4)).isFalse();
        recent.append(List.of(Entry.blank(new EntryId(1, 5))), 0);
        assertThat(recent.between(5, 5)).hasSize(1);
    }

    @Test
    void cutsAcrossRuns() {
        var fifth = Entry.blank(new EntryId(1, 5));
        var sixth = Entry.blank(new EntryId(1, 6));
        var other = Entry.blank(new EntryId(2, 6));
        recent.append(List.of(THIRD, FOURTH), 0);
        recent.append(List.of(fifth, sixth), 0);
        assertThat(recent.between(4, 5)).containsExactly(FOURTH, fifth);

        recent.truncateAfter(5);
        recent.append(List.of(other), 0);
        recent.trim(6, 3);
        assertThat(recent.between(4, 6)).containsExactly(FOURTH, fifth, other);

        recent.truncateAfter(1);
        assertThat(recent.bytes()).isZero();
        assertThat(recent.has(2)).isFalse();
        recent.append(List.of(Entry.blank(new EntryId(3, 2))), 0);
        assertThat(recent.between(2, 2)).hasSize(1);
    }

    private static LogSlice slice(long previous, long last) {
        var first = new EntryId(1, previous + 1);
        return new LogSlice(new EntryId(1, previous), List.of(first), last, List.of());
    }
}
