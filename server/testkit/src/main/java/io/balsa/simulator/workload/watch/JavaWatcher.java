package io.balsa.simulator.workload.watch;

import io.balsa.client.AsyncKeys;
import io.balsa.client.KeyChanges;
import io.balsa.client.KeyRange;
import io.balsa.client.KeyWatch;
import io.balsa.client.WatchQuery;
import io.balsa.simulator.cluster.SimulatedApiClient;
import io.balsa.simulator.property.watch.JavaWatchesAreReliable;
import io.balsa.simulator.workload.WorkloadContext;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.stream.Stream;

/// A Java client with several watches on its stream, at times more than a connection may have. They
/// start in the past or in the future, request their progress, and may have slow listeners.
final class JavaWatcher {
    /// More than any other client has.
    private static final int CONNECTION_WATCHES_MAX = 12;

    /// How far from the present a watch may start.
    private static final int REVISIONS_AWAY = 4;

    private static final long PAUSE_MILLIS = 200;
    private static final long LISTENER_MILLIS = 100;
    private static final long REJECTION_MILLIS = 20;

    private final WorkloadContext context;
    private final JavaWatchesAreReliable property;
    private final SimulatedApiClient client;
    private final AsyncKeys keys;
    private final List<OpenWatch> watches = new ArrayList<>();
    private boolean isFinishing;

    private final class OpenWatch {
        final KeyWatch watch;
        long reached;

        OpenWatch(long startRevision, Executor executor) {
            var prefix = Writer.PREFIX.toStringUtf8();
            var query = WatchQuery.of(KeyRange.startingWith(prefix)).from(startRevision);
            var listener = property.listener(prefix, startRevision).andThen(this::onChanges);
            this.reached = startRevision - 1;
            this.watch = keys.watch(query, listener, executor);
        }

        private void onChanges(KeyChanges changes) {
            reached = changes.revision();
        }
    }

    JavaWatcher(WorkloadContext context) {
        this.context = context;
        this.property =
                context.checking(new JavaWatchesAreReliable(context.world(), context.ledger()));
        this.client = context.cluster().newClient("Java watcher");
        this.keys = client.javaClient(context.javaOptions()).asyncKeys();
        context.settings()
                .overrides()
                .put("internal.watches_per_connection_max", "" + CONNECTION_WATCHES_MAX);
    }

    void start() {
        if (isFinishing) {
            return;
        }
        watches.removeIf(open -> open.watch.end().isDone());
        if (context.oneIn(8)) {
            openOneTooMany();
        } else if (watches.isEmpty() || context.oneIn(4)) {
            watches.add(open(context.random().nextInt(-REVISIONS_AWAY, REVISIONS_AWAY + 1)));
            closeAllBut(CONNECTION_WATCHES_MAX + 1);
        } else if (context.oneIn(2)) {
            context.any(watches).watch.requestProgress();
        } else {
            closeAllBut(watches.size() / 2);
        }
        client.startAfter(context.drawNanos(PAUSE_MILLIS), this::start);
    }

    /// The watch that is rejected asks for progress. All start in the past, because one that starts
    /// in the future would withhold the stream's progress.
    private void openOneTooMany() {
        closeAllBut(0);
        while (watches.size() <= CONNECTION_WATCHES_MAX) {
            watches.add(open(-context.random().nextInt(REVISIONS_AWAY)));
        }
        client.startAfter(
                context.drawNanos(REJECTION_MILLIS), watches.getLast().watch::requestProgress);
    }

    /// @param away the start revision, relative to the present one
    private OpenWatch open(int away) {
        Executor slow = task -> client.startAfter(context.drawNanos(LISTENER_MILLIS), task);
        return new OpenWatch(
                Math.max(1, context.ledger().revision() + away),
                context.oneIn(3) ? slow : client::start);
    }

    private void closeAllBut(int count) {
        while (watches.size() > count) {
            watches.remove(context.random().nextInt(watches.size())).watch.close();
        }
    }

    void stopActing() {
        isFinishing = true;
        closeAllBut(CONNECTION_WATCHES_MAX);
    }

    /// The watches that have neither ended nor reached a revision that changes their keys.
    Stream<String> pending(long revision) {
        return watches.stream()
                .filter(open -> open.reached < revision && !open.watch.end().isDone())
                .map(open -> "a watch of the Java client at revision " + open.reached);
    }
}
