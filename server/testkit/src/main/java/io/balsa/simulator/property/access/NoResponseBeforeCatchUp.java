package io.balsa.simulator.property.access;

import io.balsa.simulator.cluster.SimulatedCluster;
import io.balsa.simulator.network.CallObserver;
import io.balsa.simulator.property.Property;

import org.jspecify.annotations.Nullable;

/// After a start, a member serves no client from a state older than its [CatchUpTargets], not even
/// `root`. While it replays the log it has obsolete users, and a backup of it may be empty.
public final class NoResponseBeforeCatchUp implements Property {
    private final SimulatedCluster cluster;
    private final CatchUpTargets targets;

    public NoResponseBeforeCatchUp(SimulatedCluster cluster, CatchUpTargets targets) {
        this.cluster = cluster;
        this.targets = targets;
        cluster.clientNetwork().observe(this::observe);
    }

    private @Nullable CallObserver observe(CallObserver.Start call) {
        if (Requirement.isPublic(call.method())) {
            return null;
        }
        if (obsoleteState(call.address()) != null) {
            cluster.world().count("users: a call to a member that has not caught up");
        }
        return new CallObserver() {
            @Override
            public void onSent(Object response) {
                checkState(call);
            }
        };
    }

    private void checkState(CallObserver.Start call) {
        var state = obsoleteState(call.address());
        if (state != null) {
            cluster.world()
                    .fail(
                            getClass(),
                            "%s served %s to %s at %s, before it had caught up to %s"
                                    .formatted(
                                            cluster.memberAt(call.address()),
                                            call.method(),
                                            call.client(),
                                            state,
                                            targets.of(call.address())));
        }
    }

    /// Null if the member has caught up, or is down.
    private CatchUpTargets.@Nullable State obsoleteState(String address) {
        var member = cluster.memberAt(address);
        if (member == null || !member.isUp()) {
            return null;
        }
        var state = CatchUpTargets.State.of(member.running().replica());
        return state.isBefore(targets.of(address)) ? state : null;
    }
}
