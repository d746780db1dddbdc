package io.balsa.server.telemetry.metrics;

import static java.lang.System.currentTimeMillis;
import static java.util.concurrent.TimeUnit.MILLISECONDS;

import io.balsa.kv.store.KvStore;
import io.balsa.raft.node.Consistency;
import io.balsa.server.service.store.ReplicatedStore;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ScheduledExecutorService;

/// The approximate times of the revisions since this member started. Revisions carry no timestamp.
///
/// Recent times are accurate to a few seconds. Older ones are coarser, so that memory is bounded.
public final class RevisionTimes {
    static final int MOMENTS_MAX = 1_024;

    private static final long INTERVAL_MILLIS = 5_000;

    /// In order.
    private final List<Moment> moments = new ArrayList<>();

    /// A sampled store revision, with times in Unix milliseconds.
    ///
    /// @param made the revision existed by this time
    /// @param latest it was still the latest revision at this time
    private record Moment(long revision, long made, long latest) {}

    /// The interval in which a revision was created, in Unix milliseconds.
    ///
    /// @param after exclusive; 0 if the revision predates this member's samples
    public record Span(long after, long until) {}

    /// Polls the store until `clock` shuts down. The reads are linearizable, because a lagging
    /// member would mistake old revisions for new ones.
    void start(ReplicatedStore store, ScheduledExecutorService clock) {
        var _ =
                clock.scheduleAtFixedRate(
                        () -> {
                            var asked = currentTimeMillis();
                            var _ =
                                    store.queryAsCluster(
                                                    KvStore::revision, Consistency.LINEARIZABLE)
                                            .thenAccept(revision ->
                                                    add(revision, asked, currentTimeMillis()));
                        },
                        0,
                        INTERVAL_MILLIS,
                        MILLISECONDS);
    }

    /// The store had this revision at some time between these two.
    synchronized void add(long revision, long asked, long answered) {
        var last = moments.isEmpty() ? null : moments.getLast();
        if (last != null && last.revision >= revision) {
            moments.set(moments.size() - 1, new Moment(last.revision, last.made, asked));
            return;
        }
        moments.add(new Moment(revision, answered, asked));
        if (moments.size() > MOMENTS_MAX) {
            forgetOne();
        }
    }

    /// Drops the sample whose loss widens an interval the least, relative to its age. The first
    /// sample stays, because it marks where the records begin.
    private void forgetOne() {
        var now = moments.getLast().made;
        var chosen = 1;
        var least = Double.MAX_VALUE;
        for (var at = 1; at < moments.size() - 1; at++) {
            var span = moments.get(at + 1).made - moments.get(at - 1).latest;
            var loss = span / (1.0 + now - moments.get(at).made);
            if (loss < least) {
                chosen = at;
                least = loss;
            }
        }
        moments.remove(chosen);
    }

    /// The interval in which an existing revision was created.
    public synchronized Span of(long revision) {
        var after = 0L;
        for (var moment : moments) {
            if (moment.revision >= revision) {
                return new Span(after, moment.made);
            }
            after = moment.latest;
        }
        return new Span(after, currentTimeMillis());
    }
}
