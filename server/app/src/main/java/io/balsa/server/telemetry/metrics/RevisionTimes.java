package io.balsa.server.telemetry.metrics;

import static java.lang.System.currentTimeMillis;
import static java.util.concurrent.TimeUnit.MILLISECONDS;

import io.balsa.kv.store.KvStore;
import io.balsa.raft.node.Consistency;
import io.balsa.server.service.runtime.ServiceRuntime;
import io.balsa.server.service.store.ReplicatedStore;
import io.balsa.wire.v1.RevisionTimesResponse;

import java.util.ArrayList;
import java.util.List;

/// The approximate times of the revisions that this member has seen. Revisions carry no timestamp.
///
/// Recent times are accurate to a few seconds. Older ones are coarser, so that memory is bounded.
public final class RevisionTimes {
    static final int SAMPLES_MAX = 4_096;

    private static final long INTERVAL_MILLIS = 5_000;

    /// Between the linearizable reads, local ones show when a revision existed at the latest.
    private static final long LOCAL_INTERVAL_MILLIS = 1_000;

    /// In order.
    private final List<Sample> samples = new ArrayList<>();

    /// A sampled store revision, with times in Unix milliseconds.
    ///
    /// @param existedAt the revision existed by this time
    /// @param latest no later revision existed at this time
    private record Sample(long revision, long existedAt, long latest) {}

    /// The interval in which a revision was created, in Unix milliseconds.
    ///
    /// @param after exclusive; 0 if the revision predates this member's samples
    public record Span(long after, long until) {}

    /// Polls the store until the member stops. The reads are linearizable, because a lagging member
    /// would mistake old revisions for new ones.
    void start(ReplicatedStore store, ServiceRuntime runtime) {
        Runnable poll =
                () -> {
                    var requestedAt = runtime.wallClock().millis();
                    var _ =
                            store.queryAsCluster(KvStore::revision, Consistency.LINEARIZABLE)
                                    .thenAccept(revision ->
                                            add(
                                                    revision,
                                                    requestedAt,
                                                    runtime.wallClock().millis()));
                };
        runtime.scheduler().execute(poll);
        runtime.scheduler().repeat(poll, MILLISECONDS.toNanos(INTERVAL_MILLIS));
        Runnable pollLocally =
                () -> {
                    var _ =
                            store.queryAsCluster(KvStore::revision, Consistency.LOCAL)
                                    .thenAccept(revision ->
                                            addLocal(revision, runtime.wallClock().millis()));
                };
        runtime.scheduler().repeat(pollLocally, MILLISECONDS.toNanos(LOCAL_INTERVAL_MILLIS));
    }

    /// The store had this revision at some time between these two.
    synchronized void add(long revision, long requestedAt, long respondedAt) {
        // Only samples from before the cluster lost data can contradict a linearizable read.
        samples.removeIf(sample -> sample.revision > revision && sample.existedAt < requestedAt);
        var last = samples.isEmpty() ? null : samples.getLast();
        if (last != null && last.revision >= revision) {
            samples.set(samples.size() - 1, new Sample(last.revision, last.existedAt, requestedAt));
            return;
        }
        append(new Sample(revision, respondedAt, requestedAt));
    }

    /// This member had this revision by this time, although the cluster may have had a later one.
    synchronized void addLocal(long revision, long respondedAt) {
        if (!samples.isEmpty() && samples.getLast().revision < revision) {
            append(new Sample(revision, respondedAt, samples.getLast().latest));
        }
    }

    private void append(Sample sample) {
        samples.add(sample);
        if (samples.size() > SAMPLES_MAX) {
            dropOne();
        }
    }

    /// Drops the sample whose loss widens an interval the least, relative to its age. The first
    /// sample stays, because it marks where the records begin.
    private void dropOne() {
        var now = samples.getLast().existedAt;
        var chosen = 1;
        var least = Double.MAX_VALUE;
        for (var at = 1; at < samples.size() - 1; at++) {
            var span = samples.get(at + 1).existedAt - samples.get(at - 1).latest;
            var loss = span / (1.0 + now - samples.get(at).existedAt);
            if (loss < least) {
                chosen = at;
                least = loss;
            }
        }
        samples.remove(chosen);
    }

    /// All samples.
    public synchronized RevisionTimesResponse samples() {
        var all = RevisionTimesResponse.newBuilder();
        for (var sample : samples) {
            all.addSamplesBuilder()
                    .setRevision(sample.revision)
                    .setExistedUnixMs(sample.existedAt)
                    .setLatestUnixMs(sample.latest);
        }
        return all.build();
    }

    /// Starts with the samples from before a restart.
    public synchronized void restore(RevisionTimesResponse saved) {
        for (var sample : saved.getSamplesList()) {
            append(
                    new Sample(
                            sample.getRevision(),
                            sample.getExistedUnixMs(),
                            sample.getLatestUnixMs()));
        }
    }

    /// The interval in which an existing revision was created.
    public synchronized Span of(long revision) {
        var after = 0L;
        for (var sample : samples) {
            if (sample.revision >= revision) {
                return new Span(after, sample.existedAt);
            }
            after = sample.latest;
        }
        return new Span(after, currentTimeMillis());
    }
}
