package io.balsa.raft.node.limit;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class RateLimiterTest {
    private static final long SECOND = 1_000_000_000;

    private final RateLimiter rateLimiter = new RateLimiter(1_000, 500);

    @Test
    void startsWithAFullBucket() {
        assertThat(rateLimiter.isFree(7)).isTrue();

        rateLimiter.take(499);
        assertThat(rateLimiter.isFree(7)).isTrue();
        rateLimiter.take(1);
        assertThat(rateLimiter.isFree(7)).isFalse();
    }

    @Test
    void reportsWhenSomethingMayBeSentAgain() {
        assertThat(rateLimiter.freeAt(0)).isZero();
        rateLimiter.take(1_500);

        var free = rateLimiter.freeAt(0);

        assertThat(free).isBetween(SECOND, SECOND + 2);
        assertThat(rateLimiter.isFree(free - 2)).isFalse();
        assertThat(rateLimiter.isFree(free)).isTrue();
    }

    @Test
    void accumulatesNoMoreThanItsCapacity() {
        rateLimiter.isFree(0);
        rateLimiter.take(500);

        assertThat(rateLimiter.isFree(1_000 * SECOND)).isTrue();
        rateLimiter.take(501);

        assertThat(rateLimiter.isFree(1_000 * SECOND)).isFalse();
        assertThat(rateLimiter.isFree(1_000 * SECOND + SECOND / 500)).isTrue();
    }

    /// However the calls are distributed, the rate per second is the same.
    @Test
    void enforcesTheRate() {
        var sent = 0L;
        var now = 0L;
        while (now < 10 * SECOND) {
            if (rateLimiter.isFree(now)) {
                rateLimiter.take(100);
                sent += 100;
            }
            now += SECOND / 300;
        }

        assertThat(sent).isBetween(10_000L, 10_000L + 500 + 100);
    }
}
