package io.balsa.verification.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import static java.util.Objects.requireNonNull;

import io.balsa.raft.Snapshotting;
import io.balsa.raft.StateDigest;
import io.balsa.raft.StateView;
import io.balsa.raft.model.EntryId;
import io.balsa.raft.node.machine.StateMachineAdapter;
import io.balsa.raft.testkit.history.Register.Action;
import io.balsa.raft.testkit.history.Register.Result;
import io.balsa.raft.testkit.simulation.RegisterMap;
import io.balsa.raft.testkit.simulation.RegisterStateMachine;
import io.balsa.raft.testkit.simulation.Simulation;
import io.balsa.raft.testkit.simulation.SystemUnderTest;

import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.concurrent.atomic.AtomicLong;

/// Members whose states differ must notice it, whatever other faults happen.
class DivergenceFoundTest {
    private static final int SEEDS = 30;

    /// A store with a difference that only its digest shows. The simulation's own checks see equal
    /// states.
    private record Diverging<R>(RegisterStateMachine<R> store, long corruption)
            implements RegisterStateMachine<R>, Snapshotting {
        @Override
        public StateDigest stateDigest() {
            var digest = store.stateDigest();
            return new StateDigest(digest.format(), digest.value() + corruption);
        }

        @Override
        public ByteBuffer command(String key, Action action) {
            return store.command(key, action);
        }

        @Override
        public Result toResult(Action action, R result) {
            return store.toResult(action, result);
        }

        @Override
        public Result read(String key) {
            return store.read(key);
        }

        @Override
        public long digest() {
            return store.digest();
        }

        @Override
        public R apply(EntryId id, ByteBuffer command) {
            return store.apply(id, command);
        }

        @Override
        public StateView view() throws IOException {
            return requireNonNull(StateMachineAdapter.of(store).view());
        }

        @Override
        public void restore(InputStream in) throws IOException {
            StateMachineAdapter.of(store).restore(in);
        }
    }

    @Test
    void findsStatesThatDifferUnderAllFaults() {
        var groups = 0;
        for (var seed = 1; seed <= SEEDS; seed++) {
            var corruption = new AtomicLong();
            var report =
                    Simulation.run(
                            seed,
                            SystemUnderTest.of(() ->
                                    new Diverging<>(
                                            new RegisterMap(), corruption.incrementAndGet())));

            if (report.coverage().of("digests of what was applied") > 0) {
                groups++;
                assertThat(report.violation())
                        .as("-Dsim.seed=%d", seed)
                        .hasMessageContaining("diverged from");
            }
        }
        assertThat(groups).as("groups of several members").isGreaterThan(SEEDS / 2);
    }
}
