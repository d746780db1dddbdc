package io.balsa.server.kernel.request.admission;

import io.balsa.server.kernel.request.RequestFailure;

import org.jspecify.annotations.Nullable;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/// The cancellation signal of a call. Thread-safe.
///
/// The port releases a cancelled stream's memory immediately. Anything queued on its behalf must
/// therefore drop its request immediately too, not when it reaches the head of the queue.
public final class Cancellation {
    private final CompletableFuture<Boolean> done = new CompletableFuture<>();

    /// Guarded by this. Most calls never wait.
    private @Nullable Set<CompletableFuture<?>> waits;

    public void cancel() {
        done.complete(true);
        List<CompletableFuture<?>> open;
        synchronized (this) {
            open = waits == null ? List.of() : List.copyOf(waits);
        }
        open.forEach(wait -> wait.completeExceptionally(RequestFailure.cancelled()));
    }

    public boolean isCancelled() {
        return done.isDone();
    }

    /// Runs `listener` on cancellation, or now if already cancelled. It is retained until then.
    public void onCancel(Runnable listener) {
        var _ = done.thenRun(listener);
    }

    /// Fails `wait` on cancellation, and returns it.
    @SuppressWarnings("CollectionUndefinedEquality") // Futures are equal only to themselves.
    public <T> CompletableFuture<T> interrupts(CompletableFuture<T> wait) {
        Set<CompletableFuture<?>> all;
        synchronized (this) {
            all = waits == null ? new LinkedHashSet<>() : waits;
            waits = all;
            all.add(wait);
        }
        var _ =
                wait.whenComplete((_, _) -> {
                    synchronized (this) {
                        all.remove(wait);
                    }
                });
        if (isCancelled()) {
            wait.completeExceptionally(RequestFailure.cancelled());
        }
        return wait;
    }
}
