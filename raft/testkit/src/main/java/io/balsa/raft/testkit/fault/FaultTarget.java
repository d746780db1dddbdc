package io.balsa.raft.testkit.fault;

import io.balsa.raft.model.MemberId;
import io.balsa.raft.testkit.world.SimulatedMachine;
import io.balsa.raft.testkit.world.SimulatedNetwork;
import io.balsa.raft.testkit.world.SimulatedRuntime;
import io.balsa.raft.testkit.world.SimulatedTime;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.function.Supplier;

/// A member on a simulated machine, through all its restarts, as a [FaultInjector] sees it.
public interface FaultTarget {
    /// Its id on the network.
    MemberId id();

    SimulatedMachine machine();

    /// Null while it is down.
    @Nullable SimulatedRuntime process();

    /// Starts the process unless it is running.
    void start();

    /// Starts it unless it is running, and lets it crash after this many disk operations.
    void startAndFail(int operations);

    /// Ends the process at once, if it is running.
    void crash();

    /// Crashes it. At its next start it finds that its data is gone.
    void loseDisk();

    /// From now on, this share of its disk reads fails. 0 ends that.
    void failReads(double share);

    /// Records and counts something that happens to it, such as "has a slow disk".
    void narrate(String what);

    /// The members of one simulation.
    interface Cluster<M extends FaultTarget> {
        List<M> members();

        /// A member that leads; null if there is none.
        @Nullable M leader();

        /// Whether the others have everything that `member` has acknowledged.
        boolean canSpareDiskOf(MemberId member);

        /// `member` has started again after [FaultTarget#loseDisk].
        default void onDiskReplaced(M member) {}

        SimulatedNetwork network();

        SimulatedTime time();

        /// Adds a line to the trace.
        void narrate(Supplier<String> line);

        default List<MemberId> ids() {
            return members().stream().map(FaultTarget::id).toList();
        }
    }
}
