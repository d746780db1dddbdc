package io.balsa.cli.history;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import static java.time.Instant.ofEpochSecond;

import io.balsa.kv.store.command.RevisionTimes;
import io.balsa.kv.store.command.RevisionTimes.Mark;

import org.junit.jupiter.api.Test;

import java.time.Instant;
import java.util.List;

class ClusterTimesTest {
    private static final Instant NOW = ofEpochSecond(1_000);

    private static ClusterTimes times(Mark... marks) {
        return new ClusterTimes(new RevisionTimes(List.of(marks)));
    }

    @Test
    void knowsNoRevisionBeforeItsMarksAndSaysWhereItIsInDoubt() {
        var times = times(new Mark(5, 0, 100_000), new Mark(9, 200_000, 800_000));

        assertThat(times.revisionAt(ofEpochSecond(99), NOW)).isEmpty();
        assertThat(times.revisionAt(ofEpochSecond(150), NOW)).hasValue(5);
        assertThatThrownBy(() -> times.revisionAt(ofEpochSecond(600), NOW))
                .hasMessageContaining("no times for the writes after 1970-01-01T00:03:20Z");
        assertThat(times.revisionAt(ofEpochSecond(900), NOW)).hasValue(9);
        assertThat(times.of(9, NOW).text(NOW)).isEqualTo("before 1970-01-01T00:13:20Z");
    }

    @Test
    void saysThatAClockHasGoneBack() {
        var times =
                times(
                        new Mark(5, 0, 100_000),
                        new Mark(6, 899_000, 900_000),
                        new Mark(9, 499_000, 500_000));

        assertThat(times.of(9, NOW).text(NOW)).isEqualTo("1970-01-01T00:08:20Z");
        assertThatThrownBy(() -> times.revisionAt(ofEpochSecond(600), NOW))
                .hasMessageContaining("its clock has gone back");
    }
}
