package io.balsa.simulator.property.lease;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.NANOSECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;

import io.balsa.kv.store.command.Command.CheckpointLeases;
import io.balsa.kv.store.command.Command.GrantLease;
import io.balsa.kv.store.command.Command.RevokeLease;
import io.balsa.kv.store.model.KvResult.LeaseResult;
import io.balsa.simulator.cluster.Ledger;
import io.balsa.simulator.cluster.SimulatedCluster;
import io.balsa.simulator.network.CallObserver;
import io.balsa.simulator.property.Property;
import io.balsa.simulator.world.Host;
import io.balsa.simulator.world.World;
import io.balsa.wire.etcd.LeaseGrantResponse;
import io.balsa.wire.etcd.LeaseKeepAliveResponse;
import io.balsa.wire.etcd.LeaseTimeToLiveResponse;
import io.balsa.wire.v1.GrantLeaseResponse;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// A lease lives for its whole TTL, counted from when its client *sent* the last grant or renewal
/// that was acknowledged, unless it is revoked. No client is told that a live lease has expired.
///
/// Time is true time, less the normal drift of clocks. It is not judged once a member's clock has
/// been skewed.
public final class NoLeaseExpiresEarly implements Property {
    /// Members measure leases in whole milliseconds.
    private static final long ROUNDING_NANOS = MILLISECONDS.toNanos(2);

    private final SimulatedCluster cluster;
    private final World world;
    private final List<Host> hosts = new ArrayList<>();
    private final Map<Long, Lifetime> leases = new HashMap<>();

    /// The latest lease with an id.
    private static final class Lifetime {
        final long grantedAt;
        final long ttlMillis;
        long promisedUntil;
        long expiredAt = Long.MAX_VALUE;

        Lifetime(long grantedAt, long ttlMillis) {
            this.grantedAt = grantedAt;
            this.ttlMillis = ttlMillis;
        }
    }

    /// Observes the leases of all workloads.
    public NoLeaseExpiresEarly(SimulatedCluster cluster) {
        this.cluster = cluster;
        this.world = cluster.world();
        cluster.onStart(member -> hosts.add(member.host()));
        cluster.ledger().listen(this::onCommit);
        cluster.clientNetwork()
                .observe(call -> call.method().contains("Lease") ? new LeaseCall() : null);
    }

    private void onCommit(Ledger.Commit commit) {
        if (!(commit.result() instanceof LeaseResult)) {
            return;
        }
        if (commit.command() instanceof GrantLease(var id, var ttlMillis)) {
            leases.put(id, new Lifetime(world.now(), ttlMillis));
        } else if (commit.command() instanceof RevokeLease(var id)) {
            leases.remove(id);
        } else if (commit.command() instanceof CheckpointLeases(var due)) {
            due.forEach(lease -> onCheckpoint(lease.id()));
        }
    }

    private void onCheckpoint(long id) {
        var lease = leases.get(id);
        if (cluster.ledger().isAlive(id)) {
            world.count("leases: a renewal overtakes an expiry");
        } else if (lease != null && lease.expiredAt == Long.MAX_VALUE) {
            world.count("leases: expired");
            world.narrate(() -> "lease %x expires".formatted(id));
            lease.expiredAt = world.now();
            judge(id, lease);
        }
    }

    private void judge(long id, Lifetime lease) {
        if (lease.expiredAt < lease.promisedUntil
                && hosts.stream().allMatch(Host::hasAccurateClock)) {
            var early = NANOSECONDS.toMillis(lease.promisedUntil - lease.expiredAt);
            world.fail(
                    getClass(),
                    "lease %x with a TTL of %d ms expired %d ms early"
                            .formatted(id, lease.ttlMillis, early));
        }
    }

    /// A unary call or a keep-alive stream. Both respond to their requests in order.
    private final class LeaseCall implements CallObserver {
        private final List<Long> sentAt = new ArrayList<>();

        @Override
        public void onRequest(Object request) {
            sentAt.add(world.now());
        }

        @Override
        public void onSent(Object response) {
            var sent = sentAt.removeFirst();
            switch (response) {
                case LeaseGrantResponse grant ->
                        promise(grant.getID(), sent, SECONDS.toMillis(grant.getTTL()));
                case GrantLeaseResponse grant -> promise(grant.getId(), sent, grant.getTtlMs());
                case LeaseKeepAliveResponse renewal when renewal.getTTL() > 0 ->
                        onRenewed(renewal.getID(), sent);
                case LeaseKeepAliveResponse renewal -> onReportedExpired(renewal.getID(), sent);
                case LeaseTimeToLiveResponse status when status.getTTL() < 0 ->
                        onReportedExpired(status.getID(), sent);
                default -> {}
            }
        }

        /// The TTL in the response is rounded to seconds, but a renewal restores the granted one.
        private void onRenewed(long id, long sent) {
            var lease = leases.get(id);
            if (lease != null) {
                world.count("leases: renewed");
                promise(id, sent, lease.ttlMillis);
            }
        }

        private void promise(long id, long sent, long ttlMillis) {
            var lease = leases.get(id);
            if (lease != null) {
                var nanos = MILLISECONDS.toNanos(ttlMillis) / (1 + cluster.hardware().clockDrift());
                lease.promisedUntil =
                        Math.max(lease.promisedUntil, (long) (sent + nanos - ROUNDING_NANOS));
                judge(id, lease);
            }
        }

        private void onReportedExpired(long id, long sent) {
            var lease = leases.get(id);
            world.count("leases: reported as expired");
            if (lease != null && lease.grantedAt < sent && lease.expiredAt == Long.MAX_VALUE) {
                world.fail(
                        NoLeaseExpiresEarly.class,
                        "lease %x is alive, but a client is told that it has expired"
                                .formatted(id));
            }
        }
    }
}
