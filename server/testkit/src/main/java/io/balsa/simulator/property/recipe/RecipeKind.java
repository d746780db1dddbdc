package io.balsa.simulator.property.recipe;

import java.util.List;

/// What an application acquires.
public enum RecipeKind {
    LOCK,
    SEVERAL_LOCKS,
    LEADERSHIP,
    WRITE_LOCK,
    READ_LOCK,
    PERMIT;

    /// The size of the semaphore.
    public static final int PERMITS = 2;

    /// What only one holder at a time may write.
    public List<String> resources() {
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
