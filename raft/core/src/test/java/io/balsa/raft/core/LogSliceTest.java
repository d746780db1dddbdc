package io.balsa.raft.core;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.balsa.raft.model.EntryId;
import io.balsa.raft.model.LogSlice;

import org.junit.jupiter.api.Test;

import java.util.List;

class LogSliceTest {
    private static void assertRejects(String why, long lastIndex, EntryId... termStarts) {
        assertThatThrownBy(() ->
                        new LogSlice(new EntryId(2, 5), List.of(termStarts), lastIndex, List.of()))
                .hasMessageContaining(why);
    }

    @Test
    void rejectsWhatNoLogCanHold() {
        assertRejects("terms cover the slice", 7);
        assertRejects("terms cover the slice", 5, new EntryId(2, 6));
        assertRejects("no gap", 9, new EntryId(2, 7));
        assertRejects("terms never decrease", 9, new EntryId(1, 6));
        assertRejects("terms never decrease", 9, new EntryId(4, 6), new EntryId(3, 8));
        assertRejects("indexes increase", 9, new EntryId(3, 6), new EntryId(4, 6));
        assertRejects("ends after its last term starts", 7, new EntryId(3, 6), new EntryId(4, 8));
    }

    @Test
    void beginsAfterItsPreviousEntry() {
        var slice = LoneMember.slice(new EntryId(2, 5), 2, 3);

        assertThat(slice.firstIndex()).isEqualTo(6);
        assertThat(slice.length()).isEqualTo(2);
        assertThat(slice.termAt(5)).isEqualTo(2);
        assertThat(slice.termAt(7)).isEqualTo(3);
        assertThatThrownBy(() -> slice.termAt(4)).hasMessageContaining("within its slice");
        assertThatThrownBy(() -> slice.termAt(8)).hasMessageContaining("within its slice");
    }
}
