package io.balsa.server.kernel.watch;

import static io.balsa.server.kernel.watch.JobStack.once;

import io.balsa.kv.store.model.KeyRange;
import io.balsa.kv.store.mvcc.KeyChangeLog;
import io.balsa.server.kernel.watch.JobStack.Job;
import io.balsa.server.kernel.watch.WatchEvent.EventEncoder;

import org.jspecify.annotations.Nullable;

import java.util.LinkedHashSet;
import java.util.Queue;
import java.util.SequencedSet;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiConsumer;
import java.util.random.RandomGenerator;

/// The requests and watches of one principal, across all its streams.
///
/// It works in rounds: handle requests, send the next changes, report progress. A round can be
/// suspended after any step, and takes as many time slices as it needs.
final class WatchOwner {
    /// The maximum number of requests to handle before the next changes are sent.
    private static final int REQUESTS_PER_ROUND = 1_000;

    final Object principal;

    /// Whether the hub has been notified of new requests.
    final AtomicBoolean isSignalled = new AtomicBoolean();

    /// Its open streams. Changed only while the hub's map of owners locks its entry.
    int streams;

    private final Queue<Job> requests = new ConcurrentLinkedQueue<>();

    // Only the hub's thread uses the fields below.
    final JobStack jobs = new JobStack();
    final EventDispatcher dispatcher;

    /// When it may be served next: see [OwnerQueue].
    long dueNanos;

    boolean isQueued;

    /// The requests that it has not been charged for.
    int unpaidRequests;

    private final SequencedSet<WatchStream> awaitingProgress = new LinkedHashSet<>();
    private Phase phase = Phase.BETWEEN_ROUNDS;

    /// How many more requests or streams the phase may take.
    private int left;

    private enum Phase {
        BETWEEN_ROUNDS,
        REQUESTS,
        CHANGES,
        PROGRESS
    }

    /// @param hub queues a request of an owner, and wakes the hub
    WatchOwner(
            Object principal,
            KeyChangeLog log,
            EventEncoder encoder,
            DiskReads disk,
            RandomGenerator random,
            BiConsumer<WatchOwner, Job> hub) {
        this.principal = principal;
        this.dispatcher =
                new EventDispatcher(
                        log, encoder, disk, random, jobs, task -> hub.accept(this, once(task)));
    }

    /// Queues a request. May be called from any thread.
    void submit(Job request) {
        requests.add(request);
    }

    /// Does the next step of the current round, or of a new one. The jobs that a step starts finish
    /// before the round goes on.
    ///
    /// @return false if that was the end of the round
    boolean step() {
        if (!jobs.isEmpty()) {
            jobs.step();
            return true;
        }
        phase =
                switch (phase) {
                    case BETWEEN_ROUNDS -> {
                        left = REQUESTS_PER_ROUND;
                        yield startRequest();
                    }
                    case REQUESTS -> startRequest();
                    case CHANGES -> {
                        left = awaitingProgress.size();
                        yield reportProgress();
                    }
                    case PROGRESS -> reportProgress();
                };
        return phase != Phase.BETWEEN_ROUNDS;
    }

    /// After the last request, it starts to send the next changes.
    private Phase startRequest() {
        var request = left-- > 0 ? requests.poll() : null;
        if (request == null) {
            dispatcher.startRound();
            return Phase.CHANGES;
        }
        unpaidRequests++;
        jobs.start(request);
        return Phase.REQUESTS;
    }

    private Phase reportProgress() {
        if (left-- == 0 || awaitingProgress.isEmpty()) {
            return Phase.BETWEEN_ROUNDS;
        }
        var stream = awaitingProgress.removeFirst();
        if (!stream.sendProgress(dispatcher.revision())) {
            awaitingProgress.add(stream);
        }
        return Phase.PROGRESS;
    }

    /// Reports the progress of a stream as soon as its watches have sent everything.
    void awaitProgress(WatchStream stream) {
        awaitingProgress.add(stream);
    }

    boolean hasWork() {
        return phase != Phase.BETWEEN_ROUNDS || !requests.isEmpty() || !dispatcher.isDone();
    }

    /// The keys whose changes may give it work, or null if there are none.
    @Nullable KeyRange interest() {
        if (dispatcher.awaitsDisk()) {
            return null;
        }
        return awaitingProgress.isEmpty() ? dispatcher.span() : KeyRange.ALL;
    }
}
