package io.balsa.verification.mutation;

import io.balsa.raft.testkit.simulation.Simulation;
import io.balsa.raft.testkit.simulation.SystemUnderTest;

import java.util.function.LongFunction;

/// Runs one seed with the copy of Balsa that this class was loaded with. Returns the name of the
/// violated property, or an empty string.
public final class SeedSimulation implements LongFunction<String> {
    @Override
    public String apply(long seed) {
        var violation = Simulation.run(seed, SystemUnderTest.registers()).violation();
        return violation == null ? "" : violation.property();
    }
}
