package io.balsa.verification.mutation;

import io.balsa.simulator.Plan;
import io.balsa.simulator.ServerSimulation;

import java.util.function.LongFunction;

/// Runs one seed of the whole server with the copy of Balsa that this class was loaded with.
/// Returns the violation, or an empty string.
public final class ServerSeeds implements LongFunction<String> {
    /// Every build runs the seeds from 1 to this one.
    public static final int IN_A_BUILD = 200;

    @Override
    public String apply(long seed) {
        var violation = ServerSimulation.run(Plan.of(seed)).violation();
        return violation == null ? "" : String.valueOf(violation.getMessage());
    }
}
