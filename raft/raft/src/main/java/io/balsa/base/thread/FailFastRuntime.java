package io.balsa.base.thread;

import io.balsa.base.Lane;
import io.balsa.base.LaneRuntime;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;

/// A [LaneRuntime] that passes everything that a lane throws to `onFailure`, and never runs that
/// lane again. Otherwise a member that has lost a lane would look alive but do only part of its
/// work.
///
/// It remembers each of its lanes, so it is for an owner that has a fixed number of them.
public final class FailFastRuntime implements LaneRuntime {
    private final LaneRuntime runtime;
    private final Consumer<Throwable> onFailure;
    private final List<Task> tasks = new CopyOnWriteArrayList<>();

    public FailFastRuntime(LaneRuntime runtime, Consumer<Throwable> onFailure) {
        this.runtime = runtime;
        this.onFailure = onFailure;
    }

    @Override
    public long now() {
        return runtime.now();
    }

    @Override
    public Lane lane(String name, Runnable task) {
        return runtime.lane(name, guarded(task));
    }

    @Override
    public Lane nonBlockingLane(String name, Runnable task) {
        return runtime.nonBlockingLane(name, guarded(task));
    }

    @Override
    public void callBack(Runnable completion) {
        runtime.callBack(completion);
    }

    @Override
    public void execute(Runnable code) {
        runtime.execute(code);
    }

    /// Whether the caller runs on one of these lanes, and so cannot wait for them to end.
    public boolean isOnLane() {
        return tasks.stream().anyMatch(task -> Thread.currentThread().equals(task.thread));
    }

    private Task guarded(Runnable work) {
        var task = new Task(work);
        tasks.add(task);
        return task;
    }

    private final class Task implements Runnable {
        private final Runnable work;
        private boolean hasFailed;

        /// Only compared with the reader's own thread, so it need not be volatile.
        private @Nullable Thread thread;

        Task(Runnable work) {
            this.work = work;
        }

        @Override
        public void run() {
            thread = Thread.currentThread();
            try {
                if (!hasFailed) {
                    work.run();
                }
            } catch (Throwable thrown) {
                hasFailed = true;
                onFailure.accept(thrown);
            } finally {
                thread = null;
            }
        }
    }
}
