package io.balsa.client.recipes;

import static java.util.concurrent.TimeUnit.MILLISECONDS;

import io.balsa.client.CallFailure;
import io.balsa.client.LeaseState;
import io.balsa.client.call.BlockingCalls;
import io.balsa.client.call.Results;

import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.function.Consumer;

/// Campaigns continuously, and runs a task whenever this process is the leader. Thread-safe.
///
/// The task never runs twice concurrently: after losing leadership, it campaigns again only once
/// the task has returned.
public final class Candidacy implements AutoCloseable {
    /// The delay before the next campaign after a failed call or a failed task.
    private static final Duration PAUSE = Duration.ofSeconds(1);

    private final Election election;
    private final String value;
    private final Consumer<HeldLock> task;
    private final Thread thread;

    private final CountDownLatch end = new CountDownLatch(1);

    // The fields below are guarded by this.
    private boolean isAtWork;
    private @Nullable CompletableFuture<HeldLock> wait;
    private @Nullable HeldLock leadership;

    private Candidacy(Election election, String value, Consumer<HeldLock> task) {
        this.election = election;
        this.value = value;
        this.task = task;
        this.thread = new Thread(this::run, "balsa-candidate");
        thread.setDaemon(true);
    }

    static Candidacy begin(Election election, String value, Consumer<HeldLock> task) {
        var candidacy = new Candidacy(election, value, task);
        candidacy.thread.start();
        return candidacy;
    }

    /// Whether this process is the leader. False as soon as that is in doubt.
    public synchronized boolean isLeading() {
        return leadership != null && leadership.state() == LeaseState.HELD;
    }

    private void run() {
        while (!isClosed()) {
            try (var won = await()) {
                lead(won);
            } catch (CallFailure failure) {
                pause();
            } catch (RuntimeException | Error failure) { // Thrown by the task.
                thread.getUncaughtExceptionHandler().uncaughtException(thread, failure);
                pause();
            }
            Thread.interrupted(); // Clears the interrupt for the leadership that just ended.
        }
    }

    private boolean isClosed() {
        return end.getCount() == 0;
    }

    private HeldLock await() {
        CompletableFuture<HeldLock> won;
        synchronized (this) {
            won = election.campaignAsync(value);
            wait = won;
            if (isClosed()) {
                won.cancel(false);
            }
        }
        return BlockingCalls.change(won);
    }

    private void lead(HeldLock won) {
        synchronized (this) {
            if (isClosed()) {
                return;
            }
            leadership = won;
            isAtWork = true;
        }
        Results.ignore(won.end().whenComplete((nothing, loss) -> interrupt()));
        try {
            task.accept(won);
        } finally {
            synchronized (this) {
                leadership = null;
                isAtWork = false;
            }
        }
    }

    /// Interrupts only while the task runs, so that campaigning is not disturbed.
    private synchronized void interrupt() {
        if (isAtWork) {
            thread.interrupt();
        }
    }

    private void pause() {
        try {
            Results.ignore(end.await(PAUSE.toMillis(), MILLISECONDS));
        } catch (InterruptedException closed) {
            // The loop checks whether to continue.
        }
    }

    /// Resigns, and interrupts the task. Returns when the task has ended.
    @Override
    public void close() {
        synchronized (this) {
            end.countDown();
            if (wait != null) {
                wait.cancel(false);
            }
            interrupt();
        }
        try {
            if (!thread.equals(Thread.currentThread())) {
                thread.join();
            }
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }
}
