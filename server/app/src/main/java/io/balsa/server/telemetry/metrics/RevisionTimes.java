package io.balsa.server.telemetry.metrics;

import static java.lang.System.currentTimeMillis;
import static java.util.concurrent.TimeUnit.MILLISECONDS;

import io.balsa.kv.store.KvStore;
import io.balsa.raft.node.Consistency;
import io.balsa.server.service.store.ReplicatedStore;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ScheduledExecutorService;

/// When revisions were made, since this member started. Revisions themselves have no time.
///
/// It knows the latest ones to some seconds, and older ones less exactly, so that its memory has a
/// limit.
public final class RevisionTimes {
    static final int MOMENTS_MAX = 1_024;

    private static final long INTERVAL_MILLIS = 5_000;

    /// In order.
    private final List<Moment> moments = new ArrayList<>();

    /// A revision of the store, with times in milliseconds since 1970.
    ///
    /// @param made not later than this
    /// @param latest there was no later revision yet
    private record Moment(long revision, long made, long latest) {}

    /// A revision was made after one time, and not after another, in milliseconds since 1970.
    ///
    /// @param after 0 if it was before this member remembers anything
    public record Span(long after, long until) {}

    /// Looks at the store from now on, until `clock` ends. The reads are linearizable, because a
    /// member that is behind would take old revisions for new ones.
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

    /// Forgets the moment whose loss widens an answer the least, in proportion to its age. The
    /// first one stays: it says what is older than this memory.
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

    /// When a revision was made that exists.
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
