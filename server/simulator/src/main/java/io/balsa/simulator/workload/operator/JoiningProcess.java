package io.balsa.simulator.workload.operator;

import io.balsa.raft.transport.Identity;
import io.balsa.server.service.join.PeerNetwork;
import io.balsa.server.service.membership.Address;
import io.balsa.server.service.runtime.Scheduler;
import io.balsa.simulator.cluster.JoinNetwork;
import io.balsa.simulator.cluster.SimulatedServer;
import io.balsa.simulator.workload.WorkloadContext;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/// What runs on a new machine until it knows its id. It loses messages, crashes before and after it
/// has been given the id, and is restarted.
///
/// @param step how it joins
/// @param isWanted false once it is no longer to be restarted
record JoiningProcess(
        WorkloadContext context, SimulatedServer machine, Step step, BooleanSupplier isWanted) {
    private static final double LOSS_RATE = 0.1;

    /// A way to get an identity.
    @FunctionalInterface
    interface Step {
        CompletableFuture<Identity> start(
                Scheduler clock, PeerNetwork network, List<Address> peers);
    }

    /// @param onJoined receives each identity that it is given, also one that a crash then loses
    /// @param onEnd runs when an identity has survived, or the process is no longer wanted
    void start(Consumer<Identity> onJoined, Runnable onEnd) {
        var cluster = context.cluster();
        var peers =
                cluster.members().stream()
                        .filter(member -> !member.equals(machine))
                        .map(member -> member.config().node().advertised())
                        .toList();
        var process = cluster.newClient("the joining " + machine);
        var network = new JoinNetwork(cluster, context.random(), LOSS_RATE);
        var identity = step.start(process.process(), network, peers);
        var end = new CompletableFuture<Boolean>();
        var world = context.world();
        world.time()
                .after(context.drawNanos(context.oneIn(3) ? 5 : 2_000), () -> end.complete(false));
        world.whenDone(
                identity,
                (learned, _) -> {
                    if (learned != null) {
                        onJoined.accept(learned);
                    }
                    end.complete(learned != null && !context.oneIn(4));
                });
        world.whenDone(
                end,
                (isStored, _) -> {
                    process.crash();
                    if (Boolean.TRUE.equals(isStored)) {
                        world.count("membership: a process has joined");
                        onEnd.run();
                    } else if (!isWanted.getAsBoolean()) {
                        onEnd.run();
                    } else {
                        world.count("membership: a joining process has crashed");
                        world.time().after(context.drawNanos(20), () -> start(onJoined, onEnd));
                    }
                });
    }
}
