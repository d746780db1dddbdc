package io.balsa.server.telemetry.tracing;

import java.time.Clock;
import java.time.Instant;
import java.time.temporal.ChronoUnit;

/// The wall clock for span timestamps.
final class EpochClock {
    private final Clock clock = Clock.systemUTC();

    /// The current time in Unix nanoseconds.
    long now() {
        return ChronoUnit.NANOS.between(Instant.EPOCH, clock.instant());
    }
}
