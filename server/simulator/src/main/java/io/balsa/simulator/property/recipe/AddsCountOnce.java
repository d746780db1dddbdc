package io.balsa.simulator.property.recipe;

import io.balsa.simulator.property.Property;
import io.balsa.simulator.world.World;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/// A counter includes each acknowledged addition exactly once, no rejected one, and any other at
/// most once. All amounts differ, so each step of the counter identifies its addition.
public final class AddsCountOnce implements Property {
    private final World world;
    private final Map<Long, Long> sumsByAmount = new HashMap<>();
    private final Set<Long> rejectedAmounts = new HashSet<>();
    private long lastAmount;
    private long sum;

    public AddsCountOnce(World world) {
        this.world = world;
    }

    /// The amount for the next addition.
    public long nextAmount() {
        return ++lastAmount;
    }

    /// The cluster has changed the counter to `value`.
    public void onCommitted(long value) {
        var amount = value - sum;
        sum = value;
        if (sumsByAmount.put(amount, value) != null || rejectedAmounts.contains(amount)) {
            world.fail(getClass(), amount + " was added again, or after it was rejected");
        }
    }

    public void onAcknowledged(long amount, long value) {
        if (!Objects.equals(sumsByAmount.get(amount), value)) {
            world.fail(getClass(), "adding %d never gave %d".formatted(amount, value));
        }
    }

    /// The client has reported that this addition was not applied, and never will be.
    public void onRejected(long amount) {
        rejectedAmounts.add(amount);
        if (sumsByAmount.containsKey(amount)) {
            world.fail(getClass(), amount + " was rejected, but added");
        }
    }
}
