package io.balsa.scenarios;

import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;

/// A background thread that repeats one step, such as a client's request. See [Cluster#repeat].
public final class BackgroundLoop {
    private final FutureTask<Integer> task;
    private volatile boolean isStopped;

    /// One iteration. An exception ends the loop, and [BackgroundLoop#stop] rethrows it.
    public interface Step {
        /// Runs one iteration.
        ///
        /// @param iteration counts from 0
        void run(int iteration) throws Exception;
    }

    BackgroundLoop(Step step) {
        task =
                new FutureTask<>(() -> {
                    var iterations = 0;
                    while (!isStopped) {
                        step.run(iterations++);
                    }
                    return iterations;
                });
        Thread.ofPlatform().daemon().start(task);
    }

    /// Waits for the current iteration, and returns the number of iterations.
    public int stop() throws InterruptedException, ExecutionException {
        isStopped = true;
        return task.get();
    }

    void cancel() {
        isStopped = true;
        task.cancel(true);
    }
}
