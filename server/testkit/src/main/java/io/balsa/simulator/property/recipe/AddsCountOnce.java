package io.balsa.simulator.property.recipe;

import io.balsa.simulator.property.Property;
import io.balsa.simulator.world.World;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SplittableRandom;

/// A counter includes each acknowledged addition exactly once, no rejected one, and any other at
/// most once. A client combines consecutive additions into one write. The amounts are large and
/// irregular, so each step of the counter identifies its additions.
public final class AddsCountOnce implements Property {
    private final World world;
    private final Map<Long, Long> sumsByAmount = new HashMap<>();
    private final Set<Long> rejectedAmounts = new HashSet<>();
    private final Map<Object, List<Long>> amountsByClient = new LinkedHashMap<>();
    private final SplittableRandom amounts = new SplittableRandom(0);
    private long sum;

    public AddsCountOnce(World world) {
        this.world = world;
    }

    /// The amount for the next addition of a client.
    public long nextAmount(Object client) {
        var amount = amounts.nextLong(1, 1L << 44);
        amountsByClient.computeIfAbsent(client, _ -> new ArrayList<>()).add(amount);
        return amount;
    }

    /// The cluster has changed the counter to `value`.
    public void onCommitted(long value) {
        for (var amount : additionsOf(value - sum)) {
            sum += amount;
            if (sumsByAmount.put(amount, sum) != null || rejectedAmounts.contains(amount)) {
                world.fail(getClass(), amount + " was added again, or after it was rejected");
            }
        }
        if (sum != value) {
            world.fail(getClass(), "no additions lead from %d to %d".formatted(sum, value));
        }
    }

    private List<Long> additionsOf(long step) {
        for (var ofClient : amountsByClient.values()) {
            var first = 0;
            var total = 0L;
            for (var last = 0; last < ofClient.size(); last++) {
                total += ofClient.get(last);
                while (total > step && first <= last) {
                    total -= ofClient.get(first++);
                }
                if (total == step) {
                    return ofClient.subList(first, last + 1);
                }
            }
        }
        return List.of();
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
