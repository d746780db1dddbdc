package io.balsa.verification.mutation;

import io.balsa.simulator.Plan;
import io.balsa.simulator.ServerSimulation;

import java.util.function.LongFunction;

/// Like [ServerSeeds], for clusters that run themselves.
public final class AutopilotSeeds implements LongFunction<String> {
    @Override
    public String apply(long seed) {
        var violation = ServerSimulation.run(Plan.ofAutopilot(seed)).violation();
        return violation == null ? "" : String.valueOf(violation.getMessage());
    }
}
