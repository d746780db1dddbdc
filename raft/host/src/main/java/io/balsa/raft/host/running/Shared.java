package io.balsa.raft.host.running;

import io.balsa.raft.host.HostSetup;
import io.balsa.raft.node.Transport;
import io.balsa.raft.node.hosting.MemoryBudget;
import io.balsa.raft.node.hosting.Permits;
import io.balsa.raft.node.hosting.RateLimiter;
import io.balsa.raft.node.runtime.Lane;
import io.balsa.raft.node.runtime.NodeRuntime;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;

/// What the replicas of a host share.
///
/// @param link the link between hosts, which carries the messages of all groups
/// @param leaders the number of replicas that lead their group
record Shared(
        NodeRuntime runtime,
        GroupScheduler scheduler,
        Transport.Link link,
        Peers peers,
        Permits elections,
        Permits transfers,
        RateLimiter transferRate,
        MemoryBudget memory,
        AtomicInteger leaders) {

    static Shared of(HostSetup<?> setup, Transport.Link link, Peers peers) {
        var transfer = setup.groups().snapshots().transfer();
        return new Shared(
                setup.environment().runtime(),
                new GroupScheduler(setup.environment().runtime()),
                link,
                peers,
                new Permits(setup.options().electionsMax()),
                new Permits(transfer.transfersMax()),
                new RateLimiter(transfer.bytesPerSecondMax(), transfer.windowBytes()),
                new MemoryBudget(setup.options().memoryBytesMax()),
                new AtomicInteger());
    }

    /// Completes after `nanos`.
    CompletableFuture<Void> delay(long nanos) {
        var due = runtime.now() + nanos;
        var elapsed = new CompletableFuture<Void>();
        var timer = new AtomicReference<Lane>();
        Runnable task =
                () -> {
                    if (runtime.now() < due) {
                        timer.get().wakeAt(due);
                    } else {
                        runtime.callBack(() -> elapsed.complete(null));
                    }
                };
        timer.set(scheduler.lane(task, () -> true));
        timer.get().wake();
        return elapsed;
    }
}
