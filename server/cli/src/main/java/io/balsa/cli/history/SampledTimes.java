package io.balsa.cli.history;

import static java.time.temporal.ChronoUnit.SECONDS;

import io.balsa.cli.member.CommandLineClient;
import io.balsa.cli.terminal.PointInTime;
import io.balsa.cli.terminal.ProgressBar;
import io.balsa.client.admin.RevisionSample;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;

/// Maps revisions to times and back, from the samples of all members that respond. A member has
/// none for the time in which it was down, but then the others do.
record SampledTimes(List<RevisionSample> samples) {
    /// An interval of this length passes for a point in time. The samples of older revisions are
    /// further apart, so it grows by a part of the age.
    private static final Duration TOLERANCE = Duration.ofSeconds(15);

    private static final int AGE_PARTS = 50;

    /// How long to wait for the other members once one has responded.
    private static final long STRAGGLER_MILLIS = 1_000;

    /// The interval in which a revision was created.
    ///
    /// @param after the epoch if the revision is older than all samples
    record Interval(Instant after, Instant until) {
        /// The end, rounded up, so that the revision existed at that time.
        Instant time() {
            return until.plusMillis(999).truncatedTo(SECONDS);
        }

        String text(Instant now) {
            return (isPrecise(after, until, now) ? "" : "before ") + time();
        }
    }

    static SampledTimes of(CommandLineClient client) {
        var samples = new ConcurrentLinkedQueue<RevisionSample>();
        var first = new CompletableFuture<Void>();
        var requests =
                client.endpoints().stream()
                        .map(member -> client.admin().revisionSamples(member))
                        .map(response ->
                                response.thenAccept(samples::addAll).thenAccept(first::complete))
                        .toArray(CompletableFuture<?>[]::new);
        var all = CompletableFuture.allOf(requests).exceptionally(_ -> null);
        var late = CompletableFuture.delayedExecutor(STRAGGLER_MILLIS, TimeUnit.MILLISECONDS);
        client.await(
                () -> ProgressBar.Step.of("reading the times of revisions"),
                CompletableFuture.anyOf(all, first.thenRunAsync(() -> {}, late)));
        return new SampledTimes(List.copyOf(samples));
    }

    private static boolean isPrecise(Instant after, Instant until, Instant now) {
        var tolerance = TOLERANCE.plus(Duration.between(until, now).dividedBy(AGE_PARTS));
        return Duration.between(after, until).compareTo(tolerance) <= 0;
    }

    /// When an existing revision was created.
    Interval of(long revision, Instant now) {
        var after = Instant.EPOCH;
        var until = now;
        for (var sample : samples) {
            if (sample.revision() < revision && sample.latestAt().isAfter(after)) {
                after = sample.latestAt();
            } else if (sample.revision() >= revision && sample.existedAt().isBefore(until)) {
                until = sample.existedAt();
            }
        }
        return new Interval(after, until);
    }

    /// The latest revision that is known to have existed at a time. Empty if there is none, or if
    /// the next one may have been created long before that time.
    OptionalLong revisionAt(Instant time, Instant now) {
        var revision =
                samples.stream()
                        .filter(sample -> !sample.existedAt().isAfter(time))
                        .mapToLong(RevisionSample::revision)
                        .max();
        if (revision.isEmpty()) {
            return revision;
        }
        var next = of(revision.getAsLong() + 1, now);
        var end = time.isBefore(now) ? time : now;
        return isPrecise(next.after(), end, now) ? revision : OptionalLong.empty();
    }

    /// The revision that a user means; empty if the members have no record of that time.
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
