package io.balsa.simulator.workload.watch;

import static java.util.concurrent.TimeUnit.MILLISECONDS;

import io.balsa.client.AsyncKeys;
import io.balsa.client.KeyRange;
import io.balsa.client.WatchQuery;
import io.balsa.simulator.cluster.SimulatedApiClient;
import io.balsa.simulator.property.watch.JavaWatchesAreReliable;
import io.balsa.simulator.workload.WorkloadContext;

/// A Java client that opens more watches at once than a connection may have, and requests their
/// progress. A member cancels the last ones, which the client must resume at another member.
final class WatchBurst {
    /// More than any other client has.
    private static final int CONNECTION_WATCHES_MAX = 12;

    private static final long POLL_MILLIS = 200;
    private static final long PAUSE_NANOS = MILLISECONDS.toNanos(50);
    private static final long WATCH_NANOS = MILLISECONDS.toNanos(400);

    private final WorkloadContext context;
    private final JavaWatchesAreReliable property;
    private final SimulatedApiClient client;
    private final AsyncKeys keys;

    WatchBurst(WorkloadContext context) {
        this.context = context;
        this.property =
                context.checking(new JavaWatchesAreReliable(context.world(), context.ledger()));
        this.client = context.cluster().newClient("Java watcher");
        this.keys = client.javaClient(context.javaOptions()).asyncKeys();
        context.settings()
                .overrides()
                .put("limits.watches_per_connection_max", "" + CONNECTION_WATCHES_MAX);
    }

    /// Waits for a revision that changes a watched key, so that there is something to miss.
    void start() {
        var revision = context.ledger().revision();
        var prefix = Writer.PREFIX.toStringUtf8();
        if (property.changes(prefix, revision, revision).isEmpty()) {
            client.startAfter(context.drawNanos(POLL_MILLIS), this::start);
            return;
        }
        for (var count = 0; count <= CONNECTION_WATCHES_MAX; count++) {
            var query = WatchQuery.of(KeyRange.startingWith(prefix)).from(revision);
            var watch = keys.watch(query, property.listener(prefix, revision));
            watch.requestProgress();
            client.startAfter(WATCH_NANOS, watch::close);
        }
        // So that a cancellation and the progress behind it are received together.
        context.faults().pause(client, PAUSE_NANOS);
    }
}
