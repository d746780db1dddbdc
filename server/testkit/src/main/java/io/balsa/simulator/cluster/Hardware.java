package io.balsa.simulator.cluster;

import io.balsa.raft.testkit.world.Delay;
import io.balsa.raft.testkit.world.ProcessingDelays;

/// The hardware of a simulated cluster while nothing is faulty.
///
/// @param clockDrift the largest deviation of a clock's rate, as a fraction
/// @param segmentBytes the size of log segments, which is below what a configuration allows
public record Hardware(
        Delay network, ProcessingDelays processing, double clockDrift, int segmentBytes) {
    /// A local network, fast disks and exact clocks.
    public static final Hardware IDEAL =
            new Hardware(
                    new Delay(100_000, 100_000),
                    new ProcessingDelays(new Delay(1_000, 20_000), new Delay(100_000, 100_000)),
                    0,
                    64 << 10);
}
