package io.balsa.raft.host;

import io.balsa.raft.node.PeerTransport;
import io.balsa.raft.node.hosting.MemoryBudget;
import io.balsa.raft.node.hosting.Permits;
import io.balsa.raft.node.hosting.RateLimiter;
import io.balsa.raft.node.runtime.NodeRuntime;

import java.util.concurrent.atomic.AtomicInteger;

/// What the replicas of a host share.
///
/// @param link the link between hosts, which carries the messages of all groups
/// @param leaders the number of replicas that lead their group
record Shared(
        NodeRuntime runtime,
        GroupScheduler scheduler,
        PeerTransport.Link link,
        Peers peers,
        Permits elections,
        Permits electionRetries,
        Permits creations,
        Permits transfers,
        RateLimiter transferRate,
        MemoryBudget memory,
        AtomicInteger leaders) {
    private static final int ELECTIONS_PER_RETRY = 4;

    static Shared of(
            HostSetup<?> setup, NodeRuntime runtime, PeerTransport.Link link, Peers peers) {
        var transfer = setup.groups().snapshots().transfer();
        return new Shared(
                runtime,
                new GroupScheduler(runtime),
                link,
                peers,
                new Permits(setup.options().electionsMax()),
                new Permits(Math.ceilDiv(setup.options().electionsMax(), ELECTIONS_PER_RETRY)),
                new Permits(setup.options().electionsMax()),
                new Permits(transfer.transfersMax()),
                new RateLimiter(transfer.bytesPerSecondMax(), transfer.windowBytes()),
                new MemoryBudget(setup.options().memoryBytesMax()),
                new AtomicInteger());
    }
}
