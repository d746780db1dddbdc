package io.balsa.raft.testkit.simulation;

import io.balsa.raft.core.MemberId;
import io.balsa.raft.node.RaftNode;
import io.balsa.raft.testkit.checker.Violation;
import io.balsa.raft.testkit.world.SimulatedRuntime;
import io.balsa.raft.testkit.world.SimulatedTime;

import java.util.function.Consumer;
import java.util.random.RandomGenerator;

/// A service on top of the members of a simulated group, with clients of its own. It meets the same
/// faults as they do.
public interface SimulatedService<R> {
    /// A member has started. What the service does there must go through `member.process()`, so
    /// that it stops with the process.
    void onStarted(Member<R> member);

    /// The faults are over. The clients must send nothing more.
    void end();

    /// The group has recovered, and some time has passed.
    ///
    /// @throws Violation if something is not as it should be
    void check();

    /// A member between a start and the next crash.
    record Member<R>(
            MemberId id,
            SimulatedRuntime process,
            RaftNode<R> node,
            RegisterStateMachine<R> machine) {}

    /// What the service lives in.
    ///
    /// @param clockDrift the largest deviation of a clock's speed, as a fraction; infinite if
    ///   clocks may go wrong
    /// @param electionMaxNanos the longest election timeout
    /// @param coverage counts what was met
    /// @param onViolation is told what is not as it should be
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
