package io.balsa.simulator.workload.recipe;

import io.balsa.client.BalsaClient;
import io.balsa.client.Bytes;
import io.balsa.client.KeyRange;
import io.balsa.simulator.cluster.SimulatedApiClient;
import io.balsa.simulator.property.recipe.Holder;
import io.balsa.simulator.workload.WorkloadContext;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/// Frees stuck locks, and uses the paths below the locks' names for keys and locks of its own.
final class LockOperator {
    private static final long PAUSE_MILLIS = 200;
    private static final long START_MILLIS = 2_000;

    private final WorkloadContext context;
    private final SimulatedApiClient process;
    private final BalsaClient client;

    LockOperator(WorkloadContext context) {
        this.context = context;
        this.process = context.cluster().newClient("operator of the locks");
        this.client = process.javaClient(context.javaOptions());
    }

    /// Nothing that it puts or acquires is ever removed.
    void nestUnder(String name) {
        var child = name + "/" + context.any(List.of("42", "jobs", "read", "read-1"));
        process.startAfter(
                context.drawNanos(START_MILLIS),
                () -> {
                    context.world().count("recipes: nested names");
                    var _ = client.asyncKeys().put(child, "");
                    var _ = client.recipes().lock(child).acquireAsync();
                });
    }

    /// Takes the lock from a holder, in one of the ways that operators use.
    void evict(Holder holder) {
        context.world().narrate(() -> "the operator evicts " + holder);
        context.world().count("recipes: holders evicted");
        var keys = client.asyncKeys();
        var key = holder.lock().key();
        switch (context.random().nextInt(3)) {
            case 0 -> insist(() -> keys.delete(KeyRange.of(key)));
            case 1 -> insist(() -> keys.put(key, Bytes.EMPTY));
            default -> insist(() -> revokeLeaseOf(key));
        }
    }

    private CompletableFuture<?> revokeLeaseOf(Bytes key) {
        return client.asyncKeys()
                .get(key)
                .thenCompose(found ->
                        found.map(keyValue -> client.asyncLeases().revoke(keyValue.lease()))
                                .orElse(CompletableFuture.completedFuture(null)));
    }

    private void insist(Supplier<CompletableFuture<?>> command) {
        process.startAfter(
                context.drawNanos(PAUSE_MILLIS),
                () ->
                        context.world()
                                .whenDone(
                                        command.get(),
                                        (_, failure) -> {
                                            if (failure != null) {
                                                insist(command);
                                            }
                                        }));
    }
}
