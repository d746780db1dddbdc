package io.balsa.server.kernel.health;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.balsa.server.kernel.request.FailureCauses;
import io.balsa.server.kernel.runtime.Scheduler;
import io.balsa.server.kernel.store.ReplicatedStore;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/// Checks with a local read that the apply thread is not stuck. Concurrent callers share one check.
/// Thread-safe.
public final class ApplyProbe {
    private static final Duration TIMEOUT = Duration.ofSeconds(3);

    private final Supplier<CompletableFuture<?>> localRead;
    private final Scheduler scheduler;

    // Guarded by this.
    private CompletableFuture<Optional<String>> latest = completedFuture(Optional.empty());

    public ApplyProbe(ReplicatedStore store, Scheduler scheduler) {
        this(store::confirmLocally, scheduler);
    }

    ApplyProbe(Supplier<CompletableFuture<?>> localRead, Scheduler scheduler) {
        this.localRead = localRead;
        this.scheduler = scheduler;
    }

    /// The problem, or empty if healthy. Completes within three seconds, never exceptionally.
    public synchronized CompletableFuture<Optional<String>> problem() {
        if (latest.isDone()) {
            var stuck =
                    "the apply thread has not served a read for %d ms"
                            .formatted(TIMEOUT.toMillis());
            latest =
                    localRead
                            .get()
                            .handle((_, failure) ->
                                    Optional.ofNullable(failure)
                                            .map(cause ->
                                                    String.valueOf(
                                                            FailureCauses.of(cause).getMessage())));
            var _ = scheduler.completeOnTimeout(latest, Optional.of(stuck), TIMEOUT.toNanos());
        }
        return latest.copy();
    }
}
