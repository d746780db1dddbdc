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
import java.util.concurrent.Executor;

/// Waits until a new or moved member responds to the leader and has replicated all entries that the
/// leader had when the wait began; and, if it is to be promoted, until it is a voter.
final class LearnerCatchUpWait {
    private static final long PERIOD_MILLIS = 100;
    private static final Duration TIMEOUT = Duration.ofSeconds(2);
    private static final Executor LATER =
            CompletableFuture.delayedExecutor(PERIOD_MILLIS, MILLISECONDS);

    private final CommandLineClient client;
    private final long id;
    private final boolean isToVote;
    private final long startNanos = System.nanoTime();
    private final CompletableFuture<Membership> end = new CompletableFuture<>();
    private long goal;
    private volatile ProgressBar.Step step = ProgressBar.Step.of("waiting for the member");
    private volatile String lastStatus = "no leader was found";

    LearnerCatchUpWait(CommandLineClient client, long id, boolean isToVote) {
        this.client = client;
        this.id = id;
        this.isToVote = isToVote;
    }

    /// The membership after the wait.
    ///
    /// @throws CommandLineFailure if it takes too long; the message shows the progress
    Membership await(Duration catchUpTimeout) {
        poll(catchUpTimeout);
        return client.await(() -> step, end);
    }

    private void poll(Duration catchUpTimeout) {
        var _ =
                ClusterStatus.of(client, TIMEOUT)
                        .whenComplete((clusterStatus, thrown) -> {
                            if (thrown != null) {
                                end.completeExceptionally(thrown);
                                return;
                            }
                            onClusterStatus(clusterStatus);
                            if (end.isDone()) {
                                return;
                            }
                            if (System.nanoTime() - startNanos > catchUpTimeout.toNanos()) {
                                end.completeExceptionally(timedOut(catchUpTimeout));
                            } else {
                                LATER.execute(() -> poll(catchUpTimeout));
                            }
                        });
    }

    private void onClusterStatus(ClusterStatus clusterStatus) {
        clusterStatus
                .leader()
                .ifPresent(leader -> {
                    goal = goal == 0 ? leader.lastEntry().index() : goal;
                    clusterStatus
                            .member(id)
                            .ifPresent(member -> {
                                onFollower(member);
                                var hasAll =
                                        clusterStatus.isLeader(id)
                                                || (hasContact(member)
                                                        && matchedIndex(member) >= goal);
                                if (hasAll && (member.isVoter() || !isToVote)) {
                                    end.complete(leader.membership());
                                }
                            });
                });
    }

    /// Whether the follower has responded to a message sent after the wait began.
    private boolean hasContact(Member member) {
        var waited = NANOSECONDS.toMillis(System.nanoTime() - startNanos);
        return member.follower()
                .flatMap(Follower::lastContact)
                .filter(ago -> ago.toMillis() < waited)
                .isPresent();
    }

    private static long matchedIndex(Member member) {
        return member.follower().map(Follower::matchedIndex).orElse(0L);
    }

    private void onFollower(Member member) {
        var matched = matchedIndex(member);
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
