package io.balsa.client.recipes;

import io.balsa.client.Bytes;
import io.balsa.client.FailureReason;
import io.balsa.client.KeptLease;
import io.balsa.client.LeaseState;
import io.balsa.client.call.FailureCauses;
import io.balsa.client.call.Results;

import org.jspecify.annotations.Nullable;

import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;

/// Keeps a service instance registered while it is healthy. Thread-safe.
///
/// If its lease is lost, for example after a long process pause or a cluster outage, it registers
/// again.
public final class Registration implements AutoCloseable {
    /// The number of health checks per TTL.
    private static final int CHECKS_PER_TTL = 3;

    private final Recipes recipes;
    private final Bytes key;
    private final ServiceInstance instance;
    private final BooleanSupplier isHealthy;

    /// The lease of the last put that failed; 0 if there is none, or once it is known to have
    /// ended.
    private volatile long abandonedLease;

    // The fields below are guarded by this.
    private @Nullable KeptLease lease;
    private boolean isClosed;

    private Registration(
            Recipes recipes, String key, ServiceInstance instance, BooleanSupplier isHealthy) {
        this.recipes = recipes;
        this.key = Bytes.of(key);
        this.instance = instance;
        this.isHealthy = isHealthy;
    }

    /// Completes after the first health check. Cancelling it abandons the registration.
    static CompletableFuture<Registration> begin(
            Recipes recipes, String key, ServiceInstance instance, BooleanSupplier isHealthy) {
        var registration = new Registration(recipes, key, instance, isHealthy);
        var result = new CompletableFuture<Registration>();
        Results.ignore(
                registration
                        .check()
                        .whenComplete((nothing, thrown) -> {
                            if (thrown != null) {
                                result.completeExceptionally(FailureCauses.of(thrown));
                            } else {
                                registration.scheduleCheck();
                                if (!result.complete(registration)) {
                                    registration.revoke(registration.end());
                                }
                            }
                        }));
        return result;
    }

    public ServiceInstance instance() {
        return instance;
    }

    /// Whether the instance is registered, as far as this process knows.
    public synchronized boolean isRegistered() {
        return lease != null && lease.state() != LeaseState.LOST;
    }

    private void scheduleCheck() {
        recipes.runtime().startAfter(recipes.ttl().toNanos() / CHECKS_PER_TTL, this::checkAgain);
    }

    /// Continues after a failure, because the next check may reach a member.
    private void checkAgain() {
        synchronized (this) {
            if (isClosed) {
                return;
            }
        }
        Results.ignore(
                check().whenComplete((nothing, thrown) -> {
                    if (thrown == null || !FailureCauses.isCall(thrown, FailureReason.CLOSED)) {
                        scheduleCheck();
                    }
                }));
    }

    /// Registers or deregisters the instance according to its health.
    private CompletableFuture<Void> check() {
        if (!isHealthy()) {
            revoke(takeLease());
        } else if (!isRegistered()) {
            return endAbandonedLease()
                    .thenCompose(ended -> recipes.leases().keepAlive(recipes.ttl(), state -> {}))
                    .thenCompose(this::register);
        }
        return CompletableFuture.completedFuture(null);
    }

    /// A put that failed may still arrive. If its lease were alive, it would take the key from the
    /// next lease, and the instance would vanish when its own expires.
    private CompletableFuture<Void> endAbandonedLease() {
        if (abandonedLease == 0) {
            return CompletableFuture.completedFuture(null);
        }
        return recipes.leases()
                .revoke(abandonedLease)
                .exceptionallyCompose(thrown ->
                        FailureCauses.isCall(thrown, FailureReason.NOT_FOUND)
                                ? CompletableFuture.completedFuture(null)
                                : CompletableFuture.failedFuture(thrown))
                .thenRun(() -> abandonedLease = 0);
    }

    private CompletableFuture<Void> register(KeptLease fresh) {
        var value = Bytes.of(InstanceFormat.write(instance));
        return recipes.keys()
                .put(key, value, fresh.id())
                .thenAccept(Results::ignore)
                .whenComplete((nothing, thrown) -> {
                    if (thrown != null) {
                        abandonedLease = fresh.id();
                    }
                    if (thrown != null || !adopt(fresh)) {
                        revoke(fresh);
                    }
                });
    }

    private boolean isHealthy() {
        try {
            return isHealthy.getAsBoolean();
        } catch (RuntimeException failure) {
            return false;
        }
    }

    /// Returns false if it was closed meanwhile.
    private synchronized boolean adopt(KeptLease fresh) {
        lease = isClosed ? null : fresh;
        return !isClosed;
    }

    private synchronized @Nullable KeptLease takeLease() {
        var taken = lease;
        lease = null;
        return taken;
    }

    /// Returns the lease that is left to revoke.
    private synchronized @Nullable KeptLease end() {
        isClosed = true;
        return takeLease();
    }

    /// If the revocation fails, the lease is left to expire.
    private void revoke(@Nullable KeptLease ended) {
        if (ended != null) {
            ended.stop();
            Results.ignore(recipes.leases().revoke(ended.id()));
        }
    }

    /// Deregisters the instance.
    @Override
    public void close() {
        var last = end();
        if (last != null) {
            last.close();
        }
    }
}
