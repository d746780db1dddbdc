package io.balsa.cli.cluster;

import static java.util.concurrent.TimeUnit.MILLISECONDS;

import io.balsa.cli.member.CommandLineClient;
import io.balsa.cli.terminal.CommandLineFailure;
import io.balsa.client.admin.Follower;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.locks.LockSupport;

/// Explains at once why a promotion or a transfer would time out. The leader decides what is safe.
final class MembershipChangeChecks {
    private static final Duration TIMEOUT = Duration.ofSeconds(2);

    private static final long PERIOD_NANOS = MILLISECONDS.toNanos(50);

    private MembershipChangeChecks() {}

    /// Polls all members until one is the leader or knows it. A newly elected leader has had no
    /// contact with its followers yet, so this also waits briefly for that.
    ///
    /// @throws CommandLineFailure if no leader is found in time
    static ClusterStatus poll(CommandLineClient client, Duration time) {
        return poll(client, time, 0);
    }

    /// Waits for a leader of this term or a later one.
    static ClusterStatus poll(CommandLineClient client, Duration time, long term) {
        client.awaitCluster();
        var start = System.nanoTime();
        while (true) {
            var clusterStatus =
                    client.await("looking for the leader", ClusterStatus.of(client, TIMEOUT));
            var waited = Duration.ofNanos(System.nanoTime() - start);
            if (clusterStatus.statuses().stream()
                    .anyMatch(status -> status.hasLeader() && status.term() >= term)) {
                if (hasContactWithAll(clusterStatus) || waited.compareTo(TIMEOUT) > 0) {
                    return clusterStatus;
                }
            } else if (waited.compareTo(time) > 0) {
                throw noLeader(clusterStatus);
            }
            LockSupport.parkNanos(PERIOD_NANOS);
        }
    }

    private static boolean hasContactWithAll(ClusterStatus clusterStatus) {
        return clusterStatus.leader().stream()
                .flatMap(leader -> leader.membership().members().stream())
                .allMatch(member ->
                        clusterStatus.isLeader(member.id())
                                || member.follower().flatMap(Follower::lastContact).isPresent());
    }

    /// A learner that is down would delay its promotion, and later count as a voter.
    static void promotion(
            CommandLineClient client, ClusterStatus clusterStatus, List<Long> learners) {
        for (var id : learners) {
            if (clusterStatus.member(id).filter(member -> !member.isVoter()).isPresent()) {
                checkReachable(client, clusterStatus, id, "catch up");
            }
        }
    }

    static void transfer(CommandLineClient client, ClusterStatus clusterStatus, long id) {
        var target = clusterStatus.member(id);
        if (target.filter(member -> !member.isVoter()).isPresent()) {
            throw CommandLineFailure.failed(
                            "member %d is a learner, and only a voter can become leader."
                                    .formatted(id))
                    .hint("Promote it with 'balsa member promote %d'.".formatted(id));
        }
        if (target.isPresent()) {
            checkReachable(client, clusterStatus, id, "become leader");
        }
    }

    private static CommandLineFailure noLeader(ClusterStatus clusterStatus) {
        return CommandLineFailure.unavailable("no leader: " + clusterStatus.describe())
                .hint(
                        """
                        A majority of the voters must be up and able to reach each other.
                        Check the members with 'balsa status'.\
                        """);
    }

    /// Goes by the verdict of the leader, which has responded.
    private static void checkReachable(
            CommandLineClient client, ClusterStatus clusterStatus, long id, String goal) {
        var leader = clusterStatus.responsiveEndpoints().getFirst();
        var health = client.admin("querying the cluster's health", admin -> admin.health(leader));
        for (var problem : health.problems()) {
            if (problem.member() == id && problem.kind().equals("MEMBER_UNREACHABLE")) {
                throw CommandLineFailure.failed(
                                ("the leader has had no recent contact with member %d, so it"
                                                + " cannot %s.")
                                        .formatted(id, goal))
                        .hint("Start it, and check that it responds in 'balsa status'.");
            }
        }
    }
}
