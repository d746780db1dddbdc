package io.balsa.server.kernel.time;

import static java.util.concurrent.TimeUnit.MILLISECONDS;

import io.balsa.kv.store.KvStore;
import io.balsa.kv.store.command.Command;
import io.balsa.kv.store.command.RevisionTimes;
import io.balsa.kv.store.command.RevisionTimes.Mark;
import io.balsa.raft.Consistency;
import io.balsa.server.kernel.runtime.Scheduler;
import io.balsa.server.kernel.store.ReplicatedStore;

import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.CompletableFuture;
import java.util.stream.LongStream;

/// On the leader, writes a mark of the [ClusterClock] into the log whenever there are new
/// revisions. While the clock is in doubt it writes none, so the next mark has a longer interval.
/// The first leader after a restore also proposes the [RevisionBump]. Thread-safe.
public final class TimeMarker {
    /// The precision of the times of recent revisions.
    private static final long PERIOD_MILLIS = 250;

    private static final long PERIOD_NANOS = MILLISECONDS.toNanos(PERIOD_MILLIS);

    private final ReplicatedStore store;
    private final KvStore replica;
    private final ClusterClock clock;
    private final Scheduler scheduler;

    /// A time at which all revisions had marks; 0 if none is known.
    private volatile long quietMillis;

    // Confined to the scheduler thread.
    private long notLeaderMillis;
    private long ledTerm;
    private boolean hasResumed;
    private boolean isBusy;

    /// Runs until the scheduler shuts down.
    ///
    /// @param replica only its thread-safe parts are used
    public TimeMarker(
            ReplicatedStore store, KvStore replica, ClusterClock clock, Scheduler scheduler) {
        this.store = store;
        this.replica = replica;
        this.clock = clock;
        this.scheduler = scheduler;
        this.notLeaderMillis = clock.read().millis();
        scheduler.repeat(this::poll, PERIOD_NANOS);
    }

    public ClusterClock clock() {
        return clock;
    }

    /// The times of all revisions that this member has, with a provisional mark for the latest.
    public RevisionTimes times() {
        var times = replica.times();
        var revision = replica.changes().lastRevision();
        return times.with(mark(times, revision, clock.read().millis()));
    }

    /// The last revision that certainly has this age, like all that are not compacted before it; 0
    /// for none.
    public long lastOlderThan(Duration age) {
        return replica.times()
                .lastExpired(
                        replica.changes().compactedRevision(),
                        clock.cutoffMillis(age),
                        clock.read().millis() + RevisionTimes.SKEW_MILLIS_MAX);
    }

    /// @param millis a time after `revision` was read. It is rounded up
    private Mark mark(RevisionTimes times, long revision, long millis) {
        var after =
                LongStream.of(times.last().untilMillis(), quietMillis)
                        .filter(earlier -> earlier <= millis + 1)
                        .max()
                        .orElse(0);
        return new Mark(revision, after, millis + 1);
    }

    private void poll() {
        var before = clock.read().millis();
        var state = store.state();
        var times = replica.times();
        var revision = replica.changes().lastRevision();
        var time = clock.read();
        var isMarked = revision <= times.last().revision();
        if (!hasResumed && store.hasCaughtUp()) {
            hasResumed = true;
            clock.resumeAfter(times.last().untilMillis());
        }
        if (!state.member().equals(state.leader())) {
            notLeaderMillis = before;
            if (isMarked && state.leaderContactAgeNanos() < PERIOD_NANOS) {
                quietMillis = before - PERIOD_MILLIS; // Good enough for provisional marks.
            }
        } else if (!isBusy && state.term() != ledTerm) {
            begin(state.term());
        } else if (!isBusy && replica.needsBump()) {
            bump(time);
        } else if (!isBusy && isMarked) {
            quietMillis = before;
        } else if (!isBusy && time.isCertain()) {
            var mark = new Command.MarkTime(mark(times, revision, time.millis()));
            await(store.executeInTerm(mark, ledTerm));
        }
    }

    private void bump(ClusterClock.Reading time) {
        if (time.isCertain()) {
            var revision = RevisionBump.at(Instant.ofEpochMilli(time.millis())).revision();
            await(store.executeInTerm(new Command.BumpRevision(revision), ledTerm));
        }
    }

    /// Unless its predecessor has left revisions without a mark, all are younger than this term.
    private void begin(long term) {
        await(
                store.queryAsCluster(
                                now -> now.revisionBefore(term) <= now.times().last().revision(),
                                Consistency.LINEARIZABLE)
                        .thenAcceptAsync(
                                wasMarked -> {
                                    quietMillis = wasMarked ? notLeaderMillis : 0;
                                    ledTerm = term;
                                },
                                scheduler));
    }

    private void await(CompletableFuture<?> step) {
        isBusy = true;
        var _ = step.whenCompleteAsync((_, _) -> isBusy = false, scheduler);
    }

    /// Where a cluster continues after it has lost writes: above every revision that clients have
    /// seen, so that fencing tokens keep growing and watches notice the loss.
    ///
    /// The surviving data cannot tell how far the lost cluster got, or how often it has been
    /// restored. Only the time is known to have grown. So the revision is read from a clock that
    /// ticks faster than a cluster writes on average, and slowly enough for clients that keep
    /// revisions in doubles: it stays within the 14 digits that Lua prints until 2056, and below
    /// 2^53 for millennia.
    public record RevisionBump(long revision) {
        private static final Instant EPOCH = Instant.parse("2025-01-01T00:00:00Z");
        private static final Duration TICK = Duration.ofNanos(10_000);

        /// The bump for a cluster that starts at this time.
        public static RevisionBump at(Instant now) {
            return new RevisionBump(Math.max(1, Duration.between(EPOCH, now).dividedBy(TICK)));
        }
    }
}
