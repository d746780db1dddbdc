package io.balsa.server.service.admission;

import io.balsa.server.service.request.RequestFailure;

import org.jspecify.annotations.Nullable;

import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/// Whether a client still waits for its call. Thread-safe.
///
/// The port frees the memory of a cancelled stream at once. So what waits on its behalf must let go
/// of its request at once, too, and not only when its turn comes.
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

    /// Runs `listener` upon the cancellation, or now if that is past. It is kept until then.
    public void onCancel(Runnable listener) {
        var _ = done.thenRun(listener);
    }

    /// Fails `wait` upon the cancellation, and returns it.
    @SuppressWarnings("CollectionUndefinedEquality") // The set compares by identity.
    public <T> CompletableFuture<T> interrupts(CompletableFuture<T> wait) {
        Set<CompletableFuture<?>> all;
        synchronized (this) {
            all = waits == null ? Collections.newSetFromMap(new IdentityHashMap<>()) : waits;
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
