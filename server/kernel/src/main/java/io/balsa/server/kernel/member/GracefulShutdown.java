package io.balsa.server.kernel.member;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.balsa.raft.model.Role;
import io.balsa.server.kernel.autopilot.Autopilot;
import io.balsa.server.kernel.request.FailureCauses;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/// Shuts a [Member] down, in this order:
///
/// 1. It transfers leadership, while requests are still forwarded to the next leader.
/// 2. It ends its streams, so that clients move to other members and the ports can drain.
/// 3. The ports close, while the node can still complete the requests in flight.
/// 4. If it still leads, it uploads the last changes to the backup.
/// 5. The node stops, and then its runtime and whatever else it ran on.
public record GracefulShutdown(Member member, Autopilot autopilot, ShutdownSteps shell) {
    private static final Logger LOG = LoggerFactory.getLogger(Member.class);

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

    /// @param transferNanos how long to wait for a leadership transfer; 0 for no transfer
    void start(long transferNanos) {
        shell.await(transferLeadership(transferNanos), this::drain);
    }

    /// Spares the cluster an election timeout. Completes when the transfer has succeeded, failed or
    /// timed out, or at once if there is nothing to do.
    private CompletableFuture<?> transferLeadership(long timeoutNanos) {
        var node = member.node();
        var state = node.state();
        var isNeeded =
                state.role() instanceof Role.Leader && state.membership().voters().size() > 1;
        if (timeoutNanos == 0 || !isNeeded || node.termination().isDone()) {
            return completedFuture(true);
        }
        var successor = autopilot.successor();
        var transfer =
                successor == null
                        ? node.membership().transferLeadershipIfLeader()
                        : node.membership().transferLeadership(successor);
        var problem =
                transfer.handle((_, failure) ->
                        Optional.ofNullable(failure)
                                .map(cause -> "failed: " + FailureCauses.of(cause).getMessage()));
        var scheduler = member.environment().runtime().scheduler();
        return scheduler
                .completeOnTimeout(problem, Optional.of("did not complete in time"), timeoutNanos)
                .thenAccept(
                        found -> found.ifPresent(why -> LOG.info("leadership transfer {}", why)));
    }

    private void drain() {
        member.endStreams();
        var backup = member.backups();
        shell.closePorts(
                backup == null ? this::stop : () -> shell.await(backup.flush(), this::stop));
    }

    private void stop() {
        try {
            member.close();
        } finally {
            shell.releaseResources();
        }
    }
}
