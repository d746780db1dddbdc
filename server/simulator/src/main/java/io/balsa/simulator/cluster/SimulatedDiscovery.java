package io.balsa.simulator.cluster;

import static java.util.Objects.requireNonNull;
import static java.util.concurrent.TimeUnit.MILLISECONDS;

import io.balsa.raft.testkit.checker.Violation;
import io.balsa.server.service.join.ClusterDiscovery;
import io.balsa.server.service.join.PeerNetwork;
import io.balsa.simulator.world.SimulatedProcess;
import io.balsa.wire.v1.JoinRequest;
import io.balsa.wire.v1.JoinResponse;

import java.util.function.Consumer;

/// The process of a member with join addresses and no data, until it knows who it is.
record SimulatedDiscovery(SimulatedProcess process, ClusterDiscovery discovery, boolean listens) {
    /// The longest time from the result until it is stored.
    private static final long OPENING_NANOS_MAX = MILLISECONDS.toNanos(200);

    static SimulatedDiscovery start(
            SimulatedServer server,
            PeerNetwork network,
            Consumer<ClusterDiscovery.Result> onResult) {
        var process = server.host().boot();
        var config = server.config();
        var self = requireNonNull(config.applicant(""));
        var priority = config.raft().options().priority();
        var discovery =
                new ClusterDiscovery(process, network, self, priority, process.random().nextLong());
        var world = server.world();
        world.whenDone(
                discovery.start(),
                (result, failure) -> {
                    if (result == null) {
                        world.fail(
                                new Violation("MembersStart", server + " cannot join: " + failure));
                    } else {
                        process.schedule(
                                () -> onResult.accept(result),
                                process.random().nextLong(OPENING_NANOS_MAX));
                    }
                });
        return new SimulatedDiscovery(process, discovery, self.expectedVoters() > 0);
    }

    void serve(JoinRequest request, Consumer<JoinResponse> respond) {
        if (listens) {
            process.execute(() -> respond.accept(discovery.serve(request)));
        }
    }
}
