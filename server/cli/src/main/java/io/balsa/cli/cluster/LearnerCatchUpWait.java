package io.balsa.cli.cluster;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.NANOSECONDS;

import io.balsa.cli.member.CommandLineClient;
import io.balsa.cli.terminal.CommandLineFailure;
import io.balsa.cli.terminal.ProgressBar;
import io.balsa.client.admin.Follower;
import io.balsa.client.admin.Member;
import io.balsa.client.admin.Membership;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;

/// Waits until a new or moved member responds to the leader and has replicated all entries that the
/// leader had when the wait began; and, if it is to be promoted, until it is a voter.
final class LearnerCatchUpWait {
    private static final long PERIOD_NANOS = MILLISECONDS.toNanos(100);
    private static final Duration TIMEOUT = Duration.ofSeconds(2);

    private final CommandLineClient client;
    private final long id;
    private final boolean isToVote;
    private final long startNanos = System.nanoTime();
    private long goal;
    private volatile ProgressBar.Step step = ProgressBar.Step.of("waiting for the member");
    private String lastStatus = "no leader was found";

    LearnerCatchUpWait(CommandLineClient client, long id, boolean isToVote) {
        this.client = client;
        this.id = id;
        this.isToVote = isToVote;
    }

    /// The membership after the wait.
    ///
    /// @throws CommandLineFailure if it takes too long; the message shows the progress
    Membership await(Duration catchUpTimeout) {
        return client.await(() -> step, CompletableFuture.supplyAsync(() -> poll(catchUpTimeout)));
    }

    private Membership poll(Duration catchUpTimeout) {
        do {
            var status = ClusterStatus.of(client, TIMEOUT).join();
            var leader = status.leader().orElse(null);
            var member = status.member(id).orElse(null);
            if (leader != null && member != null) {
                goal = goal == 0 ? leader.lastEntry().index() : goal;
                var hasAll = status.isLeader(id) || hasCaughtUp(member);
                if (hasAll && (member.isVoter() || !isToVote)) {
                    return leader.membership();
                }
            }
            LockSupport.parkNanos(PERIOD_NANOS);
        } while (System.nanoTime() - startNanos < catchUpTimeout.toNanos());
        throw timedOut(catchUpTimeout);
    }

    /// Whether the follower has responded to a message sent after the wait began.
    private boolean hasContact(Member member) {
        var waited = NANOSECONDS.toMillis(System.nanoTime() - startNanos);
        return member.follower()
                .flatMap(Follower::lastContact)
                .filter(ago -> ago.toMillis() < waited)
                .isPresent();
    }

    /// Also notes its progress.
    private boolean hasCaughtUp(Member member) {
        long matched = member.follower().map(Follower::matchedIndex).orElse(0L);
        var text =
                member.follower().map(Follower::phase).orElse(null) == Follower.Phase.SNAPSHOT
                        ? "member %d is receiving a snapshot".formatted(id)
                        : "member %d is catching up".formatted(id);
        step = ProgressBar.Step.of(text, matched, goal);
        lastStatus =
                hasContact(member)
                        ? "it has %d of %d entries".formatted(matched, goal)
                        : "it is not responding: is it running and listening on %s?"
                                .formatted(member.address().peerAddress());
        return hasContact(member) && matched >= goal;
    }

    private CommandLineFailure timedOut(Duration catchUpTimeout) {
        return CommandLineFailure.unavailable(
                        "member %d is in the cluster, but has not caught up within %d s: %s"
                                .formatted(id, catchUpTimeout.toSeconds(), lastStatus))
                .hint(
                        """
                        It keeps catching up in the background. If it makes no progress, check its
                        log and its settings cluster.join and cluster.peers.
                        'balsa status' shows its progress.\
                        """);
    }
}
