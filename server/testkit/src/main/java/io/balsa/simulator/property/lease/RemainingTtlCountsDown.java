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
/// with its clock, except during its [Interruptions] and the grace period after them. It is what
/// the member would grant the lease if it were elected.
public final class RemainingTtlCountsDown implements Property {
    /// A member counts in whole milliseconds.
    private static final long ROUNDING_MILLIS = 2;

    private final SimulatedCluster cluster;

    private final Interruptions interruptions;

    /// The response that let the lease expire first.
    private final Map<Countdown, Reading> readings = new HashMap<>();

    /// @param deadlineMillis the latest time on the member's clock at which the lease would expire
    private record Reading(long atNanos, long deadlineMillis) {}

    private record Countdown(SimulatedProcess member, long lease, long renewals) {}

    /// Observes the calls of Balsa's API, because etcd's has only seconds.
    public RemainingTtlCountsDown(SimulatedCluster cluster, Interruptions interruptions) {
        this.interruptions = interruptions;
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
            var lease = ((LeaseStatusResponse) response).getLease();
            if (lease.getRemainingMs() == 0
                    || countdown == null
                    || !countdown.equals(countdownOf(countdown.lease))) {
                return;
            }
            var earlier = readings.get(countdown);
            var deadline = nowMillis() + lease.getRemainingMs();
            if (earlier == null || deadline < earlier.deadlineMillis) {
                readings.put(countdown, new Reading(cluster.world().now(), deadline));
            }
            if (earlier != null) {
                judge(countdown, earlier, lease.getRemainingMs(), lease.getTtlMs());
            }
        }

        private void judge(Countdown lease, Reading earlier, long remaining, long ttl) {
            cluster.world().count("leases: the remaining TTL is read again");
            var lost = NANOSECONDS.toMillis(interruptions.nanosSince(process, earlier.atNanos));
            var mayBeGrace = lost > 0 && remaining <= Math.max(ttl / 2, lost);
            var gain = sentAtMillis + remaining - earlier.deadlineMillis - lost;
            if (gain > ROUNDING_MILLIS && !mayBeGrace && member.host().hasAccurateClock()) {
                cluster.world()
                        .fail(
                                RemainingTtlCountsDown.class,
                                "lease %x has gained %d ms at %s without a renewal"
                                        .formatted(lease.lease, gain, member));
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
