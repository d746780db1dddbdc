package io.balsa.client.call;

import io.balsa.client.internal.ClientRuntime;

import java.lang.System.Logger.Level;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;

/// Runs tasks one at a time and in order, on a worker that it keeps while there are any.
public final class SerialExecutor implements Executor {
    private final ClientRuntime runtime;
    private final Queue<Runnable> tasks = new ConcurrentLinkedQueue<>();
    private final AtomicInteger unfinished = new AtomicInteger();

    public SerialExecutor(ClientRuntime runtime) {
        this.runtime = runtime;
    }

    @Override
    public void execute(Runnable task) {
        tasks.add(task);
        if (unfinished.getAndIncrement() == 0) {
            runtime.start(this::runAll);
        }
    }

    public void executeAfter(long nanos, Runnable task) {
        runtime.controlAfter(nanos, () -> execute(task));
    }

    private void runAll() {
        do {
            try {
                tasks.remove().run();
            } catch (RuntimeException | Error failure) {
                runtime.log(Level.ERROR, "internal error: " + failure, failure);
            }
        } while (unfinished.decrementAndGet() > 0);
    }
}
