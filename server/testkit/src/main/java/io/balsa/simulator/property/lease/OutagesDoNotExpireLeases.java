package io.balsa.simulator.property.lease;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.NANOSECONDS;

import io.balsa.kv.store.command.Command;
import io.balsa.kv.store.command.Command.CheckpointLeases;
import io.balsa.kv.store.command.Command.GrantLease;
import io.balsa.kv.store.model.KvResult.LeaseResult;
import io.balsa.raft.model.Role;
import io.balsa.simulator.cluster.ClusterSettings;
import io.balsa.simulator.cluster.Ledger;
import io.balsa.simulator.cluster.SimulatedCluster;
import io.balsa.simulator.cluster.SimulatedServer;
import io.balsa.simulator.property.Property;
import io.balsa.simulator.world.Host;
import io.balsa.simulator.world.World;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// Time without a running leader is not held against a lease. If one was alive when such an outage
/// began, it keeps the time that it had left. After a long outage it has at least half as long as
/// that has lasted, up to its TTL, so that a client that backs off can still renew it.
///
/// It is not judged once a member's clock has been skewed.
public final class OutagesDoNotExpireLeases implements Property {
    private static final long SAMPLE_MILLIS = 50;

    /// Members notice an outage late, because heartbeats may still be in flight.
    private static final long UNNOTICED_MILLIS = ClusterSettings.ELECTION_MILLIS_MAX;

    private static final long NONE = -1;

    private final SimulatedCluster cluster;
    private final World world;
    private final List<Host> hosts = new ArrayList<>();
    private final Map<Long, Promise> promises = new HashMap<>();
    private long outageSince = NONE;

    /// What a lease is owed since its last renewal, in milliseconds.
    private static final class Promise {
        final long ttl;
        long ttlEnd;

        /// 0 until the lease has seen an outage.
        long aliveUntil;

        Promise(long now, long ttl) {
            this.ttl = ttl;
            this.ttlEnd = now + ttl;
        }
    }

    /// Observes the leases of all workloads.
    public OutagesDoNotExpireLeases(SimulatedCluster cluster) {
        this.cluster = cluster;
        this.world = cluster.world();
        cluster.onStart(member -> hosts.add(member.host()));
        cluster.ledger().listen(this::onCommit);
        sample();
    }

    private void sample() {
        world.time().after(MILLISECONDS.toNanos(SAMPLE_MILLIS), this::sample);
        if (cluster.members().stream().anyMatch(OutagesDoNotExpireLeases::leads)) {
            endOutage();
        } else if (outageSince == NONE) {
            outageSince = now();
        }
    }

    private static boolean leads(SimulatedServer member) {
        return member.isUp()
                && member.state().role() instanceof Role.Leader
                && !member.running().process().control().isPaused();
    }

    private void endOutage() {
        var noticed = now() - outageSince - UNNOTICED_MILLIS;
        if (outageSince != NONE && noticed > 0) {
            for (var promise : promises.values()) {
                if (promise.ttlEnd > outageSince) {
                    promise.ttlEnd += noticed;
                    var graceEnd = now() - 2 * SAMPLE_MILLIS + Math.min(promise.ttl, noticed / 2);
                    promise.aliveUntil = Math.max(promise.ttlEnd, graceEnd);
                }
            }
        }
        outageSince = NONE;
    }

    private void onCommit(Ledger.Commit commit) {
        endOutage();
        if (!(commit.result() instanceof LeaseResult)) {
            return;
        }
        switch (commit.command()) {
            case GrantLease grant -> onRenewed(grant.id());
            case Command.RenewLeases(var ids) -> ids.forEach(this::onRenewed);
            case Command.RevokeLease(var id) -> promises.remove(id);
            case CheckpointLeases(var due) -> due.forEach(lease -> judge(lease.id()));
            default -> {}
        }
    }

    private void onRenewed(long id) {
        var lease = cluster.ledger().store().lease(id);
        if (lease != null && !lease.isRevoked()) {
            promises.put(id, new Promise(now(), lease.ttlMillis()));
        }
    }

    private void judge(long id) {
        var promise = cluster.ledger().isAlive(id) ? null : promises.remove(id);
        if (promise == null || promise.aliveUntil == 0) {
            return;
        }
        world.count("leases: expired after an outage");
        if (now() < promise.aliveUntil && hosts.stream().allMatch(Host::hasAccurateClock)) {
            world.fail(
                    getClass(),
                    "lease %x with a TTL of %d ms expired %d ms too soon after an outage"
                            .formatted(id, promise.ttl, promise.aliveUntil - now()));
        }
    }

    private long now() {
        return NANOSECONDS.toMillis(world.now());
    }
}
