package io.balsa.server.kernel.time;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

import java.time.Duration;
import java.time.Instant;
import java.util.List;

class ClusterClockTest implements ClusterClock.Peers {
    private static final Instant START = Instant.parse("2026-01-01T00:00:00Z");
    private static final Duration RETENTION = Duration.ofDays(7);

    private Duration elapsed = Duration.ZERO;
    private Duration offset = Duration.ZERO;

    @Test
    void aSecondJumpOfASoleVotersClockDoesNotConfirmTheFirst() {
        var clock =
                new ClusterClock(
                        () -> START.plus(elapsed).plus(offset), () -> elapsed.toNanos(), this);
        clock.resumeAfter(clock.read().millis());

        for (var jump = 0; jump < 2; jump++) {
            offset = offset.plusDays(365);
            elapsed = elapsed.plusMinutes(1);

            assertThat(Instant.ofEpochMilli(clock.cutoffMillis(RETENTION)))
                    .isEqualTo(START.plus(elapsed).minus(RETENTION));
        }
    }

    @Override
    public boolean exist() {
        return false;
    }

    @Override
    public List<Long> clockMillis() {
        return List.of();
    }
}
