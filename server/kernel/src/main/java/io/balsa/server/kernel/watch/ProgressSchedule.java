package io.balsa.server.kernel.watch;

import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;

/// The schedule of periodic progress notifications. Jitter spreads out streams that were opened
/// together.
final class ProgressSchedule {
    private volatile long intervalNanos;
    private final RandomGenerator random;
    private final TreeMap<Long, WatchStream> streams = new TreeMap<>();
    private final Map<WatchStream, Long> times = new HashMap<>();

    ProgressSchedule(long intervalNanos, RandomGenerator random) {
        this.intervalNanos = intervalNanos;
        this.random = random;
    }

    /// Changes the interval, after each stream's next notification. Any thread may call it.
    void reload(long nanos) {
        intervalNanos = nanos;
    }

    /// @param now from the hub's clock
    void add(WatchStream stream, long now) {
        var time = now + intervalNanos + random.nextLong(intervalNanos / 10 + 1);
        while (streams.putIfAbsent(time, stream) != null) {
            time++;
        }
        times.put(stream, time);
    }

    void remove(WatchStream stream) {
        var time = times.remove(stream);
        if (time != null) {
            streams.remove(time);
        }
    }

    /// The time until the next notification.
    long nanosToNext(long now) {
        return streams.isEmpty() ? intervalNanos : Math.max(1, streams.firstKey() - now);
    }

    /// Calls `action` for the streams whose notifications are due.
    void run(long now, Consumer<WatchStream> action) {
        while (!streams.isEmpty() && streams.firstKey() <= now) {
            var stream = streams.firstEntry().getValue();
            remove(stream);
            add(stream, now);
            action.accept(stream);
        }
    }
}
