package io.balsa.simulator.world;

import java.util.List;
import java.util.random.RandomGenerator;

/// Random choices of faults, workloads and properties.
public final class Choice {
    private Choice() {}

    /// One of the candidates, each with the same probability.
    public static <T> T any(List<T> candidates, RandomGenerator random) {
        return candidates.get(random.nextInt(candidates.size()));
    }
}
