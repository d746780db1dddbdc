package io.balsa.simulator.workload.recipe;

import io.balsa.client.recipes.HeldLock;
import io.balsa.client.recipes.Recipes;
import io.balsa.simulator.property.recipe.Holder;
import io.balsa.simulator.property.recipe.Holders;
import io.balsa.simulator.property.recipe.HoldersAreAlone;
import io.balsa.simulator.property.recipe.HoldersCanWrite;
import io.balsa.simulator.property.recipe.HoldersKnow;
import io.balsa.simulator.property.recipe.OneHolderWrites;
import io.balsa.simulator.property.recipe.RecipeKind;
import io.balsa.simulator.workload.WorkloadContext;
import io.balsa.simulator.world.World;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/// The locks that applications contend for, and the resources outside the cluster that these
/// protect.
final class SharedLocks {
    private static final String PREFIX = "recipes/";

    private final World world;
    private final List<RecipeKind> kinds;
    private final LockOperator operator;
    private final Holders holders;
    private final HoldersKnow holdersKnow;
    private final HoldersAreAlone holdersAreAlone;
    private final HoldersCanWrite holdersCanWrite;
    private final OneHolderWrites oneHolderWrites;
    private final Map<String, Long> highestTokens = new HashMap<>();

    SharedLocks(WorkloadContext context, List<RecipeKind> kinds) {
        this.world = context.world();
        this.kinds = kinds;
        this.operator = new LockOperator(context);
        this.holders = new Holders(context.cluster());
        this.holdersKnow = context.checking(new HoldersKnow(world, context.ledger(), holders));
        this.holdersAreAlone = context.checking(new HoldersAreAlone(world, holders));
        this.holdersCanWrite = context.checking(new HoldersCanWrite(world, holders));
        this.oneHolderWrites = context.checking(new OneHolderWrites(world, context.ledger()));
        context.ledger().listen(_ -> holdersKnow.checkHolders());
    }

    void nestOtherNames() {
        for (var name : List.of("lock", "other", "election", "document", "permits")) {
            operator.nestUnder(PREFIX + name);
        }
    }

    void evict(Holder holder) {
        holders.exempt(holder);
        operator.evict(holder);
    }

    /// The kinds that this run uses.
    List<RecipeKind> kinds() {
        return kinds;
    }

    static CompletableFuture<HeldLock> acquire(RecipeKind kind, Recipes recipes) {
        return switch (kind) {
            case LOCK -> recipes.lock(PREFIX + "lock").acquireAsync();
            case SEVERAL_LOCKS -> recipes.locks(PREFIX + "lock", PREFIX + "other").acquireAsync();
            case LEADERSHIP -> recipes.election(PREFIX + "election").campaignAsync("me");
            case WRITE_LOCK -> recipes.writeLock(PREFIX + "document").acquireAsync();
            case READ_LOCK -> recipes.readLock(PREFIX + "document").acquireAsync();
            case PERMIT -> recipes.semaphore(PREFIX + "permits", RecipeKind.PERMITS).acquireAsync();
        };
    }

    void onAcquired(Holder holder) {
        world.narrate(() -> holder + " has acquired");
        world.count("recipes: " + holder.kind() + " held");
        holders.add(holder);
        holdersKnow.checkHolders();
        holdersAreAlone.onAcquired(holder);
    }

    /// A write arrives at a resource, which accepts the highest token so far and higher ones.
    void write(String resource, Holder writer) {
        var token = writer.lock().fencingToken();
        if (highestTokens.merge(resource, token, Math::max) == token) {
            oneHolderWrites.onAccepted(resource, writer);
        } else {
            world.count("recipes: stale tokens rejected");
            holdersCanWrite.onRejected(resource, writer);
        }
    }
}
