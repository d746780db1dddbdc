package io.balsa.cli.history;

import static java.time.temporal.ChronoUnit.SECONDS;
import static java.util.Objects.requireNonNullElse;

import io.balsa.cli.member.CommandLineClient;
import io.balsa.cli.terminal.CommandLineFailure;
import io.balsa.cli.terminal.PointInTime;
import io.balsa.client.admin.TimeMark;
import io.balsa.kv.store.command.RevisionTimes;
import io.balsa.kv.store.command.RevisionTimes.Mark;

import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;

/// Maps revisions to times and back, by the record of the most up-to-date member that responds.
record ClusterTimes(RevisionTimes times) {
    /// An interval of this length passes for a point in time. The marks of older revisions are
    /// further apart, so it grows by a part of the age.
    private static final Duration TOLERANCE = Duration.ofSeconds(5);

    private static final int AGE_PARTS = 50;

    /// How long to wait for the other members once one has responded.
    private static final long STRAGGLER_MILLIS = 1_000;

    /// The interval in which a revision was created.
    ///
    /// @param after the epoch if the revision is older than all marks
    record Interval(Instant after, Instant until) {
        /// The end, rounded up, so that the revision existed at that time.
        Instant time() {
            return until.plusMillis(999).truncatedTo(SECONDS);
        }

        String text(Instant now) {
            return (isPrecise(after, until, now) ? "" : "before ") + time();
        }
    }

    static ClusterTimes of(CommandLineClient client) {
        var records = new ConcurrentLinkedQueue<>(List.of(RevisionTimes.NONE));
        var first = new CompletableFuture<Void>();
        var requests =
                client.endpoints().stream()
                        .map(member -> client.admin().revisionTimes(member))
                        .map(response ->
                                response.thenAccept(marks -> records.add(times(marks)))
                                        .thenAccept(first::complete))
                        .toArray(CompletableFuture<?>[]::new);
        var all = CompletableFuture.allOf(requests).exceptionally(_ -> null);
        var late = CompletableFuture.delayedExecutor(STRAGGLER_MILLIS, TimeUnit.MILLISECONDS);
        client.await(
                "reading the times of revisions",
                CompletableFuture.anyOf(all, first.thenRunAsync(() -> {}, late)));
        return new ClusterTimes(
                Collections.max(records, Comparator.comparingLong(each -> each.last().revision())));
    }

    private static RevisionTimes times(List<TimeMark> marks) {
        return new RevisionTimes(
                marks.stream()
                        .map(mark ->
                                new Mark(
                                        mark.revision(),
                                        mark.after().toEpochMilli(),
                                        mark.until().toEpochMilli()))
                        .toList());
    }

    private static boolean isPrecise(Instant after, Instant until, Instant now) {
        var tolerance = TOLERANCE.plus(Duration.between(until, now).abs().dividedBy(AGE_PARTS));
        return Duration.between(after, until).compareTo(tolerance) <= 0;
    }

    /// When an existing revision was created.
    Interval of(long revision, Instant now) {
        var mark =
                requireNonNullElse(
                        times.of(revision),
                        new Mark(revision, times.last().untilMillis(), now.toEpochMilli()));
        return new Interval(
                Instant.ofEpochMilli(mark.afterMillis()), Instant.ofEpochMilli(mark.untilMillis()));
    }

    /// The latest revision that is known to have existed at a time; empty if there is none.
    ///
    /// @throws CommandLineFailure if the record of that time is in doubt
    OptionalLong revisionAt(Instant time, Instant now) {
        var moment = times.at(time.toEpochMilli());
        if (moment == null) {
            return OptionalLong.empty();
        }
        var complete = Instant.ofEpochMilli(moment.completeMillis());
        if (moment.isAmbiguous() || !isPrecise(complete, time, now)) {
            throw CommandLineFailure.failed(
                            "the cluster does not know for certain which revision it had at %s: %s"
                                    .formatted(
                                            time.truncatedTo(SECONDS),
                                            moment.isAmbiguous()
                                                    ? "its clock has gone back"
                                                    : "it has no times for the writes after "
                                                            + complete.truncatedTo(SECONDS)))
                    .hint(
                            "Find a revision near %d with 'balsa history', and pass that."
                                    .formatted(moment.revision()));
        }
        return OptionalLong.of(moment.revision());
    }

    /// The revision that a user means; empty if the cluster has no record of that time.
    static OptionalLong revision(CommandLineClient client, PointInTime point) {
        return switch (point) {
            case PointInTime.Revision(var revision) -> OptionalLong.of(revision);
            case PointInTime.Time(var time) -> {
                client.awaitCluster();
                yield of(client).revisionAt(time, Instant.now());
            }
        };
    }
}
