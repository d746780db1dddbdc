package io.balsa.server.telemetry.tracing;

import java.time.Clock;
import java.time.Instant;
import java.time.temporal.ChronoUnit;

/// Converts times of a member's monotonic clock into dates.
final class EpochClock {
    private final Clock clock = Clock.systemUTC();

    /// The present time in nanoseconds since 1970.
    long now() {
        return ChronoUnit.NANOS.between(Instant.EPOCH, clock.instant());
    }
}
