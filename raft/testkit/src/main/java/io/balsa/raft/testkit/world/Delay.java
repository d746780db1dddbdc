package io.balsa.raft.testkit.world;

import java.util.random.RandomGenerator;

/// A random delay: at least `minNanos`, and on average `meanExtraNanos` more, with an exponential
/// distribution.
public record Delay(long minNanos, long meanExtraNanos) {
    public Delay {
        if (minNanos < 0 || meanExtraNanos < 0) {
            throw new IllegalArgumentException("a delay must not be negative");
        }
    }

    public long draw(RandomGenerator random) {
        return minNanos + (long) (meanExtraNanos * random.nextExponential());
    }

    public long meanNanos() {
        return minNanos + meanExtraNanos;
    }

    public Delay times(int factor) {
        return new Delay(minNanos * factor, meanExtraNanos * factor);
    }
}
