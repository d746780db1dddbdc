package io.balsa.simulator.property.lease;

import static java.util.concurrent.TimeUnit.NANOSECONDS;

import io.balsa.simulator.cluster.SimulatedCluster;
import io.balsa.simulator.cluster.SimulatedServer;
import io.balsa.simulator.network.CallObserver;
import io.balsa.simulator.property.Property;
import io.balsa.simulator.world.SimulatedProcess;
import io.balsa.wire.v1.LeaseServiceGrpc;
import io.balsa.wire.v1.LeaseStatusRequest;
import io.balsa.wire.v1.LeaseStatusResponse;

import org.jspecify.annotations.Nullable;

import java.util.HashMap;
import java.util.Map;

/// Until a lease is renewed or the member restarts, the remaining TTL that a member reports falls
/// with its clock. It is what the member would grant the lease if it were elected.
public final class RemainingTtlCountsDown implements Property {
    /// A member counts in whole milliseconds.
    private static final long ROUNDING_MILLIS = 2;

    private final SimulatedCluster cluster;

    /// The latest time on the member's clock at which its earlier responses let the lease expire.
    private final Map<Countdown, Long> deadlineMillis = new HashMap<>();

    private record Countdown(SimulatedProcess member, long lease, long renewals) {}

    /// Observes the calls of Balsa's API, because etcd's has only seconds.
    public RemainingTtlCountsDown(SimulatedCluster cluster) {
        this.cluster = cluster;
        var method = LeaseServiceGrpc.getStatusMethod().getFullMethodName();
        cluster.clientNetwork()
                .observe(call -> {
                    var member =
                            call.method().equals(method) ? cluster.memberAt(call.address()) : null;
                    return member != null && member.isUp() ? new StatusCall(member) : null;
                });
    }

    private final class StatusCall implements CallObserver {
        private final SimulatedServer member;
        private final SimulatedProcess process;
        private final long sentAtMillis;
        private @Nullable Countdown countdown;

        StatusCall(SimulatedServer member) {
            this.member = member;
            this.process = member.running().process();
            this.sentAtMillis = nowMillis();
        }

        @Override
        public void onRequest(Object request) {
            countdown = countdownOf(((LeaseStatusRequest) request).getId());
        }

        @Override
        public void onSent(Object response) {
            var remaining = ((LeaseStatusResponse) response).getLease().getRemainingMillis();
            if (remaining == 0
                    || countdown == null
                    || !countdown.equals(countdownOf(countdown.lease))) {
                return;
            }
            var earlier = deadlineMillis.get(countdown);
            deadlineMillis.merge(countdown, nowMillis() + remaining, Math::min);
            if (earlier != null) {
                cluster.world().count("leases: the remaining TTL is read again");
                var gain = sentAtMillis + remaining - earlier;
                if (gain > ROUNDING_MILLIS) {
                    cluster.world()
                            .fail(
                                    RemainingTtlCountsDown.class,
                                    "lease %x has gained %d ms at %s without a renewal"
                                            .formatted(countdown.lease, gain, member));
                }
            }
        }

        private @Nullable Countdown countdownOf(long id) {
            var lease = cluster.ledger().store().lease(id);
            return lease == null ? null : new Countdown(process, id, lease.renewals());
        }

        private long nowMillis() {
            return NANOSECONDS.toMillis(process.nanoTime());
        }
    }
}
