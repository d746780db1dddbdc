package io.balsa.verification.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.balsa.kv.store.KvStore;
import io.balsa.kv.store.model.KvResult;
import io.balsa.kv.store.model.SessionLimits;
import io.balsa.raft.node.StateView;
import io.balsa.raft.testkit.simulation.Coverage;
import io.balsa.raft.testkit.simulation.Seeds;
import io.balsa.raft.testkit.simulation.SystemUnderTest;

import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.LongStream;

/// Leases on complete members, during faults and after them, with the store's own snapshots.
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class ServiceSimulationTest {
    /// In every build.
    private static final int SEEDS = 30;

    private static final SystemUnderTest<KvResult> BALSA =
            SystemUnderTest.<KvResult>of(StoreRegisters::new).with(SimulatedLeases::new);
    private static final Path TRACES = Path.of("target", "service-simulation");

    private final Coverage coverage = new Coverage();

    static LongStream seeds() {
        return Long.getLong("sim.seed") == null && Integer.getInteger("sim.seeds") == null
                ? LongStream.rangeClosed(1, SEEDS)
                : Seeds.chosen();
    }

    @ParameterizedTest(name = "-Dsim.seed={0}")
    @MethodSource("seeds")
    void leasesKeepTheirGuarantees(long seed) throws IOException {
        coverage.add(Seeds.verify(seed, BALSA, TRACES));
    }

    @Test
    @Order(Integer.MAX_VALUE)
    void reachesTheRequiredCoverage() {
        assumeTrue(coverage.of("seeds") >= SEEDS, "fewer seeds than in a build");

        for (var wanted :
                List.of(
                        "confirmed renewals",
                        "keys with a lease",
                        "leases that expired",
                        "leases that expired in several steps")) {
            assertThat(coverage.of(wanted)).as("%s of%n%s", wanted, coverage).isGreaterThan(SEEDS);
        }
    }

    /// The store with its own snapshots. Most leases have more keys than one command deletes.
    private static final class StoreRegisters extends KvRegisters {
        private static final int REVOKE_KEYS_MAX = 2;

        StoreRegisters() {
            super(new KvStore(SessionLimits.DEFAULT, REVOKE_KEYS_MAX));
        }

        @Override
        public StateView view() {
            return store().view();
        }

        @Override
        public void restore(InputStream in) throws IOException {
            store().restore(in);
        }
    }
}
