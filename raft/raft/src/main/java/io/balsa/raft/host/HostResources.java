package io.balsa.raft.host;

import io.balsa.base.LaneRuntime;
import io.balsa.raft.net.PeerTransport;
import io.balsa.raft.node.limit.Permits;
import io.balsa.raft.node.space.SharedDisk;

import java.io.IOException;
import java.util.concurrent.atomic.AtomicInteger;

/// What the replicas of a host share.
///
/// @param runtime for the host's own lanes; it stops the host if one of them fails
/// @param threads for the lanes of replicas, which come and go, and fail alone
/// @param link the link between hosts, which carries the messages of all groups
/// @param leaders the number of replicas that lead their group
record HostResources(
        LaneRuntime runtime,
        LaneRuntime threads,
        GroupScheduler scheduler,
        PeerTransport.Link link,
        Peers peers,
        HostBudgets budgets,
        SharedDisk disk,
        Permits creations,
        AtomicInteger leaders) {
    static HostResources of(
            HostSetup<?> setup, LaneRuntime runtime, PeerTransport.Link link, Peers peers)
            throws IOException {
        var environment = setup.environment();
        var disk =
                new SharedDisk(environment.disk().directory("space"), environment.segmentBytes());
        environment.resources().add(disk).start(runtime);
        var options = setup.options();
        return new HostResources(
                runtime,
                setup.environment().runtime(),
                new GroupScheduler(runtime),
                link,
                peers,
                new HostBudgets(options),
                disk,
                new Permits(options.electionsMax()),
                new AtomicInteger());
    }
}
