package io.balsa.server.service.watch;

import java.util.concurrent.TimeUnit;

/// Limits on watches.
///
/// @param connectionWatchesMax the maximum number of watches per connection
/// @param progressIntervalNanos the interval between progress notifications, for watches that
///   request them
public record WatchLimits(int connectionWatchesMax, long progressIntervalNanos) {
    public static final int CONNECTION_WATCHES_MAX = 200_000;

    /// etcd's default.
    public static final long PROGRESS_INTERVAL_NANOS = TimeUnit.MINUTES.toNanos(10);
}
