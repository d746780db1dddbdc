package io.balsa.simulator.property;

import io.balsa.simulator.cluster.SimulatedCluster;
import io.balsa.simulator.network.CallObserver;
import io.grpc.Status;

/// No call ends with the status of a bug, and no member's store diverges from another's.
public record NoInternalErrors(SimulatedCluster cluster) implements Property {
    /// Starts observing the calls of a cluster.
    public static NoInternalErrors of(SimulatedCluster cluster) {
        var property = new NoInternalErrors(cluster);
        cluster.clientNetwork()
                .observe(call ->
                        new CallObserver() {
                            @Override
                            public void onClose(Status status) {
                                property.onClose(call, status);
                            }
                        });
        return property;
    }

    private void onClose(CallObserver.Start call, Status status) {
        if (status.getCode() == Status.Code.INTERNAL) {
            cluster.world()
                    .fail(
                            getClass(),
                            "%s at %s: %s".formatted(call.method(), call.address(), status));
        }
    }

    @Override
    public void check() {
        for (var member : cluster.members()) {
            if (member.isUp() && !member.running().kernel().store().divergedFrom().isEmpty()) {
                cluster.world().fail(getClass(), member + " has diverged from other members");
            }
        }
    }
}
