package io.balsa.raft.net.socket;

import io.balsa.base.Lane;
import io.balsa.base.LaneRuntime;
import io.netty.channel.SingleThreadEventLoop;
import io.netty.util.concurrent.Future;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

/// Runs non-blocking lanes on the transport's own thread, and delegates all others to `others`.
///
/// A message is thus handled and responded to without waking another thread. With small messages
/// and fast disks, wake-ups would be most of the work.
///
/// The sockets are read between two runs of a lane, so a busy member still receives peer messages.
final class TransportRuntime implements LaneRuntime {
    private static final Logger LOG = LoggerFactory.getLogger(TransportRuntime.class);

    private final SingleThreadEventLoop loop;
    private final LaneRuntime others;

    TransportRuntime(SingleThreadEventLoop loop, LaneRuntime others) {
        this.loop = loop;
        this.others = others;
    }

    @Override
    public long now() {
        return others.now();
    }

    @Override
    public Lane lane(String name, Runnable task) {
        return others.lane(name, task);
    }

    @Override
    public void callBack(Runnable completion) {
        others.callBack(completion);
    }

    @Override
    public void execute(Runnable code) {
        others.execute(code);
    }

    @Override
    public Lane nonBlockingLane(String name, Runnable task) {
        return new LoopLane(task);
    }

    private final class LoopLane implements Lane {
        private final Runnable task;
        private final AtomicBoolean isDue = new AtomicBoolean();
        private volatile boolean isClosed;
        private long wakeAt = Long.MAX_VALUE;

        /// Fires at or before the requested time. That time usually moves forward, and a timer that
        /// fires early costs less than replacing it on every run.
        private @Nullable Future<?> timer;

        private long timerAt = Long.MAX_VALUE;

        /// Whether the lane has run since the sockets were last read. If so, it must wait for the
        /// next read.
        private boolean hasRun;

        private boolean isPostponed;

        LoopLane(Runnable task) {
            this.task = task;
        }

        @Override
        public void wake() {
            if (!isDue.get() && isDue.compareAndSet(false, true)) {
                schedule();
            }
        }

        private void schedule() {
            try {
                loop.execute(this::onScheduled);
            } catch (RejectedExecutionException ignored) {
                // The transport was closed, so nothing runs any more.
            }
        }

        /// Netty runs all waiting tasks, including new ones, before it reads a socket again: for up
        /// to a second, and longer if they take long.
        private void onScheduled() {
            if (hasRun) {
                isPostponed = true;
            } else {
                run();
            }
        }

        private void onTasksDone() {
            hasRun = false;
            if (isPostponed) {
                isPostponed = false;
                schedule();
            }
        }

        private void run() {
            isDue.set(false);
            if (isClosed) {
                return;
            }
            if (!hasRun) {
                hasRun = true;
                loop.executeAfterEventLoopIteration(this::onTasksDone);
            }
            wakeAt = Long.MAX_VALUE;
            try {
                task.run();
            } catch (RuntimeException | Error e) {
                isClosed = true;
                LOG.error("a task on the transport's thread terminated unexpectedly", e);
                throw e;
            }
            setTimer();
        }

        private void setTimer() {
            if (wakeAt >= timerAt || isClosed) {
                return;
            }
            cancelTimer();
            timerAt = wakeAt;
            timer = loop.schedule(this::onTimer, Math.max(0, wakeAt - now()), TimeUnit.NANOSECONDS);
        }

        private void onTimer() {
            timerAt = Long.MAX_VALUE;
            if (now() - wakeAt >= 0) {
                wake();
            } else {
                setTimer();
            }
        }

        private void cancelTimer() {
            if (timer != null) {
                timer.cancel(false);
            }
        }

        @Override
        public void wakeAt(long nanos) {
            wakeAt = nanos;
        }

        @Override
        public void close() {
            isClosed = true;
            if (!loop.inEventLoop()) {
                awaitRun();
            }
        }

        /// A task queued during a run executes after it, so this waits for the current run.
        private void awaitRun() {
            var passed = new CompletableFuture<Void>();
            try {
                loop.execute(() -> {
                    cancelTimer();
                    passed.complete(null);
                });
                passed.join();
            } catch (RejectedExecutionException ignored) {
                // The event loop has terminated, and all lanes with it.
            }
        }
    }
}
