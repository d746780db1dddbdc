package io.balsa.server.kernel.member;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.balsa.raft.managed.ManagedMember;
import io.balsa.raft.model.Role;
import io.balsa.server.kernel.health.Successors;
import io.balsa.server.kernel.request.FailureCauses;
import io.balsa.server.kernel.runtime.Scheduler;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;

/// Shuts a member down, in this order:
///
/// 1. It transfers leadership, while requests are still forwarded to the next leader.
/// 2. It ends its streams, so that clients move to other members and the ports can drain.
/// 3. The ports close, while the node can still complete the requests in flight.
/// 4. Features finish their work, as a leader uploads the last changes to the backup.
/// 5. The node stops, and then its runtime and whatever else it ran on.
public final class GracefulShutdown {
    private static final Logger LOG = LoggerFactory.getLogger(GracefulShutdown.class);

    private final ManagedMember<?> node;
    private final Supplier<Successors> successors;
    private final Runnable endStreams;
    private final Runnable stop;
    private final long transferNanos;
    private final Scheduler scheduler;
    private final List<Supplier<CompletableFuture<?>>> lastSteps = new CopyOnWriteArrayList<>();

    /// The steps of a shutdown that belong to the owner of the member's ports and threads.
    ///
    /// A step that waits calls `next` when it is done: the server blocks the thread that shuts it
    /// down, and the simulator schedules an event.
    public interface ShutdownSteps {
        /// Waits for a step that has a timeout and never completes exceptionally.
        void await(CompletableFuture<?> step, Runnable next);

        /// Stops accepting calls, waits briefly for those in flight, and closes the client
        /// connections.
        void closePorts(Runnable next);

        /// Closes what the stopped member ran on: its runtime, its peer connections and its disks.
        void releaseResources();
    }

    /// @param endStreams reports the member as not ready, and ends its watches and lock waits
    /// @param stop stops the node, and the services that have threads of their own
    /// @param transferNanos how long to wait for a leadership transfer; 0 for no transfer
    public GracefulShutdown(
            ManagedMember<?> node,
            Supplier<Successors> successors,
            Runnable endStreams,
            Runnable stop,
            long transferNanos,
            Scheduler scheduler) {
        this.node = node;
        this.successors = successors;
        this.endStreams = endStreams;
        this.stop = stop;
        this.transferNanos = transferNanos;
        this.scheduler = scheduler;
    }

    /// Runs `step` after the ports have closed, and before the node stops. It must have a timeout,
    /// and never complete exceptionally.
    public void beforeStop(Supplier<CompletableFuture<?>> step) {
        lastSteps.add(step);
    }

    /// Begins the shutdown.
    ///
    /// @param transfersLeadership false when the whole cluster shuts down
    public void start(boolean transfersLeadership, ShutdownSteps shell) {
        shell.await(
                transferLeadership(transfersLeadership ? transferNanos : 0), () -> drain(shell));
    }

    /// Spares the cluster an election timeout. Completes when the transfer has succeeded, failed or
    /// timed out, or at once if there is nothing to do.
    private CompletableFuture<?> transferLeadership(long timeoutNanos) {

        var state = node.state();
        var isNeeded =
                state.role() instanceof Role.Leader && state.membership().voters().size() > 1;
        if (timeoutNanos == 0 || !isNeeded || node.termination().isDone()) {
            return completedFuture(true);
        }
        var transfer = successors.get().transfer(node.membership());
        var problem =
                transfer.handle((_, failure) ->
                        Optional.ofNullable(failure)
                                .map(cause -> "failed: " + FailureCauses.of(cause).getMessage()));

        return scheduler
                .completeOnTimeout(problem, Optional.of("did not complete in time"), timeoutNanos)
                .thenAccept(
                        found -> found.ifPresent(why -> LOG.info("leadership transfer {}", why)));
    }

    private void drain(ShutdownSteps shell) {
        endStreams.run();
        shell.closePorts(() -> finish(lastSteps.iterator(), shell));
    }

    private void finish(Iterator<Supplier<CompletableFuture<?>>> steps, ShutdownSteps shell) {
        if (steps.hasNext()) {
            shell.await(steps.next().get(), () -> finish(steps, shell));
            return;
        }
        try {
            stopNow();
        } finally {
            shell.releaseResources();
        }
    }

    /// Stops the node without these steps. Pending requests fail.
    public void stopNow() {
        endStreams.run();
        stop.run();
    }
}
