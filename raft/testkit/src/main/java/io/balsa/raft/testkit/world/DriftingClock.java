package io.balsa.raft.testkit.world;

/// The monotonic clock of a simulated machine. It starts at any value, and runs slightly too fast
/// or too slow.
///
/// @param offsetNanos its value when the simulation began
/// @param rate how many of its nanoseconds pass in one simulated nanosecond
public record DriftingClock(long offsetNanos, double rate) {
    /// A clock that shows the simulated time exactly.
    public static final DriftingClock TRUE = new DriftingClock(0, 1);

    public DriftingClock {
        if (!(rate > 0)) {
            throw new IllegalArgumentException("a clock rate must be positive, got " + rate);
        }
    }

    /// A clock that shows the same at `worldNanos`, and then runs at another rate.
    public DriftingClock withRate(double rate, long worldNanos) {
        return new DriftingClock(readingAt(worldNanos) - (long) (worldNanos * rate), rate);
    }

    /// The value of this clock at the simulated time `worldNanos`.
    public long readingAt(long worldNanos) {
        return offsetNanos + (long) (worldNanos * rate);
    }

    /// The first simulated time at which this clock shows `readingNanos` or more.
    public long worldTimeOf(long readingNanos) {
        var guess = (long) Math.ceil((readingNanos - offsetNanos) / rate);
        while (readingAt(guess) < readingNanos) {
            guess++;
        }
        return guess;
    }
}
