package io.balsa.server.telemetry.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.server.telemetry.metrics.RevisionTimes.Span;

import org.junit.jupiter.api.Test;

class RevisionTimesTest {
    private final RevisionTimes times = new RevisionTimes();

    @Test
    void boundsARevisionByTwoSamples() {
        times.add(5, 1_000, 1_001);
        times.add(5, 2_000, 2_001);
        times.add(9, 3_000, 3_001);

        assertThat(times.of(6)).isEqualTo(new Span(2_000, 3_001));
        assertThat(times.of(9)).isEqualTo(new Span(2_000, 3_001));
        assertThat(times.of(10).after()).isEqualTo(3_000);
    }

    @Test
    void hasNoLowerBoundForTheFirstRevisions() {
        times.add(5, 1_000, 1_001);

        assertThat(times.of(5)).isEqualTo(new Span(0, 1_001));
        assertThat(times.of(2)).isEqualTo(new Span(0, 1_001));
    }

    @Test
    void aLocalReadLowersOnlyTheUpperBound() {
        times.add(5, 1_000, 1_001);
        times.addLocal(7, 2_000);
        times.add(9, 6_000, 6_001);

        assertThat(times.of(7)).isEqualTo(new Span(1_000, 2_000));
        assertThat(times.of(8)).isEqualTo(new Span(1_000, 6_001));
    }

    @Test
    void keepsItsSamplesAcrossARestartUnlessTheirRevisionsAreLost() {
        times.add(5, 1_000, 1_001);
        times.add(9, 2_000, 2_001);
        var restarted = new RevisionTimes();
        restarted.restore(times.samples());
        assertThat(restarted.of(7)).isEqualTo(new Span(1_000, 2_001));

        restarted.add(7, 9_000, 9_001);

        assertThat(restarted.of(7)).isEqualTo(new Span(1_000, 9_001));
    }

    /// A day of a busy store, sampled every five seconds.
    @Test
    void knowsOldRevisionsLessExactlyAndNoneWrongly() {
        var seconds = 86_400;
        for (var second = 0; second < seconds; second += 5) {
            times.add(second, second, second);
        }

        for (var revision = 5; revision < seconds - 5; revision++) {
            var span = times.of(revision);
            var age = seconds - revision;
            assertThat(revision).isBetween((int) span.after(), (int) span.until());
            assertThat(span.until() - span.after()).isLessThanOrEqualTo(10 + age / 50);
        }
    }
}
