package io.balsa.raft.net.socket;

import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;

/// Lets senders write round-robin, one per event loop task.
///
/// A protocol may pass frames to the socket in a separate task, as gRPC does. This way, the first
/// frame is sent before the next one is encoded. A leader needs its first follower's response
/// sooner than its last.
final class FlushScheduler {
    private final Executor loop;

    /// Contains each sender at most once.
    private final Queue<Runnable> waiting = new ConcurrentLinkedQueue<>();

    /// True while a task for the next sender is scheduled.
    private final AtomicBoolean isDue = new AtomicBoolean();

    /// @param loop runs tasks in order, one after the other
    FlushScheduler(Executor loop) {
        this.loop = loop;
    }

    /// Queues `flush` to run on the event loop. Can be called on any thread.
    void add(Runnable flush) {
        waiting.add(flush);
        schedule();
    }

    private void schedule() {
        if (!isDue.get() && isDue.compareAndSet(false, true)) {
            try {
                loop.execute(this::serveOne);
            } catch (RejectedExecutionException ignored) {
                // The transport was closed, so nothing is sent any more.
            }
        }
    }

    private void serveOne() {
        try {
            var flush = waiting.poll();
            if (flush != null) {
                flush.run();
            }
        } finally {
            isDue.set(false);
            if (!waiting.isEmpty()) {
                schedule();
            }
        }
    }
}
