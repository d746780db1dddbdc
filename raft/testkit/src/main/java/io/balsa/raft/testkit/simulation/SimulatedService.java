package io.balsa.raft.testkit.simulation;

import io.balsa.raft.core.MemberId;
import io.balsa.raft.node.RaftNode;
import io.balsa.raft.testkit.checker.Violation;
import io.balsa.raft.testkit.world.SimulatedRuntime;
import io.balsa.raft.testkit.world.SimulatedTime;

import java.util.function.Consumer;
import java.util.random.RandomGenerator;

/// A service on top of the members of a simulated group, with its own clients. It is exposed to the
/// same faults.
public interface SimulatedService<R> {
    /// A member has started. What the service does there must go through `member.process()`, so
    /// that it stops with the process.
    void onStarted(Member<R> member);

    /// The faults have stopped. The clients must send nothing more.
    void end();

    /// The group has recovered, and some time has passed.
    ///
    /// @throws Violation if a property of the service does not hold
    void check();

    /// A member between a start and the next crash.
    record Member<R>(
            MemberId id,
            SimulatedRuntime process,
            RaftNode<R> node,
            RegisterStateMachine<R> machine) {}

    /// The environment of the service.
    ///
    /// @param clockDrift the largest deviation of a clock's rate, as a fraction; infinite if clocks
    ///   may be faulty
    /// @param electionMaxNanos the maximum election timeout
    /// @param coverage counts the situations that occurred
    /// @param onViolation receives violations
    record World(
            SimulatedTime time,
            RandomGenerator random,
            double clockDrift,
            long electionMaxNanos,
            Coverage coverage,
            Consumer<Violation> onViolation) {}

    /// Creates the service for one run.
    @FunctionalInterface
    interface Factory<R> {
        SimulatedService<R> create(World world);
    }

    /// A service that does nothing.
    static <R> SimulatedService<R> none() {
        return new SimulatedService<>() {
            @Override
            public void onStarted(Member<R> member) {}

            @Override
            public void end() {}

            @Override
            public void check() {}
        };
    }
}
