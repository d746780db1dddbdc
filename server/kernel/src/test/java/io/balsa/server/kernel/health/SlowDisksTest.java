package io.balsa.server.kernel.health;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.base.Histogram;
import io.balsa.raft.model.MemberId;
import io.balsa.server.kernel.health.PeerReports.Known;
import io.balsa.wire.v1.HealthReport;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.Map;

class SlowDisksTest {
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "410 | 9000 |   2 |   2 | fsync p99 410 ms, the others 2 ms",
                "410 | 9000 |   2 | 400 | fsync p99 410 ms, the others 2 ms",
                "410 | 9000 | 300 | 400 |",
                "410 |  500 |   2 |   2 |",
                " 50 | 9000 |   2 |   2 |"
            })
    void comparesWithTheOthers(long p99, long total, long second, long third, String expected) {
        var reports =
                Map.of(
                        MemberId.of(1),
                        report(p99, total),
                        MemberId.of(2),
                        report(second, total),
                        MemberId.of(3),
                        report(third, total));

        assertThat(SlowDisks.describe(MemberId.of(1), reports)).isEqualTo(expected);
    }

    @Test
    void earlierFsyncsAreForgotten() {
        var fsyncs = new Histogram.Recorder();
        fsyncs.record(400_000_000, 10);
        var earlier = fsyncs.histogram();
        fsyncs.record(8, 5);

        assertThat(fsyncs.histogram().since(earlier).nanosAtPercentile(99)).isEqualTo(8);
        assertThat(fsyncs.histogram().since(earlier).totalNanos()).isEqualTo(40);
    }

    private static Known report(long p99Millis, long totalMillis) {
        return Known.ofSelf(
                HealthReport.newBuilder()
                        .setFsyncP99Micros(1_000 * p99Millis)
                        .setFsyncTotalMicros(1_000 * totalMillis)
                        .build());
    }
}
