package io.balsa.client.simulation;

import io.balsa.client.recipes.HeldLock;
import io.balsa.client.recipes.Recipes;

import java.util.List;
import java.util.concurrent.CompletableFuture;

/// What a simulated client acquires.
enum RecipeKind {
    LOCK,
    SEVERAL_LOCKS,
    LEADERSHIP,
    WRITE_LOCK,
    READ_LOCK,
    PERMIT;

    private static final int PERMITS = 2;

    CompletableFuture<HeldLock> acquire(Recipes recipes) {
        return switch (this) {
            case LOCK -> recipes.lock("lock").acquireAsync();
            case SEVERAL_LOCKS -> recipes.locks("lock", "other").acquireAsync();
            case LEADERSHIP -> recipes.election("election").campaignAsync("me");
            case WRITE_LOCK -> recipes.writeLock("document").acquireAsync();
            case READ_LOCK -> recipes.readLock("document").acquireAsync();
            case PERMIT -> recipes.semaphore("permits", PERMITS).acquireAsync();
        };
    }

    /// What only one holder at a time may write.
    List<String> resources() {
        return switch (this) {
            case LOCK -> List.of("lock");
            case SEVERAL_LOCKS -> List.of("lock", "other");
            case LEADERSHIP -> List.of("election");
            case WRITE_LOCK -> List.of("document");
            case READ_LOCK, PERMIT -> List.of();
        };
    }

    /// Whether this may be acquired while the others are held.
    boolean isCompatibleWith(List<RecipeKind> others) {
        return switch (this) {
            case LOCK, SEVERAL_LOCKS -> !others.contains(LOCK) && !others.contains(SEVERAL_LOCKS);
            case LEADERSHIP -> !others.contains(LEADERSHIP);
            case WRITE_LOCK -> !others.contains(WRITE_LOCK) && !others.contains(READ_LOCK);
            case READ_LOCK -> !others.contains(WRITE_LOCK);
            case PERMIT -> others.stream().filter(PERMIT::equals).count() < PERMITS;
        };
    }
}
