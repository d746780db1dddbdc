package io.balsa.cli.history;

import static org.assertj.core.api.Assertions.assertThat;

import static java.time.Instant.ofEpochSecond;

import io.balsa.client.admin.RevisionSample;

import org.junit.jupiter.api.Test;

import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;

class SampledTimesTest {
    private static final Instant NOW = ofEpochSecond(1_000);

    /// This member was down from second 200 to second 800.
    private static final List<RevisionSample> RESTARTED =
            List.of(sample(5, 100, 200), sample(9, 800, 1_000));

    private static final List<RevisionSample> OTHER =
            List.of(sample(5, 101, 499), sample(9, 500, 1_000));

    private static RevisionSample sample(long revision, long existedAt, long latestAt) {
        return new RevisionSample(revision, ofEpochSecond(existedAt), ofEpochSecond(latestAt));
    }

    @Test
    void knowsNoRevisionBeforeItsSamplesOrInAGap() {
        var times = new SampledTimes(RESTARTED);

        assertThat(times.revisionAt(ofEpochSecond(99), NOW)).isEmpty();
        assertThat(times.revisionAt(ofEpochSecond(150), NOW)).hasValue(5);
        assertThat(times.revisionAt(ofEpochSecond(600), NOW)).isEmpty();
        assertThat(times.revisionAt(ofEpochSecond(900), NOW)).hasValue(9);
        assertThat(times.of(9, NOW).text(NOW)).isEqualTo("before 1970-01-01T00:13:20Z");
    }

    @Test
    void anotherMemberFillsTheGap() {
        var times = new SampledTimes(Stream.concat(RESTARTED.stream(), OTHER.stream()).toList());

        assertThat(times.revisionAt(ofEpochSecond(499), NOW)).hasValue(5);
        assertThat(times.revisionAt(ofEpochSecond(600), NOW)).hasValue(9);
        assertThat(times.of(9, NOW).text(NOW)).isEqualTo("1970-01-01T00:08:20Z");
    }
}
