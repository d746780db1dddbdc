package io.balsa.simulator.property.lease;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.NANOSECONDS;

import io.balsa.kv.store.command.Command;
import io.balsa.kv.store.command.Command.GrantLease;
import io.balsa.kv.store.lease.Lease;
import io.balsa.raft.model.DiskState;
import io.balsa.simulator.cluster.ClusterSettings;
import io.balsa.simulator.cluster.Ledger;
import io.balsa.simulator.cluster.SimulatedCluster;
import io.balsa.simulator.cluster.SimulatedServer;
import io.balsa.simulator.fault.ClusterFaults;
import io.balsa.simulator.property.Property;
import io.balsa.simulator.world.SimulatedProcess;
import io.balsa.simulator.world.World;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;

/// A leader expires a lease one TTL after it applied the last grant or renewal, whether or not it
/// was the leader then. So elections do not renew leases. A restart does, on that member.
///
/// Three delays are allowed. The [Interruptions] of that member do not count. After the last one,
/// there is a grace period of half the TTL or their length, but of at most one TTL altogether while
/// it leads. And a leadership transfer holds up its proposals for an election timeout.
///
/// Lateness counts only while the leader is running and has applied its whole log, because it then
/// cannot have proposed the expiry. A leader whose clock has been skewed is not judged.
public final class NoLeaseOutlivesItsTtl implements Property {
    private static final long SAMPLE_NANOS = MILLISECONDS.toNanos(50);

    /// Covers the leader's polling interval and the drift of its clock.
    private static final int LATE_SAMPLES_MAX = 4;

    private final SimulatedCluster cluster;
    private final ClusterFaults faults;
    private final World world;
    private final Interruptions interruptions;
    private final Map<Long, Renewal> leases = new LinkedHashMap<>();
    private long term;
    private long leaderSince;

    /// Since when the present leader has been able to propose without interruption.
    private long stableSince;

    /// A leader does not propose while it transfers its leadership, which its state does not show.
    private boolean isTransferRequested;

    /// The last grant or renewal of a lease.
    private static final class Renewal {
        final Lease lease;
        final long committedAt;
        final Map<SimulatedProcess, Long> appliedAt = new HashMap<>();
        int lateSamples;

        Renewal(Lease lease, long committedAt) {
            this.lease = lease;
            this.committedAt = committedAt;
        }
    }

    /// Observes the leases of all workloads.
    public NoLeaseOutlivesItsTtl(
            SimulatedCluster cluster, ClusterFaults faults, Interruptions interruptions) {
        this.interruptions = interruptions;
        this.faults = faults;
        this.cluster = cluster;
        this.world = cluster.world();
        cluster.ledger().listen(this::onCommit);
        cluster.clientNetwork()
                .observe(call -> {
                    isTransferRequested |=
                            call.method().endsWith("/Transfer")
                                    || call.method().endsWith("/MoveLeader");
                    return null;
                });
        world.time().after(SAMPLE_NANOS, this::sample);
    }

    private void onCommit(Ledger.Commit commit) {
        if (commit.command() instanceof GrantLease grant) {
            record(grant.id());
        } else if (commit.command() instanceof Command.RenewLeases(var ids)) {
            ids.forEach(this::record);
        }
    }

    private void record(long id) {
        var lease = cluster.ledger().store().lease(id);
        var last = leases.get(id);
        if (lease != null && (last == null || last.lease.renewals() != lease.renewals())) {
            leases.put(id, new Renewal(lease, world.now()));
        }
    }

    private void sample() {
        world.time().after(SAMPLE_NANOS, this::sample);
        leases.keySet().removeIf(id -> !cluster.ledger().isAlive(id));
        cluster.members().stream().filter(SimulatedServer::isUp).forEach(this::recordApplied);
        var leader = cluster.leader();
        if (leader != null && leader.state().term() != term) {
            term = leader.state().term();
            leaderSince = world.now();
            stableSince = world.now();
        } else if (leader == null || !canPropose(leader)) {
            stableSince = world.now();
        } else if (leader.host().hasAccurateClock()
                && leader.state().appliedIndex() == leader.state().lastEntry().index()) {
            leases.values().forEach(renewal -> judge(renewal, leader));
        }
    }

    private void recordApplied(SimulatedServer member) {
        for (var renewal : leases.values()) {
            var applied = member.running().replica().lease(renewal.lease.id());
            if (applied != null && applied.renewals() == renewal.lease.renewals()) {
                renewal.appliedAt.putIfAbsent(member.running().process(), world.now());
            }
        }
    }

    private static boolean canPropose(SimulatedServer leader) {
        return !leader.isStopping()
                && !leader.running().process().control().isPaused()
                && leader.state().disk() == DiskState.WRITABLE
                && leader.state().membership().isVoter(leader.id());
    }

    private void judge(Renewal renewal, SimulatedServer leader) {
        var appliedAt = renewal.appliedAt.get(leader.running().process());
        if (appliedAt == null) {
            return;
        }
        // As a double, because a TTL may be centuries.
        var ttl = (double) MILLISECONDS.toNanos(renewal.lease.ttlMillis());
        var process = leader.running().process();
        var lost = (double) interruptions.nanosSince(process, appliedAt);
        var calmSince = (double) Math.max(stableSince, interruptions.lastEnd(process));
        var ownEnd = appliedAt + ttl + lost;
        // A follower cannot tell why its leader is late, so it may have used none of its grace.
        var lostAsLeader = (double) interruptions.nanosSince(process, leaderSince);
        var graceStart = Math.max(ownEnd, leaderSince + lostAsLeader);
        var graceEnd = Math.min(graceStart + ttl, calmSince + Math.max(ttl / 2, lost));
        var deadline =
                Math.clamp(
                        Math.max(ownEnd, graceEnd),
                        calmSince,
                        Math.max(calmSince, (double) appliedAt) + ttl);
        if (isTransferRequested || faults.hasDeposedALeader()) {
            deadline += MILLISECONDS.toNanos(ClusterSettings.ELECTION_MILLIS_MAX);
        }
        var contactAt = world.now() - leader.state().leaderContactAgeNanos();
        renewal.lateSamples = contactAt > deadline ? renewal.lateSamples + 1 : 0;
        if (renewal.lateSamples == 1 && renewal.committedAt < leaderSince) {
            world.count("leases: due under a new leader");
        }
        if (renewal.lateSamples > LATE_SAMPLES_MAX) {
            world.fail(
                    getClass(),
                    "lease %x with a TTL of %d ms is alive after %d ms; %s has led for %d ms"
                            .formatted(
                                    renewal.lease.id(),
                                    renewal.lease.ttlMillis(),
                                    millisSince(renewal.committedAt),
                                    leader,
                                    millisSince(leaderSince)));
        }
    }

    private long millisSince(long nanos) {
        return NANOSECONDS.toMillis(world.now() - nanos);
    }
}
