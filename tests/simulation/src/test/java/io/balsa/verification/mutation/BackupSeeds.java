package io.balsa.verification.mutation;

import io.balsa.simulator.Plan;
import io.balsa.simulator.ServerSimulation;

import java.util.function.LongFunction;

/// Like [ServerSeeds], for clusters with a continuous backup.
public final class BackupSeeds implements LongFunction<String> {
    @Override
    public String apply(long seed) {
        var violation = ServerSimulation.run(Plan.ofBackup(seed)).violation();
        return violation == null ? "" : String.valueOf(violation.getMessage());
    }
}
