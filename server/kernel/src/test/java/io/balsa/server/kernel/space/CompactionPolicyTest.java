package io.balsa.server.kernel.space;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.server.kernel.space.CompactionPolicy.KeyStats;
import io.balsa.server.kernel.space.CompactionPolicy.Retention;

import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.concurrent.atomic.AtomicLong;

class CompactionPolicyTest {
    private static final long EVER = Long.MAX_VALUE;
    private static final long PERIOD = 300;

    @Test
    void compactsToTheConfiguredRevisionsOncePerPeriod() {
        var policy = new CompactionPolicy(PERIOD, _ -> 0, 0);
        var retention = Retention.of(EVER, 100);

        assertThat(policy.target(retention, new KeyStats(400, -1), PERIOD - 1)).isZero();
        assertThat(policy.target(retention, new KeyStats(500, -1), PERIOD)).isEqualTo(400);
        assertThat(policy.target(retention, new KeyStats(900, 400), 2 * PERIOD - 1)).isZero();
        assertThat(policy.target(retention, new KeyStats(901, 400), 2 * PERIOD)).isEqualTo(801);
    }

    /// There is one revision per nanosecond.
    @Test
    void compactsByAgeTenTimesPerRetention() {
        var now = new AtomicLong();
        var policy = new CompactionPolicy(PERIOD, age -> Math.max(0, now.get() - age), 0);
        var targets = new ArrayList<Long>();
        while (now.incrementAndGet() <= 130) {
            targets.add(
                    policy.target(Retention.of(100, EVER), new KeyStats(now.get(), -1), now.get()));
        }

        assertThat(targets).filteredOn(target -> target > 0).containsExactly(10L, 20L, 30L);
    }
}
