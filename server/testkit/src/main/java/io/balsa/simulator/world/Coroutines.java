package io.balsa.simulator.world;

import org.jspecify.annotations.Nullable;

import java.util.LinkedHashSet;
import java.util.SequencedSet;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
import java.util.function.Consumer;

/// Runs tasks that may block, without giving up determinism.
///
/// Each task has a virtual thread, but only one thread of a world runs at a time: whichever thread
/// starts or resumes a task waits until that task has finished or blocked again.
final class Coroutines implements AutoCloseable {
    private final Consumer<Throwable> onFailure;
    private final SequencedSet<Coroutine> blocked = new LinkedHashSet<>();
    private @Nullable Coroutine current;
    private boolean isClosed;

    /// @param onFailure receives what tasks throw
    Coroutines(Consumer<Throwable> onFailure) {
        this.onFailure = onFailure;
    }

    /// Runs a task until it finishes or blocks.
    void start(Runnable task) {
        var coroutine = new Coroutine();
        coroutine.enter(() -> Thread.startVirtualThread(() -> coroutine.run(task)));
    }

    /// Blocks the current task until the future completes.
    ///
    /// @param resumption decides when the task continues after that, if ever
    <T> T await(CompletableFuture<T> future, Executor resumption) {
        var coroutine = current;
        if (coroutine == null) {
            var misuse = new IllegalStateException("an event loop, a lane or a timer would block");
            onFailure.accept(misuse);
            throw misuse;
        }
        if (!future.isDone()) {
            var _ = future.whenComplete((_, _) -> resumption.execute(coroutine::resume));
            coroutine.suspend();
        }
        return future.join();
    }

    /// Unwinds the blocked tasks, including those of crashed processes, so that no thread leaks.
    @Override
    public void close() {
        isClosed = true;
        while (!blocked.isEmpty()) {
            blocked.getFirst().resume();
        }
    }

    private final class Coroutine {
        private final Semaphore resumed = new Semaphore(0);
        private final Semaphore yielded = new Semaphore(0);

        void run(Runnable task) {
            try {
                task.run();
            } catch (RuntimeException | Error failure) {
                if (!isClosed) {
                    onFailure.accept(failure);
                }
            } finally {
                yielded.release();
            }
        }

        void enter(Runnable wakeUp) {
            var caller = current;
            current = this;
            wakeUp.run();
            yielded.acquireUninterruptibly();
            current = caller;
        }

        void resume() {
            if (blocked.remove(this)) {
                enter(resumed::release);
            }
        }

        void suspend() {
            if (!isClosed) {
                blocked.add(this);
                yielded.release();
                resumed.acquireUninterruptibly();
            }
            if (isClosed) {
                throw new CancellationException("the simulation has ended");
            }
        }
    }
}
