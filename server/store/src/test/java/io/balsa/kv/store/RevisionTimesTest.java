package io.balsa.kv.store;

import static org.assertj.core.api.Assertions.assertThat;

import static java.util.Objects.requireNonNull;

import io.balsa.kv.store.codec.CommandFormat;
import io.balsa.kv.store.command.Command;
import io.balsa.kv.store.command.RevisionTimes;
import io.balsa.kv.store.command.RevisionTimes.Mark;
import io.balsa.kv.store.command.RevisionTimes.Moment;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.IOException;
import java.util.List;

class RevisionTimesTest {
    private static RevisionTimes of(Mark... marks) {
        return new RevisionTimes(List.of(marks));
    }

    @Test
    void findsTheLastRevisionThatExistedAtATime() {
        var times = of(new Mark(5, 0, 1_000), new Mark(9, 2_000, 3_000));

        assertThat(times.at(999)).isNull();
        assertThat(times.at(2_999)).isEqualTo(new Moment(5, 2_000, false));
        assertThat(times.at(3_000)).isEqualTo(new Moment(9, 3_000, false));
        assertThat(times.of(6)).isEqualTo(times.of(9)).isEqualTo(times.last());
        assertThat(times.of(10)).isNull();
    }

    /// The clock of revision 3 was far ahead, or behind.
    @ParameterizedTest
    @CsvSource({"90000, 4500, 4", "-90000, 1500, 1"})
    void prefersTheMarksAroundATimeToAJumpOverIt(long error, long millis, long revision) {
        var times = RevisionTimes.NONE;
        for (var i = 1; i <= 5; i++) {
            var until = 1_000L * i + (i == 3 ? error : 0);
            times = times.with(new Mark(i, until - 1, until));
        }

        assertThat(times.at(millis)).isEqualTo(new Moment(revision, millis + 499, true));
    }

    @Test
    void expiresNothingThatFollowsAYoungRevisionButIgnoresTheFuture() {
        var times =
                of(
                        new Mark(1, 0, 1_000),
                        new Mark(2, 0, 90_000),
                        new Mark(3, 0, 3_000),
                        new Mark(4, 0, 8_000),
                        new Mark(5, 0, 2_000));

        assertThat(times.lastExpired(1, 5_000, 9_000)).isEqualTo(3);
        assertThat(times.lastExpired(1, 500, 9_000)).isZero();
    }

    /// A day of a busy store, with a revision every five seconds.
    @Test
    void knowsOldRevisionsLessExactlyAndNoneWrongly() {
        var seconds = 86_400;
        var times = RevisionTimes.NONE;
        for (var second = 5; second <= seconds; second += 5) {
            times = times.with(new Mark(second, second - 5, second));
        }

        assertThat(times.marks()).hasSize(4_096);
        for (var revision = 5; revision <= seconds; revision += 5) {
            var mark = requireNonNull(times.of(revision));
            assertThat((long) revision).isBetween(mark.afterMillis(), mark.untilMillis());
            assertThat(mark.untilMillis() - mark.afterMillis())
                    .isLessThanOrEqualTo(10 + (seconds - revision) / 100);
        }
    }

    @Test
    void isPartOfTheSnapshotAndTheDigestAndMarksOnlyRevisionsThatExist() throws IOException {
        var store = new LoggedStore();
        var before = store.store.stateDigest();
        var valid = new Mark(1, 2, 3);
        for (var mark : List.of(new Mark(2, 0, 1), valid, new Mark(1, 4, 5))) {
            store.apply(CommandFormat.encode(new Command.MarkTime(mark)));
        }

        var restored = Snapshots.install(store.store, new KvStore());

        assertThat(restored.times().marks()).containsExactly(valid);
        assertThat(restored.stateDigest())
                .isEqualTo(store.store.stateDigest())
                .isNotEqualTo(before);
    }
}
