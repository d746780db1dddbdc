package io.balsa.raft.testkit.simulation;

import io.balsa.raft.core.MemberId;
import io.balsa.raft.testkit.world.SimulatedMachine;
import io.balsa.raft.testkit.world.SimulatedNetwork;

import org.jspecify.annotations.Nullable;

import java.util.List;

/// A process on a simulated machine, as a [FaultInjector] sees it.
public interface FaultTarget {
    /// Its id on the network.
    MemberId id();

    SimulatedMachine machine();

    /// Starts the process unless it is running.
    void start();

    /// Starts it unless it is running, and lets it crash after this many disk operations.
    void startAndFail(int operations);

    void crash();

    /// Crashes it during one of its next disk operations.
    void crashInOperation(int number);

    /// Crashes it. At its next start it finds that its data is gone.
    void loseDisk();

    void pause();

    void resume();

    /// From now on, this share of its disk reads fails.
    void failReads(double share);

    void restoreReads();

    /// The processes of one simulation.
    interface Cluster {
        List<? extends FaultTarget> members();

        /// A process that leads; null if there is none.
        @Nullable FaultTarget leader();

        /// Whether the others have everything that `member` has acknowledged.
        boolean canSpareDiskOf(MemberId member);

        SimulatedNetwork network();

        /// Records and counts an event.
        void note(String what);

        default List<MemberId> ids() {
            return members().stream().map(FaultTarget::id).toList();
        }
    }
}
