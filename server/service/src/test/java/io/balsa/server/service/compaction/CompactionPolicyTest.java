package io.balsa.server.service.compaction;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.server.service.compaction.CompactionPolicy.KeyStats;
import io.balsa.server.service.compaction.CompactionPolicy.Retention;

import org.junit.jupiter.api.Test;

class CompactionPolicyTest {
    private static final long EVER = Long.MAX_VALUE;

    @Test
    void theLeaderRetainsTheConfiguredRevisions() {
        var policy = new CompactionPolicy(new Retention(EVER, 100));

        assertThat(policy.target(new KeyStats(111, -1), 0, true)).isZero();
        assertThat(policy.target(new KeyStats(112, -1), 0, true)).isEqualTo(12);
        assertThat(policy.target(new KeyStats(112, 12), 0, true)).isZero();
        assertThat(policy.target(new KeyStats(500, 12), 0, false)).isZero();
    }

    @Test
    void theLeaderRetainsRevisionsForTheConfiguredTime() {
        var policy = new CompactionPolicy(new Retention(100, EVER));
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
        var policy = new CompactionPolicy(new Retention(100, EVER));
        for (var now = 0L; now < 1_000; now++) {
            assertThat(policy.target(new KeyStats(now, -1), now, false)).isZero();
        }

        assertThat(policy.target(new KeyStats(1_001, -1), 1_001, true)).isEqualTo(900);
    }
}
