package io.balsa.client.watch;

import static java.util.concurrent.TimeUnit.MILLISECONDS;

import io.balsa.client.call.SerialExecutor;
import io.balsa.wire.etcd.ResponseHeader;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/// Serves the progress requests of a stream's watches in rounds of one request each.
///
/// The protocol knows only the progress of a whole stream. The response to a round goes to the
/// watches that had been created before the round began: etcd may send it after a later watcher's
/// creation, although it says nothing about that watcher.
final class ProgressRequests {
    /// etcd drops a request while any watcher of the stream is catching up.
    private static final long RETRY_NANOS = MILLISECONDS.toNanos(200);

    private final SerialExecutor executor;
    private final Runnable send;
    private final Runnable onOverdue;
    private final Set<Watch> inRound = new LinkedHashSet<>();
    private final Set<Watch> waiting = new LinkedHashSet<>();
    private long round;
    private boolean isInFlight;

    /// @param send sends a progress request
    /// @param onOverdue runs before a request is repeated
    ProgressRequests(SerialExecutor executor, Runnable send, Runnable onOverdue) {
        this.executor = executor;
        this.send = send;
        this.onOverdue = onOverdue;
    }

    /// @param watch the member has created its watcher
    void add(Watch watch) {
        waiting.add(watch);
        beginRound();
    }

    void remove(Watch watch) {
        inRound.remove(watch);
        waiting.remove(watch);
    }

    void stop() {
        inRound.clear();
        waiting.clear();
    }

    /// A watch that is ahead of the member asks again later.
    void onResponse(ResponseHeader header) {
        var served = List.copyOf(inRound);
        inRound.clear();
        isInFlight = false;
        for (var watch : served) {
            if (!watch.onProgress(header)) {
                executor.executeAfter(RETRY_NANOS, watch::wantProgress);
            } else if (!waiting.contains(watch)) {
                watch.onProgressServed();
            }
        }
        beginRound();
    }

    private void beginRound() {
        if (!isInFlight && !waiting.isEmpty()) {
            inRound.addAll(waiting);
            waiting.clear();
            isInFlight = true;
            request(++round);
        }
    }

    private void request(long ofRound) {
        send.run();
        executor.executeAfter(RETRY_NANOS, () -> retry(ofRound));
    }

    private void retry(long ofRound) {
        if (!isInFlight || ofRound != round) {
            return;
        }
        if (inRound.isEmpty() && waiting.isEmpty()) {
            isInFlight = false;
        } else {
            onOverdue.run();
            request(ofRound);
        }
    }
}
