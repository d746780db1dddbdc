package io.balsa.raft.node.loop;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.raft.model.EntryId;
import io.balsa.raft.model.LogSlice;
import io.balsa.raft.spi.Entry;

import org.junit.jupiter.api.Test;

import java.util.List;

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

    @Test
    void countsWhatEntriesWithoutAPayloadTake() {
        for (var index = 3; index <= 100; index++) {
            recent.append(List.of(Entry.blank(new EntryId(1, index))), 0);
        }

        recent.trim(0, 100);

        assertThat(recent.between(90, 100)).isNull();
        assertThat(recent.between(100, 100)).hasSize(1);
    }

    @Test
    void keepsNothingThatIsSettledAndAllThatIsNeeded() {
        recent.append(List.of(THIRD), 0);
        recent.append(List.of(FOURTH), 0);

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
