package io.balsa.simulator.property.autopilot;

import static java.util.Objects.requireNonNull;
import static java.util.concurrent.TimeUnit.MILLISECONDS;

import io.balsa.raft.model.MemberId;
import io.balsa.raft.model.Membership;
import io.balsa.raft.peer.Identity;
import io.balsa.simulator.cluster.SimulatedCluster;
import io.balsa.simulator.cluster.SimulatedServer;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;

/// Records the changes of a cluster's membership, with what was true of its members at the time.
public final class AutomaticChanges {
    private static final long POLL_NANOS = MILLISECONDS.toNanos(25);

    /// Less than any member's election timeout.
    private static final long SILENCE_NANOS = MILLISECONDS.toNanos(150);

    private final SimulatedCluster cluster;
    private final Map<Identity, Start> starts = new HashMap<>();
    private final Map<MemberId, Long> silentAt = new HashMap<>();
    private final List<Change> changes = new ArrayList<>();
    private @Nullable Long clusterId;
    private Membership before = Membership.NONE;

    /// When a leader last had no change in progress. A hanging disk can hold one up for long.
    private long settledAt;

    /// The first start of a member.
    record Start(SimulatedServer machine, long nanos) {}

    /// @param start null if it has never started
    /// @param silentNanosAgo how long before its removal began it last did not respond to the
    ///   leader, or there was no leader
    /// @param mayHaveSuccessor whether another process may have asked for its name or address
    record Departure(
            MemberId member,
            @Nullable Start start,
            long silentNanosAgo,
            boolean mayHaveSuccessor) {}

    /// From one committed membership that is not joint to the next.
    record Change(long nanos, Membership before, Membership after, List<Departure> departures) {}

    /// Call it before the members start.
    public AutomaticChanges(SimulatedCluster cluster) {
        this.cluster = cluster;
        var _ = cluster.memberships();
        cluster.onStart(member ->
                starts.putIfAbsent(
                        requireNonNull(member.identity()),
                        new Start(member, cluster.world().now())));
        cluster.ledger()
                .listenToReplicas(
                        (member, _, _) -> clusterId = requireNonNull(member.identity()).cluster());
        cluster.world().afterEachEvent(this::recordChange);
        poll();
    }

    private void poll() {
        var now = cluster.world().now();
        var leader = cluster.leader();
        if (leader != null && leader.state().membership().equals(before)) {
            settledAt = now;
        }
        for (var id : cluster.memberships().latest().members()) {
            var follower = leader == null ? null : leader.state().followers().get(id);
            var isLeader = leader != null && leader.id().equals(id);
            if (!isLeader && (follower == null || follower.contactAgeNanos() > SILENCE_NANOS)) {
                silentAt.put(id, now);
            }
        }
        cluster.world().time().after(POLL_NANOS, this::poll);
    }

    /// Two changes can be closer together than two polls.
    private void recordChange() {
        var now = cluster.world().now();
        var latest = cluster.memberships().latest();
        if (clusterId != null && !latest.isJoint() && !latest.equals(before)) {
            var gone = new TreeSet<>(before.members());
            gone.removeAll(latest.members());
            changes.add(
                    new Change(now, before, latest, gone.stream().map(this::departure).toList()));
            before = latest;
        }
    }

    private Departure departure(MemberId id) {
        var start = startOf(id);
        var mayHaveSuccessor =
                start == null
                        || !start.machine.id().equals(id)
                        || !cluster.ledger().store().members().containsKey(id)
                        || cluster.members().stream().anyMatch(each -> isTwin(each, start.machine));
        var silentNanosAgo = settledAt - silentAt.getOrDefault(id, 0L);
        return new Departure(id, start, silentNanosAgo, mayHaveSuccessor);
    }

    private static boolean isTwin(SimulatedServer one, SimulatedServer other) {
        return !one.equals(other)
                && !one.isSwitchedOff()
                && one.config().name().equals(other.config().name());
    }

    /// Null if it has never started.
    @Nullable Start startOf(MemberId id) {
        return clusterId == null ? null : starts.get(new Identity(clusterId, id));
    }

    List<Change> changes() {
        return changes;
    }

    SimulatedCluster cluster() {
        return cluster;
    }
}
