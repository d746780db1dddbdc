package io.balsa.simulator.property.storage;

import io.balsa.simulator.cluster.SimulatedCluster;
import io.balsa.simulator.network.CallObserver;
import io.balsa.simulator.property.Property;
import io.grpc.Status;

/// A call fails for an unreadable value only at a member whose disk has had read errors or
/// corruption. In particular, cleaning removes no value that a client can still be sent.
public record ValuesStayReadable(SimulatedCluster cluster) implements Property {
    /// Starts observing the calls of a cluster.
    public static ValuesStayReadable of(SimulatedCluster cluster) {
        var property = new ValuesStayReadable(cluster);
        cluster.clientNetwork()
                .observe(call ->
                        new CallObserver() {
                            @Override
                            public void onClose(Status status) {
                                if (String.valueOf(status.getDescription())
                                        .contains("cannot read a value")) {
                                    property.onUnreadable(call, status);
                                }
                            }
                        });
        return property;
    }

    private void onUnreadable(CallObserver.Start call, Status status) {
        var member = cluster.memberAt(call.address());
        cluster.world().count("storage: a call fails for an unreadable value");
        if (member != null && !member.mayLackValues()) {
            cluster.world()
                    .fail(
                            getClass(),
                            "%s at %s, whose disk is intact: %s"
                                    .formatted(call.method(), member, status.getDescription()));
        }
    }

    /// Reads all that cleaning has left.
    @Override
    public void check() {
        ReplicaContent.verify(cluster, getClass());
    }
}
