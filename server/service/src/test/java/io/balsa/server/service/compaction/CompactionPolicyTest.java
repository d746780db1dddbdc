package io.balsa.server.service.compaction;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.server.service.compaction.CompactionPolicy.KeyStats;
import io.balsa.server.service.compaction.CompactionPolicy.Retention;

import org.junit.jupiter.api.Test;

class CompactionPolicyTest {
    private static final long EVER = Long.MAX_VALUE;
    private static final long PERIOD = 300;

    @Test
    void theLeaderCompactsToTheConfiguredRevisionsOncePerPeriod() {
        var policy = new CompactionPolicy(new Retention(EVER, 100), PERIOD, 0);

        assertThat(policy.target(new KeyStats(400, -1), PERIOD - 1, true)).isZero();
        assertThat(policy.target(new KeyStats(500, -1), PERIOD, true)).isEqualTo(400);
        assertThat(policy.target(new KeyStats(900, 400), 2 * PERIOD - 1, true)).isZero();
        assertThat(policy.target(new KeyStats(901, 400), 2 * PERIOD, true)).isEqualTo(801);
        assertThat(policy.target(new KeyStats(2_000, 801), 3 * PERIOD, false)).isZero();
    }

    @Test
    void theLeaderRetainsRevisionsForTheConfiguredTime() {
        var policy = new CompactionPolicy(new Retention(100, EVER), PERIOD, 0);
        var compactedAt = 0L;
        for (var now = 0L; now < 1_000; now++) {
            var target = policy.target(new KeyStats(now, -1), now, true);
            if (target > 0) {
                assertThat(now - target).isBetween(100L, 110L);
                compactedAt = now;
            }
        }
        assertThat(compactedAt).isGreaterThan(980);
    }

    @Test
    void aNewLeaderKnowsTheAgeOfRevisions() {
        var policy = new CompactionPolicy(new Retention(100, EVER), PERIOD, 0);
        for (var now = 0L; now < 1_000; now++) {
            assertThat(policy.target(new KeyStats(now, -1), now, false)).isZero();
        }

        assertThat(policy.target(new KeyStats(1_001, -1), 1_001, true)).isEqualTo(900);
    }
}
