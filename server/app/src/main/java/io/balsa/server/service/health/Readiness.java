package io.balsa.server.service.health;

import static java.util.concurrent.TimeUnit.MILLISECONDS;

import io.balsa.server.service.request.FailureCauses;
import io.balsa.server.service.store.ReplicatedStore;
import io.grpc.BindableService;
import io.grpc.health.v1.HealthCheckResponse.ServingStatus;
import io.grpc.protobuf.services.HealthStatusManager;

import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ScheduledExecutorService;

/// Checks whether this member can serve a linearizable read now, by serving one.
///
/// Concurrent callers share one check. `grpc.health.v1` reports the result of a separate periodic
/// check.
public final class Readiness {
    private static final long POLL_MILLIS = 250;
    private static final Duration TIMEOUT = Duration.ofSeconds(1);

    private final HealthStatusManager health = new HealthStatusManager();
    private final ReplicatedStore store;

    private volatile boolean isReady;

    // Guarded by this.
    private @Nullable CompletableFuture<Report> inFlight;

    public Readiness(ReplicatedStore store) {
        this.store = store;
        publish(false);
    }

    /// The result of a check.
    ///
    /// @param error why the member is not ready; null if it is
    /// @param checkedAtMillis when the check completed, in epoch milliseconds
    public record Report(
            boolean isReady, long latencyNanos, @Nullable String error, long checkedAtMillis) {}

    public BindableService service() {
        return health.getHealthService();
    }

    /// Starts the periodic check for `grpc.health.v1`.
    public void startPolling(ScheduledExecutorService clock) {
        var _ = clock.scheduleWithFixedDelay(this::poll, 0, POLL_MILLIS, MILLISECONDS);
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

    private void publish(boolean isReady) {
        this.isReady = isReady;
        health.setStatus(
                HealthStatusManager.SERVICE_NAME_ALL_SERVICES,
                isReady ? ServingStatus.SERVING : ServingStatus.NOT_SERVING);
    }

    /// Checks now. Completes within little more than a second, never exceptionally.
    public CompletableFuture<Report> probe() {
        var report = new CompletableFuture<Report>();
        synchronized (this) {
            if (inFlight != null) {
                return inFlight.copy();
            }
            inFlight = report;
        }
        var since = System.nanoTime();
        var _ =
                store.confirm(TIMEOUT)
                        .whenComplete((_, failure) -> {
                            synchronized (this) {
                                inFlight = null;
                            }
                            report.complete(report(since, failure));
                        });
        return report.copy();
    }

    private static Report report(long since, @Nullable Throwable failure) {
        var latency = System.nanoTime() - since;
        return new Report(failure == null, latency, reason(failure), System.currentTimeMillis());
    }

    private static @Nullable String reason(@Nullable Throwable failure) {
        if (failure == null) {
            return null;
        }
        return String.valueOf(FailureCauses.of(failure).getMessage());
    }

    /// Reports `NOT_SERVING` from now on, because the member is shutting down.
    public void end() {
        health.enterTerminalState();
    }
}
