package io.balsa.server.api.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import static java.util.Objects.requireNonNull;

import io.balsa.base.Histogram;
import io.balsa.raft.model.MemberId;
import io.balsa.server.api.metrics.RecentMetrics.Range;

import org.junit.jupiter.api.Test;

import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;

class RecentMetricsTest {
    private final RecentMetrics metrics = new RecentMetrics();

    private double[] values(String name) {
        return values(name, Range.HOUR);
    }

    private double[] values(String name, Range range) {
        var series = requireNonNull(metrics.recording(range).members().get(MemberId.of(1)));
        return requireNonNull(series.get(name));
    }

    private void sample() {
        metrics.sample(own -> Map.of(MemberId.of(1), own), 0);
    }

    @Test
    void retainsTheMeansOfRatesAndThePeaksOfGaugesForADay() {
        var samples = new AtomicLong();
        metrics.value("gauge", samples::incrementAndGet);
        metrics.rate("rate", () -> 10 * (samples.get() / 2));
        for (var sample = 0; sample < 24 * RecentMetrics.SAMPLES + 2; sample++) {
            sample();
        }

        assertThat(values("gauge", Range.DAY))
                .hasSize(RecentMetrics.SAMPLES)
                .startsWith(48, 72)
                .endsWith(samples.doubleValue());
        assertThat(values("rate", Range.DAY)).containsOnly(1);
    }

    @Test
    void retainsOneHour() {
        var value = new AtomicLong();
        metrics.value("value", value::incrementAndGet);
        sample();
        sample();
        assertThat(values("value")).containsExactly(1, 2);

        for (var more = 0; more < RecentMetrics.SAMPLES; more++) {
            sample();
        }

        assertThat(values("value"))
                .hasSize(RecentMetrics.SAMPLES)
                .startsWith(3, 4)
                .endsWith(RecentMetrics.SAMPLES + 2);
    }

    @Test
    void measuresEachIntervalAlone() {
        var counter = new AtomicLong(7);
        var times = new Histogram.Recorder();
        times.record(1_000_000_000, 1_000);
        metrics.rate("rate", counter::get);
        metrics.percentile("percentile", times::histogram);

        counter.addAndGet(10);
        times.record(2_000_000, 100);
        sample();
        sample();

        assertThat(values("rate")).containsExactly(2, 0);
        assertThat(values("percentile")[0]).isBetween(2.0, 2.2);
        assertThat(values("percentile")[1]).isNaN();
    }
}
