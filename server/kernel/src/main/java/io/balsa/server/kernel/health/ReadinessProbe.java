package io.balsa.server.kernel.health;

import static java.util.concurrent.TimeUnit.MILLISECONDS;

import io.balsa.server.kernel.request.FailureCauses;
import io.balsa.server.kernel.runtime.ServiceRuntime;
import io.balsa.server.kernel.store.ReplicatedStore;

import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/// Checks whether this member can serve a linearizable read now, by serving one.
///
/// Concurrent callers share one check. `grpc.health.v1` reports the result of a separate periodic
/// check.
public final class ReadinessProbe {
    private static final long POLL_NANOS = MILLISECONDS.toNanos(250);
    private static final Duration TIMEOUT = Duration.ofSeconds(1);

    private final ServiceRuntime runtime;
    private final ReplicatedStore store;
    private final BooleanSupplier hasRootPassword;

    private final CompletableFuture<Void> firstReady = new CompletableFuture<>();
    private volatile boolean isReady;
    private volatile CompletableFuture<?> warmUp = CompletableFuture.completedFuture(true);

    // Guarded by this.
    private @Nullable CompletableFuture<Report> inFlight;
    private Consumer<Boolean> listener = _ -> {};
    private boolean hasEnded;

    /// @param hasRootPassword false until the configured password of `root` is in effect
    public ReadinessProbe(
            ReplicatedStore store, BooleanSupplier hasRootPassword, ServiceRuntime runtime) {
        this.hasRootPassword = hasRootPassword;
        this.store = store;
        this.runtime = runtime;
    }

    /// The result of a check.
    ///
    /// @param error why the member is not ready; null if it is
    /// @param checkedAtMillis when the check completed, in epoch milliseconds
    public record Report(
            boolean isReady, long latencyNanos, @Nullable String error, long checkedAtMillis) {}

    /// Passes [#isReady] to `listener`, now and after every change. It replaces any other listener.
    public synchronized void listen(Consumer<Boolean> listener) {
        this.listener = listener;
        listener.accept(isReady);
    }

    /// The member is not ready until it has warmed up.
    public void awaitWarmUp(CompletableFuture<?> warmUp) {
        this.warmUp = warmUp;
    }

    /// Starts the periodic check.
    public void startPolling() {
        runtime.scheduler().execute(this::poll);
        runtime.scheduler().repeat(this::poll, POLL_NANOS);
    }

    /// Without a known leader, the member is not ready, and no read is needed to know that.
    private void poll() {
        if (store.state().leader() == null) {
            publish(false);
        } else {
            var _ = probe().thenAccept(report -> publish(report.isReady));
        }
    }

    /// The result of the latest periodic check.
    public boolean isReady() {
        return isReady;
    }

    /// Completes when a periodic check succeeds for the first time.
    public CompletableFuture<Void> firstReady() {
        return firstReady.copy();
    }

    private synchronized void publish(boolean isReadyNow) {
        if (isReadyNow != isReady && !hasEnded) {
            isReady = isReadyNow;
            listener.accept(isReady);
            firstReady.complete(null); // The first change is always to ready.
        }
    }

    /// Checks now. Completes within little more than a second, never exceptionally.
    public CompletableFuture<Report> probe() {
        var since = runtime.scheduler().nanoTime();
        if (!warmUp.isDone()) {
            var failure = new IllegalStateException("the member is catching up and warming up");
            return CompletableFuture.completedFuture(report(since, failure));
        }
        var refusal = store.refusal();
        if (refusal != null) {
            return CompletableFuture.completedFuture(report(since, refusal));
        }
        var report = new CompletableFuture<Report>();
        synchronized (this) {
            if (inFlight != null) {
                return inFlight.copy();
            }
            inFlight = report;
        }
        var _ =
                store.confirm(TIMEOUT)
                        .whenComplete((_, failure) -> {
                            synchronized (this) {
                                inFlight = null;
                            }
                            report.complete(
                                    report(since, failure != null ? failure : authenticationGap()));
                        });
        return report.copy();
    }

    private @Nullable Exception authenticationGap() {
        return hasRootPassword.getAsBoolean()
                ? null
                : new IllegalStateException("the member is applying auth.root_password_file");
    }

    private Report report(long since, @Nullable Throwable failure) {
        var latency = runtime.scheduler().nanoTime() - since;
        return new Report(failure == null, latency, reason(failure), runtime.wallClock().millis());
    }

    private static @Nullable String reason(@Nullable Throwable failure) {
        if (failure == null) {
            return null;
        }
        return String.valueOf(FailureCauses.of(failure).getMessage());
    }

    /// The member is not ready from now on, because it is shutting down.
    public synchronized void end() {
        publish(false);
        hasEnded = true;
    }

    /// Counts the results of the named checks behind a member's health probes. Thread-safe.
    public static final class CheckResults {
        private final Map<List<String>, Result> results = new LinkedHashMap<>();

        /// The runs of one check for one probe.
        ///
        /// @param probe `livez` or `readyz`
        /// @param isPassing the result of the latest run
        public record Result(
                String probe, String check, long passes, long failures, boolean isPassing) {
            private Result then(Result next) {
                return new Result(
                        probe,
                        check,
                        passes + next.passes,
                        failures + next.failures,
                        next.isPassing);
            }
        }

        public synchronized void record(String probe, String check, boolean passed) {
            var run = new Result(probe, check, passed ? 1 : 0, passed ? 0 : 1, passed);
            results.merge(List.of(probe, check), run, Result::then);
        }

        /// The checks that have run.
        public synchronized List<Result> all() {
            return List.copyOf(results.values());
        }
    }
}
