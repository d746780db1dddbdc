package io.balsa.simulator.workload.recipe;

import io.balsa.client.CallFailure;
import io.balsa.client.LeaseState;
import io.balsa.client.recipes.HeldLock;
import io.balsa.client.recipes.Recipes;
import io.balsa.simulator.cluster.SimulatedApiClient;
import io.balsa.simulator.property.recipe.Holder;
import io.balsa.simulator.workload.WorkloadContext;

import java.util.function.Consumer;

/// Repeatedly acquires a lock, writes to the resources that it protects, and releases it. Sometimes
/// it is stuck with the lock until an operator evicts it, and its listener is told so.
final class RecipeContender {
    private static final long PAUSE_MILLIS = 400;
    private static final long GIVE_UP_MILLIS = 500;
    private static final long WRITE_INTERVAL_MILLIS = 100;
    private static final long LATE_WRITE_MILLIS = 500;

    /// How many writes a turn has on average.
    private static final int WRITES = 7;

    private final WorkloadContext context;
    private final SimulatedApiClient client;
    private final Recipes recipes;
    private final SharedLocks locks;
    private final Consumer<HeldLock> onAcquired;
    private boolean isFinishing;
    private boolean isDone;

    RecipeContender(
            WorkloadContext context,
            SimulatedApiClient client,
            Recipes recipes,
            SharedLocks locks,
            Consumer<HeldLock> onAcquired) {
        this.context = context;
        this.client = client;
        this.recipes = recipes;
        this.locks = locks;
        this.onAcquired = onAcquired;
    }

    void start() {
        client.startAfter(
                context.drawNanos(isFinishing ? PAUSE_MILLIS / 4 : PAUSE_MILLIS), this::acquire);
    }

    private void acquire() {
        var kind = context.any(locks.kinds());
        var acquisition = SharedLocks.acquire(kind, recipes);
        if (!isFinishing && context.oneIn(4)) {
            client.startAfter(context.drawNanos(GIVE_UP_MILLIS), () -> acquisition.cancel(false));
        }
        context.world()
                .whenDone(
                        acquisition,
                        (lock, failure) -> {
                            if (lock != null) {
                                var holder = new Holder(client, kind, lock);
                                isDone = isFinishing;
                                locks.onAcquired(holder);
                                onAcquired.accept(lock);
                                use(holder);
                            } else if (acquisition.isCancelled()) {
                                context.world().count("recipes: waits given up");
                                start();
                            } else if (failure instanceof CallFailure) {
                                start();
                            } else {
                                throw new IllegalStateException(
                                        "an acquisition has failed unexpectedly", failure);
                            }
                        });
    }

    private void use(Holder holder) {
        if (isFinishing || !context.oneIn(6)) {
            work(holder);
            return;
        }
        locks.evict(holder);
        FaultyListeners.add(
                holder.lock(),
                state -> {
                    if (state == LeaseState.LOST) {
                        release(holder);
                    }
                });
    }

    /// Checks that it holds the lock, then writes. The write may arrive after the lock is lost.
    private void work(Holder holder) {
        if (!holder.isHolding()) {
            context.world().count("recipes: locks lost");
            release(holder);
            return;
        }
        for (var resource : holder.kind().resources()) {
            var delay = context.drawNanos(context.oneIn(4) ? LATE_WRITE_MILLIS : 1);
            context.world().time().after(delay, () -> locks.write(resource, holder));
        }
        if (isFinishing || context.oneIn(WRITES)) {
            release(holder);
        } else {
            client.startAfter(context.drawNanos(WRITE_INTERVAL_MILLIS), () -> work(holder));
        }
    }

    private void release(Holder holder) {
        context.world().narrate(() -> holder + " releases");
        var _ = holder.lock().release();
        if (!isDone) {
            start();
        }
    }

    /// It stops after its next turn.
    void finish() {
        isFinishing = true;
    }

    boolean isDone() {
        return isDone;
    }
}
