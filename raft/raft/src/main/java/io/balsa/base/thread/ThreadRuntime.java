package io.balsa.base.thread;

import io.balsa.base.Lane;
import io.balsa.base.LaneRuntime;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;

/// A [LaneRuntime] with one platform thread for each lane, and the system's monotonic clock.
public final class ThreadRuntime implements LaneRuntime {
    private static final Logger LOG = LoggerFactory.getLogger(ThreadRuntime.class);

    private final String name;

    /// @param name the member's name, for names of threads
    public ThreadRuntime(String name) {
        this.name = name;
    }

    @Override
    public long now() {
        return System.nanoTime();
    }

    @Override
    public void callBack(Runnable completion) {
        Thread.startVirtualThread(completion);
    }

    @Override
    public void execute(Runnable code) {
        Thread.ofPlatform().name(name + "-application").daemon(true).start(code);
    }

    @Override
    public Lane lane(String lane, Runnable task) {
        var threadLane = new ThreadLane(name + "-" + lane, task);
        threadLane.thread.start();
        return threadLane;
    }

    private static final class ThreadLane implements Lane {
        private final Runnable task;
        private final AtomicBoolean isDue = new AtomicBoolean();
        private volatile boolean isClosed;
        private long wakeAt = Long.MAX_VALUE;
        private final Thread thread;

        private ThreadLane(String name, Runnable task) {
            this.task = task;
            thread = Thread.ofPlatform().name(name).daemon(true).unstarted(this::run);
        }

        private void run() {
            while (!isClosed) {
                Callbacks.clearInterrupt();
                if (isDue.compareAndSet(true, false) || isTime()) {
                    wakeAt = Long.MAX_VALUE;
                    runOnce();
                } else if (wakeAt == Long.MAX_VALUE) {
                    LockSupport.park(this);
                } else {
                    LockSupport.parkNanos(this, wakeAt - System.nanoTime());
                }
            }
        }

        private boolean isTime() {
            return wakeAt != Long.MAX_VALUE && System.nanoTime() - wakeAt >= 0;
        }

        private void runOnce() {
            try {
                task.run();
            } catch (RuntimeException | Error e) {
                isClosed = true;
                LOG.error("thread {} terminated unexpectedly", Thread.currentThread().getName(), e);
                throw e;
            }
        }

        @Override
        public void wake() {
            if (!isDue.get() && isDue.compareAndSet(false, true)) {
                LockSupport.unpark(thread);
            }
        }

        @Override
        public void wakeAt(long nanos) {
            wakeAt = nanos;
        }

        @Override
        public void close() {
            closeWithin(Long.MAX_VALUE);
        }

        @Override
        public boolean closeWithin(long nanos) {
            isClosed = true;
            LockSupport.unpark(thread);
            if (Thread.currentThread().equals(thread)) {
                return true;
            }
            return awaitUninterruptibly(nanos, left -> thread.join(Duration.ofNanos(left)));
        }
    }

    /// Waits at most `nanos` for a condition, and returns whether it was met.
    interface TimedWait {
        boolean await(long nanos) throws InterruptedException;
    }

    /// Keeps waiting after an interrupt, and restores the interrupt status afterwards.
    static boolean awaitUninterruptibly(long nanos, TimedWait wait) {
        var begun = System.nanoTime();
        var isInterrupted = false;
        try {
            while (true) {
                try {
                    return wait.await(nanos - (System.nanoTime() - begun));
                } catch (InterruptedException e) {
                    isInterrupted = true;
                }
            }
        } finally {
            if (isInterrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }
}
