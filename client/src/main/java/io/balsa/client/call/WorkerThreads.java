package io.balsa.client.call;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/// Threads for work that may block: virtual threads on Java 21 and later, otherwise a cached pool.
public final class WorkerThreads {
    private static final Executor THREADS = open();

    private WorkerThreads() {}

    /// Runs a task on a thread of its own. It does not keep the process alive.
    public static void start(Runnable task) {
        THREADS.execute(task);
    }

    private static ExecutorService open() {
        try {
            var virtual =
                    MethodHandles.publicLookup()
                            .findStatic(
                                    Executors.class,
                                    "newVirtualThreadPerTaskExecutor",
                                    MethodType.methodType(ExecutorService.class));
            return (ExecutorService) virtual.invokeExact();
        } catch (NoSuchMethodException old) {
            return Executors.newCachedThreadPool(WorkerThreads::daemon);
        } catch (Throwable impossible) {
            throw new IllegalStateException("no virtual threads", impossible);
        }
    }

    private static Thread daemon(Runnable task) {
        var thread = new Thread(task, "balsa-client-worker");
        thread.setDaemon(true);
        return thread;
    }
}
