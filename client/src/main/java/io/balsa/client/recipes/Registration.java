package io.balsa.client.recipes;

import io.balsa.client.Bytes;
import io.balsa.client.KeptLease;
import io.balsa.client.LeaseState;
import io.balsa.client.Listenable;
import io.balsa.client.Subscription;
import io.balsa.client.call.FailureCauses;
import io.balsa.client.call.Listeners;
import io.balsa.client.call.ResourceFuture;
import io.balsa.client.call.Results;

import org.jspecify.annotations.Nullable;

import java.lang.System.Logger.Level;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/// Keeps a service instance registered while it is healthy. Thread-safe.
///
/// If its key is deleted or its lease is lost, for example after a long process pause or a cluster
/// outage, it registers again at the next health check.
public final class Registration implements Listenable<Boolean>, AutoCloseable {
    /// The number of health checks per TTL.
    private static final int CHECKS_PER_TTL = 3;

    private final Recipes recipes;
    private final Bytes key;
    private final ServiceInstance instance;
    private final BooleanSupplier isHealthy;
    private final Listeners<Boolean> listeners;

    /// The lease of the last put that failed; null if there is none, or once it is known to have
    /// ended.
    private volatile @Nullable KeptLease abandonedLease;

    // The fields below change under this object's monitor.
    private volatile @Nullable KeptLease lease;
    private boolean isClosed;

    private Registration(
            Recipes recipes, String key, ServiceInstance instance, BooleanSupplier isHealthy) {
        this.recipes = recipes;
        this.key = Bytes.of(key);
        this.instance = instance;
        this.isHealthy = isHealthy;
        this.listeners = new Listeners<>(recipes.runtime(), this::isRegistered);
    }

    /// Completes after the first health check. Cancelling it abandons the registration.
    @SuppressWarnings("FutureReturnValueIgnored") // The nested future is flattened.
    static CompletableFuture<Registration> begin(
            Recipes recipes, String key, ServiceInstance instance, BooleanSupplier isHealthy) {
        var registration = new Registration(recipes, key, instance, isHealthy);
        var begun =
                CompletableFuture.supplyAsync(registration::check, recipes.runtime()::start)
                        .thenCompose(checked -> checked.thenRun(registration::scheduleCheck));
        return ResourceFuture.of(begun.thenApply(nothing -> registration), Registration::abandon);
    }

    public ServiceInstance instance() {
        return instance;
    }

    /// Whether the instance is registered, as far as this process knows.
    public boolean isRegistered() {
        var current = lease;
        return current != null && current.state() != LeaseState.LOST;
    }

    /// Reports [#isRegistered].
    @Override
    public Subscription onChange(Consumer<? super Boolean> listener, Executor executor) {
        return listeners.onChange(listener, executor);
    }

    private void scheduleCheck() {
        recipes.runtime().startAfter(recipes.ttl().toNanos() / CHECKS_PER_TTL, this::checkAgain);
    }

    /// Continues after a failure, because the next check may reach a member.
    private void checkAgain() {
        if (!isClosed() && !recipes.isClosed()) {
            Results.ignore(check().whenComplete((nothing, thrown) -> onChecked(thrown)));
        }
    }

    private void onChecked(@Nullable Throwable thrown) {
        if (recipes.isClosed()) {
            return;
        }
        if (thrown != null && !FailureCauses.isTransient(thrown)) {
            var why = FailureCauses.of(thrown).getMessage();
            recipes.runtime().log(Level.WARNING, "cannot register %s: %s".formatted(key, why));
        }
        scheduleCheck();
    }

    private synchronized boolean isClosed() {
        return isClosed;
    }

    /// Registers or deregisters the instance according to its health.
    private CompletableFuture<Void> check() {
        if (!isHealthy()) {
            revoke(takeLease());
        } else if (!isRegistered()) {
            return endAbandonedLease()
                    .thenCompose(ended ->
                            recipes.leases().keepAlive(recipes.ttl(), state -> listeners.signal()))
                    .thenCompose(this::register);
        }
        return CompletableFuture.completedFuture(null);
    }

    /// A put that failed may still arrive. If its lease were alive, it would take the key from the
    /// next lease, and the instance would vanish when its own expires.
    private CompletableFuture<Void> endAbandonedLease() {
        var abandoned = abandonedLease;
        return abandoned == null
                ? CompletableFuture.completedFuture(null)
                : recipes.revoke(abandoned).thenRun(() -> abandonedLease = null);
    }

    private CompletableFuture<Void> register(KeptLease fresh) {
        var value = Bytes.of(InstanceFormat.write(instance));
        return recipes.keys()
                .put(key, value, fresh.id())
                .whenComplete((put, thrown) -> {
                    if (thrown != null) {
                        abandonedLease = fresh;
                    }
                    if (thrown != null || !adopt(fresh)) {
                        revoke(fresh);
                    } else {
                        new KeyGuard(recipes, fresh, key, why -> revoke(fresh))
                                .watchAfter(put.origin().revision());
                        listeners.signal();
                    }
                })
                .thenAccept(Results::ignore);
    }

    /// A health check that hangs must not keep the instance registered.
    private boolean isHealthy() {
        var returned = new CompletableFuture<Void>();
        Results.ignore(
                returned.exceptionally(timedOut -> {
                    recipes.runtime().log(Level.WARNING, "the health check hangs: " + key);
                    revoke(takeLease());
                    return null;
                }));
        Waits.cancelAfter(recipes.runtime(), returned, recipes.ttl());
        try {
            return isHealthy.getAsBoolean();
        } catch (Throwable failure) {
            recipes.runtime().log(Level.WARNING, "the health check failed: " + key, failure);
            return false;
        } finally {
            returned.complete(null);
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
            Results.ignore(recipes.revoke(ended));
            listeners.signal();
        }
    }

    /// The non-blocking form of [#close].
    void abandon() {
        revoke(end());
    }

    /// Deregisters the instance.
    @Override
    public void close() {
        var last = end();
        if (last != null) {
            listeners.signal();
            last.close();
        }
    }
}
