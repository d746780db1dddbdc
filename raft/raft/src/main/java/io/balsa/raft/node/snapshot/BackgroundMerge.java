package io.balsa.raft.node.snapshot;

import static java.util.concurrent.TimeUnit.NANOSECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;

import io.balsa.base.time.Nanos;
import io.balsa.raft.Incremental;
import io.balsa.raft.core.SnapshotMetadata;
import io.balsa.raft.data.CorruptSnapshotException;
import io.balsa.raft.log.snapshot.SnapshotStore;
import io.balsa.raft.metrics.MemberObserver.SnapshotMerge;
import io.balsa.raft.metrics.MemberObserver.SnapshotMerge.Failure;
import io.balsa.raft.node.observer.Observer;
import io.balsa.raft.node.options.SnapshotOptions.MergePolicy;
import io.balsa.raft.node.snapshot.InstallFailure.LogFields;
import io.balsa.raft.node.snapshot.SnapshotBuilder.StoppableOutput;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

import java.io.FileNotFoundException;
import java.io.IOException;
import java.util.Arrays;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/// Merges the deltas of the latest snapshot into a new base, using only the files. Runs on the
/// snapshot lane, after a snapshot was taken.
///
/// A merge that a restart interrupted is retried only after the next snapshot, so one that crashes
/// the member cannot cause a crash loop.
final class BackgroundMerge {
    private static final Logger LOG = LoggerFactory.getLogger(BackgroundMerge.class);
    private static final int ATTEMPTS_MAX = 3;
    private static final long PAUSE_NANOS = SECONDS.toNanos(1);
    private static final long PAUSE_FACTOR = 10;

    private final SnapshotStore store;
    private final Incremental.Merger merger;
    private final MergePolicy policy;
    private final Observer observer;
    private final LongSupplier clock;
    private final BooleanSupplier isStopping;

    /// The latest snapshot at the last check.
    private @Nullable SnapshotMetadata seen;

    private long baseWrittenAt;
    private long dueAt = Long.MAX_VALUE;
    private int failures;

    BackgroundMerge(
            SnapshotStore store,
            Incremental.Merger merger,
            MergePolicy policy,
            Environment environment) {
        this.store = store;
        this.merger = merger;
        this.policy = policy;
        this.observer = environment.observer;
        this.clock = environment.clock;
        this.isStopping = environment.isStopping;
        this.seen = store.latest();
        this.baseWrittenAt = clock.getAsLong();
    }

    /// @param isStopping whether the member is stopping
    record Environment(LongSupplier clock, Observer observer, BooleanSupplier isStopping) {}

    /// Merges if a merge is due. Returns the time of the next call.
    long run() {
        var now = clock.getAsLong();
        var latest = store.latest();
        if (latest != null && !latest.equals(seen)) {
            seen = latest;
            failures = 0;
            dueAt = now;
            if (store.chain().deltas() == 0) {
                baseWrittenAt = now;
            }
        }
        if (now < dueAt || isStopping.getAsBoolean()) {
            return dueAt;
        }
        dueAt = Long.MAX_VALUE;
        var trigger = policy.trigger(store.chain(), now - baseWrittenAt);
        if (trigger != null) {
            merge(trigger, now);
        }
        return dueAt;
    }

    private void merge(SnapshotMerge.Trigger trigger, long begun) {
        try {
            var bytes = merge();
            baseWrittenAt = clock.getAsLong();
            var nanos = baseWrittenAt - begun;
            var message =
                    "merged the latest snapshot: %s bytes in %s ms"
                            .formatted(bytes, NANOSECONDS.toMillis(nanos));
            new LogFields()
                    .add("trigger", trigger.label())
                    .add("retries", failures)
                    .log(LOG, Level.INFO, message, null);
            observer.onMerge(new SnapshotMerge(trigger, failures, nanos, bytes, null));
        } catch (IOException | RuntimeException e) {
            if (!isStopping.getAsBoolean()) {
                onFailure(trigger, begun, e);
            }
        }
    }

    private long merge() throws IOException {
        try (var snapshot = store.open()) {
            if (snapshot == null) {
                throw new IOException(Failure.MERGE_BASELINE_MISSING + ": there is no snapshot");
            }
            try (var draft = store.begin(snapshot.metadata())) {
                var out = new StoppableOutput(draft.stream(), isStopping);
                merger.merge(snapshot::stream, out);
                out.checkNotStopping();
                return draft.finish().bytes();
            }
        }
    }

    private void onFailure(SnapshotMerge.Trigger trigger, long begun, Exception reason) {
        var failure = kind(reason);
        var isLast = failures + 1 == ATTEMPTS_MAX;
        var message =
                ("%s: could not merge the deltas of the latest snapshot: %s. No"
                                + " data is lost; retrying %s")
                        .formatted(
                                failure,
                                reason.getMessage(),
                                isLast ? "after the next snapshot" : "soon");
        new LogFields()
                .add("error_key", failure.name())
                .add("trigger", trigger.label())
                .add("retries", failures)
                .log(LOG, Level.WARN, message, reason);
        var now = clock.getAsLong();
        observer.onMerge(new SnapshotMerge(trigger, failures, now - begun, 0, failure));
        if (!isLast) {
            dueAt = Nanos.after(now, PAUSE_NANOS * (long) Math.pow(PAUSE_FACTOR, failures));
        }
        failures++;
    }

    /// Some messages begin with the code.
    private static Failure kind(Exception reason) {
        if (reason instanceof FileNotFoundException) {
            return Failure.MERGE_BASELINE_PATH_MISSING;
        }
        if (reason instanceof CorruptSnapshotException) {
            return Failure.MERGE_BASELINE_PATH_REQUIRED;
        }
        var message = String.valueOf(reason.getMessage());
        return Arrays.stream(Failure.values())
                .filter(code -> message.startsWith(code + ":"))
                .findFirst()
                .orElse(Failure.MERGE_UNKNOWN);
    }
}
