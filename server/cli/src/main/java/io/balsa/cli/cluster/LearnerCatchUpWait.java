package io.balsa.cli.cluster;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.NANOSECONDS;

import io.balsa.cli.member.CommandLineClient;
import io.balsa.cli.terminal.CommandLineFailure;
import io.balsa.cli.terminal.ProgressBar;
import io.balsa.wire.v1.Follower;
import io.balsa.wire.v1.Member;
import io.balsa.wire.v1.Membership;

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
                    goal = goal == 0 ? leader.getLastEntry().getIndex() : goal;
                    clusterStatus
                            .member(id)
                            .ifPresent(member -> {
                                onFollower(member);
                                var hasAll =
                                        clusterStatus.isLeader(id)
                                                || (hasContact(member.getFollower())
                                                        && member.getFollower().getMatchedIndex()
                                                                >= goal);
                                if (hasAll && (member.getVoter() || !isToVote)) {
                                    end.complete(leader.getMembership());
                                }
                            });
                });
    }

    /// Whether the follower has responded to a message sent after the wait began.
    private boolean hasContact(Follower follower) {
        var waited = NANOSECONDS.toMillis(System.nanoTime() - startNanos);
        return follower.hasLastContactMsAgo() && follower.getLastContactMsAgo() < waited;
    }

    private void onFollower(Member member) {
        var follower = member.getFollower();
        var matched = follower.getMatchedIndex();
        var text =
                follower.getPhase() == Follower.Phase.PHASE_SNAPSHOT
                        ? "member %d is receiving a snapshot".formatted(id)
                        : "member %d is catching up".formatted(id);
        step = ProgressBar.Step.of(text, matched, goal);
        lastStatus =
                hasContact(follower)
                        ? "it has %d of %d entries".formatted(matched, goal)
                        : "it is not responding: is it running and listening on %s?"
                                .formatted(member.getAddress().getPeerAddress());
    }

    private CommandLineFailure timedOut(Duration catchUpTimeout) {
        return CommandLineFailure.unavailable(
                        "member %d is in the cluster, but has not caught up within %d s: %s"
                                .formatted(id, catchUpTimeout.toSeconds(), lastStatus))
                .hint(
                        """
                        It keeps catching up in the background. If it makes no progress, check its
                        log and its settings cluster.join and cluster.peers.
                        'balsa cluster status' shows its progress.\
                        """);
    }
}
