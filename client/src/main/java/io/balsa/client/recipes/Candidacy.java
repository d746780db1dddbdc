package io.balsa.client.recipes;

import static java.util.concurrent.TimeUnit.MILLISECONDS;

import io.balsa.client.CallFailure;
import io.balsa.client.FailureReason;
import io.balsa.client.LeaseState;
import io.balsa.client.call.FailureCauses;
import io.balsa.client.call.Results;

import org.jspecify.annotations.Nullable;

import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CountDownLatch;
import java.util.function.Consumer;

/// Campaigns continuously, and runs a task whenever this process is the leader, until it or the
/// client is closed. Thread-safe.
///
/// The task never runs twice concurrently: after losing leadership, it campaigns again only once
/// the task has returned.
public final class Candidacy implements AutoCloseable {
    /// The delay before the next campaign after a failed call or a failed task.
    private static final Duration PAUSE = Duration.ofSeconds(1);

    private final Recipes recipes;
    private final Election election;
    private final String value;
    private final Consumer<HeldLock> task;
    private final Thread thread;

    private final CountDownLatch end = new CountDownLatch(1);

    /// Not this object's monitor, which the task could hold when it has to be interrupted.
    private final Object lock = new Object();

    // The fields below change under the lock. Polling does not take it.
    private @Nullable CompletableFuture<HeldLock> campaign;
    private volatile @Nullable HeldLock leadership;

    private Candidacy(Recipes recipes, Election election, String value, Consumer<HeldLock> task) {
        this.recipes = recipes;
        this.election = election;
        this.value = value;
        this.task = task;
        this.thread = new Thread(this::run, "balsa-candidate");
        thread.setDaemon(true);
    }

    static Candidacy begin(
            Recipes recipes, Election election, String value, Consumer<HeldLock> task) {
        var candidacy = new Candidacy(recipes, election, value, task);
        candidacy.thread.start();
        return candidacy;
    }

    /// Whether this process is the leader. False as soon as that is in doubt.
    public boolean isLeading() {
        var held = leadership;
        return held != null && held.state() == LeaseState.HELD;
    }

    private void run() {
        while (!isClosed()) {
            var hasFailed = false;
            var returned = new CompletableFuture<Void>();
            try (var won = campaign().join()) {
                recipes.holdUntil(won, returned);
                hasFailed = !lead(won);
            } catch (CancellationException closed) {
                return;
            } catch (CompletionException failure) {
                if (FailureCauses.isCall(failure, FailureReason.CLOSED)) {
                    return;
                }
                var level = FailureCauses.isTransient(failure) ? Level.DEBUG : Level.WARNING;
                recipes.runtime()
                        .log(level, "campaign failed: " + FailureCauses.of(failure).getMessage());
                hasFailed = true;
            } finally {
                returned.complete(null);
            }
            if (hasFailed) {
                pause();
            }
        }
    }

    private boolean isClosed() {
        return end.getCount() == 0;
    }

    private CompletableFuture<HeldLock> campaign() {
        var won = election.campaignAsync(value);
        synchronized (lock) {
            campaign = won;
        }
        if (isClosed()) {
            won.cancel(false);
        }
        return won;
    }

    /// Returns false if the task has failed.
    private boolean lead(HeldLock won) {
        synchronized (lock) {
            if (isClosed() || won.state() == LeaseState.LOST) {
                return true;
            }
            leadership = won;
        }
        Results.ignore(won.onChange(state -> interruptIfOver()));
        try {
            task.accept(won);
            return true;
        } catch (Throwable failure) {
            if (!isOver(won) || !(failure instanceof CallFailure)) {
                recipes.runtime()
                        .log(Level.WARNING, "the leader's task failed: " + failure, failure);
            }
            return false;
        } finally {
            synchronized (lock) {
                leadership = null;
            }
            Thread.interrupted(); // The interrupt was for the task.
        }
    }

    private boolean isOver(HeldLock won) {
        return isClosed() || won.state() == LeaseState.LOST;
    }

    /// Interrupts only while the task runs, and never because of an earlier leadership.
    private void interruptIfOver() {
        synchronized (lock) {
            var held = leadership;
            if (held != null && isOver(held)) {
                thread.interrupt();
            }
        }
    }

    private void pause() {
        try {
            Results.ignore(end.await(PAUSE.toMillis(), MILLISECONDS));
        } catch (InterruptedException closed) {
            // The loop checks whether to continue.
        }
    }

    /// Interrupts the task, and resigns when it has ended. Returns after that.
    @Override
    public void close() {
        end.countDown();
        CompletableFuture<HeldLock> pending;
        synchronized (lock) {
            pending = campaign;
        }
        if (pending != null) {
            pending.cancel(false);
        }
        interruptIfOver();
        try {
            if (!thread.equals(Thread.currentThread())) {
                thread.join();
            }
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }
}
