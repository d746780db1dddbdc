package io.balsa.server.kernel.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;

class SchedulerTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(3);

    private final ManualScheduler scheduler = new ManualScheduler();
    private final CompletableFuture<String> future =
            scheduler.completeOnTimeout(new CompletableFuture<>(), "fallback", TIMEOUT.toNanos());

    @Test
    void completesWithTheFallbackAtTheTimeout() {
        scheduler.advance(TIMEOUT.minusNanos(1));
        assertThat(future).isNotDone();

        scheduler.advance(Duration.ofNanos(1));
        assertThat(future).isCompletedWithValue("fallback");
    }

    @Test
    void keepsNoTimerForAFutureThatHasCompleted() {
        assertThat(scheduler.pendingTimers()).isOne();
        future.complete("result");
        assertThat(scheduler.pendingTimers()).isZero();
    }

    @Test
    void keepsNoTimerForAFutureThatHasFailed() {
        future.completeExceptionally(new IllegalStateException());
        assertThat(scheduler.pendingTimers()).isZero();
    }
}
