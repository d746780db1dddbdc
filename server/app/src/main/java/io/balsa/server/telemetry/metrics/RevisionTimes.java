package io.balsa.server.telemetry.metrics;

import static java.lang.System.currentTimeMillis;
import static java.util.concurrent.TimeUnit.MILLISECONDS;

import io.balsa.kv.store.KvStore;
import io.balsa.raft.node.Consistency;
import io.balsa.server.service.runtime.ServiceRuntime;
import io.balsa.server.service.store.ReplicatedStore;

import java.util.ArrayList;
import java.util.List;

/// The approximate times of the revisions since this member started. Revisions carry no timestamp.
///
/// Recent times are accurate to a few seconds. Older ones are coarser, so that memory is bounded.
public final class RevisionTimes {
    static final int SAMPLES_MAX = 1_024;

    private static final long INTERVAL_MILLIS = 5_000;

    /// In order.
    private final List<Sample> samples = new ArrayList<>();

    /// A sampled store revision, with times in Unix milliseconds.
    ///
    /// @param existedAt the revision existed by this time
    /// @param latest it was still the latest revision at this time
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
    }

    /// The store had this revision at some time between these two.
    synchronized void add(long revision, long requestedAt, long respondedAt) {
        var last = samples.isEmpty() ? null : samples.getLast();
        if (last != null && last.revision >= revision) {
            samples.set(samples.size() - 1, new Sample(last.revision, last.existedAt, requestedAt));
            return;
        }
        samples.add(new Sample(revision, respondedAt, requestedAt));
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
