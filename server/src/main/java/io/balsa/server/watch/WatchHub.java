package io.balsa.server.watch;

import io.balsa.kv.store.KeyChangeLog;
import io.balsa.kv.store.KeyRange;
import io.balsa.kv.store.Problem;
import io.balsa.server.watch.WatchEvent.EventEncoder;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;

/// Sends the changes of this member's store to all watches.
///
/// One thread does all the work. It reads the changes from the store's log, so applying commands
/// never waits for a client. Requests of clients wait in a queue, which holds at most one request
/// of each stream.
public final class WatchHub implements AutoCloseable {
    /// The most requests to handle before the next changes are sent.
    private static final int REQUESTS_PER_TURN = 1_000;

    /// After a turn with so many revisions, more will follow soon. They are collected for
    /// [#COLLECT_NANOS], which is less than a write takes under such a load.
    private static final int BUSY_REVISIONS = 16;

    private static final long COLLECT_NANOS = 2_000_000;

    private final KeyChangeLog log;
    private final EventDispatcher dispatcher;
    private final WatchBudget budget;
    private final Queue<Runnable> requests = new ConcurrentLinkedQueue<>();
    private final Thread thread;
    private final CompletableFuture<Throwable> failure = new CompletableFuture<>();

    /// Must new changes wake the thread?
    private volatile boolean awaitsChanges;

    private volatile boolean isClosed;

    /// Will nobody run requests any more?
    private volatile boolean isStopped;

    private volatile WatchStatistics statistics = WatchStatistics.NONE;

    // Only the hub's thread uses the fields below.
    private final Set<WatchStream> streams = new HashSet<>();
    private final Set<WatchStream> awaitingProgress = new LinkedHashSet<>();
    private final List<Runnable> lastTasks = new ArrayList<>();
    private final ProgressSchedule schedule;
    private long behind;

    /// Creates a hub without a running thread. Tests call [#turn] themselves.
    WatchHub(KeyChangeLog log, EventEncoder encoder, WatchLimits limits) {
        this.log = log;
        this.dispatcher = new EventDispatcher(log, encoder, limits.responseBytesMax());
        this.budget = new WatchBudget(limits);
        this.schedule = new ProgressSchedule(limits.silenceNanosMax());
        this.thread = Thread.ofPlatform().daemon().name("watches").unstarted(this::run);
    }

    /// Starts a hub, which becomes the only listener of the log.
    public static WatchHub start(KeyChangeLog log, EventEncoder encoder, WatchLimits limits) {
        var hub = new WatchHub(log, encoder, limits);
        log.listen(hub::onChanges);
        hub.thread.start();
        return hub;
    }

    /// Opens a stream of watches for a client that may see all keys.
    ///
    /// @param connection identifies the client's connection, because watches are limited for each
    public WatchStream open(WatchClient client, Object connection) {
        return open(client, connection, _ -> null);
    }

    /// Opens a stream of watches.
    ///
    /// @param connection identifies the client's connection, because watches are limited for each
    /// @param objections why the client may not see some keys now, or null. Is asked for each
    ///   response, and must be fast
    public WatchStream open(
            WatchClient client,
            Object connection,
            Function<KeyRange, @Nullable Problem> objections) {
        var stream = new WatchStream(this, client, connection, objections);
        execute(() -> streams.add(stream));
        if (isClosed) {
            client.onStopped();
        }
        return stream;
    }

    /// Wakes the thread if some watch waits for changes. Called on the thread that applies
    /// commands.
    private void onChanges() {
        if (awaitsChanges) {
            awaitsChanges = false;
            LockSupport.unpark(thread);
        }
    }

    /// Completes with the reason if the hub fails. Then no watch gets events any more.
    public CompletableFuture<Throwable> failure() {
        return failure.copy();
    }

    public WatchStatistics statistics() {
        return statistics;
    }

    /// Ends all streams, and tells their clients that the member stops.
    @Override
    public void close() {
        isClosed = true;
        LockSupport.unpark(thread);
        try {
            thread.join();
            stop();
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    void execute(Runnable request) {
        requests.add(request);
        if (isStopped) {
            requests.clear(); // Clients of a removed member may come again and again.
        }
        LockSupport.unpark(thread);
    }

    private void run() {
        try {
            while (!isClosed) {
                var before = dispatcher.revision();
                turn();
                rest(!dispatcher.isIdle() && dispatcher.revision() - before >= BUSY_REVISIONS);
            }
        } catch (RuntimeException | Error broken) {
            failure.complete(broken);
        }
    }

    /// Handles the waiting requests, and sends the next changes.
    void turn() {
        for (var i = 0; i < REQUESTS_PER_TURN; i++) {
            var request = requests.poll();
            if (request == null) {
                break;
            }
            request.run();
        }
        dispatcher.step();
        awaitingProgress.removeIf(stream -> stream.answerProgress(dispatcher.revision()));
        schedule.run(System.nanoTime(), stream -> stream.tellProgress(dispatcher.revision()));
        lastTasks.forEach(Runnable::run);
        lastTasks.clear();
        statistics =
                new WatchStatistics(
                        streams.size(), budget.watches(), behind, dispatcher.eventsShown());
    }

    /// Waits until there is something to do.
    private void rest(boolean isBusy) {
        awaitsChanges = !isBusy && !dispatcher.isIdle();
        if (requests.isEmpty() && dispatcher.isDone() && !isClosed) {
            LockSupport.parkNanos(
                    this, isBusy ? COLLECT_NANOS : schedule.nanosToNext(System.nanoTime()));
        }
        awaitsChanges = false;
    }

    private void stop() {
        for (var request = requests.poll(); request != null; request = requests.poll()) {
            request.run();
        }
        for (var stream : List.copyOf(streams)) {
            stream.end();
            stream.client().onStopped();
        }
        isStopped = true;
    }

    /// Runs a task when the requests and changes at hand are handled. Call it on the hub's thread,
    /// such as from a [WatchClient].
    public void atEndOfTurn(Runnable task) {
        lastTasks.add(task);
    }

    /// The revision of the store.
    long revision() {
        return log.lastRevision();
    }

    EventDispatcher dispatcher() {
        return dispatcher;
    }

    WatchBudget budget() {
        return budget;
    }

    void remove(WatchStream stream) {
        streams.remove(stream);
        schedule.remove(stream);
    }

    /// Starts or stops the regular progress reports of a stream.
    void schedule(WatchStream stream, boolean isWanted) {
        if (isWanted) {
            schedule.add(stream, System.nanoTime());
        } else {
            schedule.remove(stream);
        }
    }

    /// Reports the progress of a stream as soon as its watches have sent everything.
    void awaitProgress(WatchStream stream) {
        awaitingProgress.add(stream);
    }

    void countBehind(int more) {
        behind += more;
    }
}
