package io.balsa.server.service.time;

import java.time.Duration;
import java.time.Instant;

/// Where a cluster continues after it has lost writes: above every revision that clients have seen,
/// so that fencing tokens keep growing and watches notice the loss.
///
/// The surviving data cannot tell how far the lost cluster got, or how often it has been restored.
/// Only the time is known to have grown. So the revision is read from a clock that ticks faster
/// than a cluster writes on average, and slowly enough for clients that keep revisions in doubles:
/// it stays within the 14 digits that Lua prints until 2056, and below 2^53 for millennia.
public record RevisionBump(long revision) {
    private static final Instant EPOCH = Instant.parse("2025-01-01T00:00:00Z");
    private static final Duration TICK = Duration.ofNanos(10_000);

    /// The bump for a cluster that starts at this time.
    public static RevisionBump at(Instant now) {
        return new RevisionBump(Math.max(1, Duration.between(EPOCH, now).dividedBy(TICK)));
    }
}
