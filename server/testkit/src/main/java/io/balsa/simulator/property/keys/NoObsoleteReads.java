package io.balsa.simulator.property.keys;

import static java.util.Objects.requireNonNull;

import io.balsa.raft.model.MemberId;
import io.balsa.simulator.cluster.SimulatedCluster;
import io.balsa.simulator.cluster.SimulatedServer;
import io.balsa.simulator.network.CallObserver;
import io.balsa.simulator.property.Property;
import io.balsa.wire.etcd.KVGrpc;
import io.balsa.wire.etcd.RangeResponse;

import org.jspecify.annotations.Nullable;

import java.util.HashMap;
import java.util.Map;

/// A member serves no read from the states that it passes while it catches up after a start. Even a
/// serializable read sees all that was committed before that start.
public final class NoObsoleteReads implements Property {
    private final SimulatedCluster cluster;

    /// The cluster's revision when a member last started.
    private final Map<Replica, Long> revisionsAtStart = new HashMap<>();

    /// A machine that gets an older copy of its data may be an earlier member again.
    private record Replica(String address, MemberId id) {}

    public NoObsoleteReads(SimulatedCluster cluster) {
        this.cluster = cluster;
        cluster.onStart(this::onStart);
        cluster.clientNetwork().observe(this::observe);
    }

    private void onStart(SimulatedServer member) {
        revisionsAtStart.put(
                new Replica(member.address(), member.id()), cluster.ledger().revision());
    }

    private @Nullable CallObserver observe(CallObserver.Start call) {
        if (!call.method().equals(KVGrpc.getRangeMethod().getFullMethodName())) {
            return null;
        }
        return new CallObserver() {
            @Override
            public void onSent(Object response) {
                check(call.address(), ((RangeResponse) response).getHeader().getRevision());
            }
        };
    }

    private void check(String address, long revision) {
        var member = requireNonNull(cluster.memberAt(address));
        var needed = revisionsAtStart.getOrDefault(new Replica(address, member.id()), 0L);
        if (revision < needed) {
            cluster.world()
                    .fail(
                            getClass(),
                            "%s started at revision %d, and serves revision %d"
                                    .formatted(member, needed, revision));
        }
    }
}
