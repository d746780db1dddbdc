package io.balsa.raft.host;

import static java.util.Objects.requireNonNull;

import io.balsa.base.Lane;
import io.balsa.raft.RaftException;
import io.balsa.raft.RaftState;
import io.balsa.raft.core.Timing;
import io.balsa.raft.model.GroupId;
import io.balsa.raft.model.MemberId;

import org.jspecify.annotations.Nullable;

import java.nio.ByteBuffer;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.SortedMap;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.Collectors;

/// Transfers leadership away from this host: to hosts with a higher priority, to hosts with the
/// same priority and fewer leaders, and to any host while this one is drained.
///
/// Each host decides alone, from the leader counts in the pings. Several may pick the same target,
/// so a round is limited in size, and the next waits until the counts reflect it. Small differences
/// are tolerated, because a transfer interrupts its group's writes. Rounds run on the balancer's
/// lane.
final class LeaderBalancer {
    private static final int TRANSFERS_PER_ROUND_MAX = 256;

    /// Leader counts may differ by one, or by this fraction.
    private static final int TOLERANCE_DIVISOR = 20;

    /// A drain fails after this many maximum election timeouts without progress.
    private static final int DRAIN_TIMEOUT_ELECTIONS = 10;

    private static final int GROUPS_NAMED_MAX = 10;

    private final HostSetup<?> setup;
    private final HostResources shared;
    private final Replicas<?> replicas;
    private final Timing timing;
    private final Lane lane;
    private final QuorumCheck quorums;
    private final Queue<CompletableFuture<Void>> drains = new ConcurrentLinkedQueue<>();
    private volatile boolean isDraining;
    private volatile RaftException.@Nullable Stopped end;

    /// The fewest leaders and groups without a quorum during the pending drains, and when they fail
    /// unless that decreases.
    private int obstaclesMin = Integer.MAX_VALUE;

    private long drainExpiry;

    LeaderBalancer(
            HostSetup<?> setup, HostResources shared, Replicas<?> replicas, long incarnation) {
        quorums = new QuorumCheck(shared, replicas, incarnation);
        this.setup = setup;
        this.shared = shared;
        this.replicas = replicas;
        timing = setup.groups().timing();
        lane = shared.runtime().nonBlockingLane("balancer", this::run);
    }

    void start() {
        lane.wake();
    }

    CompletableFuture<Void> drain() {
        var drained = new CompletableFuture<Void>();
        isDraining = true;
        quorums.reset();
        drains.add(drained);
        lane.wake();
        if (end != null) {
            endDrains(end);
        }
        return drained;
    }

    void undrain() {
        isDraining = false;
        endDrains(new CancellationException("the host was undrained"));
    }

    /// This host's priority, as it tells the others. It is 0 while a majority finds it slow.
    int priority() {
        if (isDraining) {
            return Ping.DRAINING;
        }
        var peers = shared.peers();
        var isSlow = 2 * peers.roundTrips().fasterPeers().size() > peers.liveHosts().size();
        return isSlow ? 0 : setup.groups().options().priority();
    }

    private void run() {
        var now = shared.runtime().now();
        var isCalm = !shared.budgets().hasWaitingElections() && shared.creations().waiting() == 0;
        if (isDraining || (setup.options().balancesLeaders() && isCalm)) {
            new Round(now).run();
        }
        pollDrains(now);
        lane.wakeAt(now + (drains.isEmpty() ? timing.electionMinNanos() : timing.heartbeatNanos()));
    }

    private void pollDrains(long now) {
        if (drains.isEmpty()) {
            obstaclesMin = Integer.MAX_VALUE;
            return;
        }
        var leaders = shared.leaders().get();
        if (leaders > 0) {
            quorums.reset();
        }
        var lacking = quorums.poll();
        if (leaders + lacking.size() == 0) {
            endDrains(null);
        } else if (leaders + lacking.size() < obstaclesMin) {
            obstaclesMin = leaders + lacking.size();
            drainExpiry = now + DRAIN_TIMEOUT_ELECTIONS * timing.electionMaxNanos();
        } else if (now >= drainExpiry) {
            obstaclesMin = Integer.MAX_VALUE;
            endDrains(new RaftException.TimedOut(obstacle(leaders, lacking)));
        }
    }

    private String obstacle(int leaders, List<GroupId> lacking) {
        var groups =
                leaders == 0
                        ? lacking.stream()
                        : replicas.running().stream()
                                .filter(replica -> replica.state().isLeader())
                                .map(HostedReplica::group);
        var problem =
                leaders == 0
                        ? "is needed for the quorum of " + lacking.size()
                        : "still leads " + leaders;
        return ("host %s %s groups, such as %s: they need more voters that work,"
                        + " on live hosts that are not drained")
                .formatted(
                        setup.id(),
                        problem,
                        groups.limit(GROUPS_NAMED_MAX).map(GroupId::value).toList());
    }

    QuorumCheck quorums() {
        return quorums;
    }

    /// Handles a message of another host's [QuorumCheck].
    void receive(MemberId host, byte kind, ByteBuffer bytes) {
        if (kind == QuorumCheck.RESPONSE || (kind == QuorumCheck.REQUEST && !isDraining)) {
            quorums.receive(host, kind, bytes);
        }
    }

    private void endDrains(@Nullable Exception failure) {
        for (var next = drains.poll(); next != null; next = drains.poll()) {
            var drained = next;
            shared.runtime()
                    .callBack(() -> {
                        if (failure == null) {
                            drained.complete(null);
                        } else {
                            drained.completeExceptionally(failure);
                        }
                    });
        }
    }

    void close(RaftException.Stopped reason) {
        end = reason;
        lane.close();
        endDrains(reason);
    }

    /// One round, with the leader counts that its transfers will result in.
    private final class Round {
        private final long now;
        private final int priority = priority();
        private final SortedMap<MemberId, Ping> hosts = shared.peers().stableHosts();
        private final Map<MemberId, Integer> added = new HashMap<>();
        private final int leaders = shared.leaders().get();
        private int transfers;

        Round(long now) {
            this.now = now;
        }

        void run() {
            if (leaders == 0 || hosts.keySet().stream().noneMatch(this::isBetter)) {
                return;
            }
            var byQuiescence =
                    replicas.running().stream()
                            .collect(Collectors.partitioningBy(HostedReplica::isQuiescent));
            transfer(requireNonNull(byQuiescence.get(true))); // They have no writes to interrupt.
            transfer(requireNonNull(byQuiescence.get(false)));
        }

        private void transfer(List<? extends HostedReplica<?>> candidates) {
            for (var replica : candidates) {
                var target = transfers < TRANSFERS_PER_ROUND_MAX ? target(replica) : null;
                if (target != null && replica.beginTransfer(now, 2 * timing.electionMaxNanos())) {
                    transfers++;
                    added.merge(ReplicaIds.hostOf(target), 1, Integer::sum);
                    var unused = replica.node().membership().transferLeadership(target);
                }
            }
        }

        /// The voter that should lead instead; null if there is none, or this host does not lead.
        private @Nullable MemberId target(HostedReplica<?> replica) {
            var state = replica.state();
            return state.followers().entrySet().stream()
                    .filter(follower -> follower.getValue().progress().canLead())
                    .filter(follower -> replica.isQuiescent() || responds(follower.getValue()))
                    .map(Map.Entry::getKey)
                    .filter(state.membership()::isVoter)
                    .filter(voter -> isBetter(ReplicaIds.hostOf(voter)))
                    .min(Comparator.comparing(ReplicaIds::hostOf, preference()))
                    .orElse(null);
        }

        /// A replica may have stopped although its host is live.
        private boolean responds(RaftState.FollowerStatus follower) {
            return follower.contactAgeNanos() < timing.electionMaxNanos();
        }

        private Comparator<MemberId> preference() {
            return Comparator.<MemberId>comparingInt(host -> -priorityOf(host))
                    .thenComparingInt(this::leadersOf);
        }

        private boolean isBetter(MemberId host) {
            var theirs = priorityOf(host);
            if (theirs == Ping.DRAINING || theirs != priority) {
                return theirs > priority;
            }
            var own = leaders - transfers;
            return own - leadersOf(host) > Math.max(1, own / TOLERANCE_DIVISOR);
        }

        private int priorityOf(MemberId host) {
            var ping = hosts.get(host);
            return ping == null ? Ping.DRAINING : ping.priority();
        }

        private int leadersOf(MemberId host) {
            return requireNonNull(hosts.get(host)).leaders() + added.getOrDefault(host, 0);
        }
    }
}
