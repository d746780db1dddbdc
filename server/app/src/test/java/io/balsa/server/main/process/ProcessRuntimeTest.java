package io.balsa.server.main.process;

import static org.assertj.core.api.Assertions.assertThat;

import static java.util.concurrent.TimeUnit.DAYS;

import org.junit.jupiter.api.Test;

class ProcessRuntimeTest {
    @Test
    void forgetsACancelledTimerAtOnce() {
        try (var runtime = new ProcessRuntime()) {
            var timer = runtime.schedule(() -> {}, DAYS.toNanos(1));
            assertThat(runtime.pendingTimers()).isOne();

            timer.cancel();
            assertThat(runtime.pendingTimers()).isZero();
        }
    }
}
