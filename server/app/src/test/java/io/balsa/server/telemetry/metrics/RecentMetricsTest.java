package io.balsa.server.telemetry.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import static java.util.Objects.requireNonNull;

import io.balsa.raft.node.metrics.Histogram;

import org.junit.jupiter.api.Test;

import java.util.concurrent.atomic.AtomicLong;

class RecentMetricsTest {
    private final RecentMetrics metrics = new RecentMetrics();

    private double[] values(String name) {
        return requireNonNull(metrics.recording().series().get(name));
    }

    @Test
    void retainsOneHour() {
        var value = new AtomicLong();
        metrics.value("value", value::incrementAndGet);
        metrics.sample();
        metrics.sample();
        assertThat(values("value")).containsExactly(1, 2);

        for (var more = 0; more < RecentMetrics.SAMPLES; more++) {
            metrics.sample();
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
        metrics.sample();
        metrics.sample();

        assertThat(values("rate")).containsExactly(2, 0);
        assertThat(values("percentile")[0]).isBetween(2.0, 2.2);
        assertThat(values("percentile")[1]).isNaN();
    }
}
