package io.balsa.examples.matching.book;

import org.jspecify.annotations.Nullable;

import java.util.LinkedHashMap;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.Consumer;

/// The resting orders of one side: price levels, best first, each a FIFO queue. Finding, adding or
/// removing an order is logarithmic in the number of levels, regardless of the number of orders per
/// level.
final class BookSide {
    private final NavigableMap<Price, LinkedHashMap<Long, Order>> levels;

    BookSide(Side side) {
        levels = new TreeMap<>(side.bestFirst());
    }

    /// The next order to trade, null if there is none.
    @Nullable Order best() {
        var level = levels.firstEntry();
        return level == null ? null : level.getValue().firstEntry().getValue();
    }

    void add(Order order) {
        levels.computeIfAbsent(order.price(), unused -> new LinkedHashMap<>())
                .put(order.sequence(), order);
    }

    /// Replaces the order with the same sequence number. It keeps its place in the queue.
    void replace(Order order) {
        add(order);
    }

    void remove(Order order) {
        levels.computeIfPresent(
                order.price(),
                (unused, level) -> {
                    level.remove(order.sequence());
                    return level.isEmpty() ? null : level;
                });
    }

    void forEach(Consumer<Order> visitor) {
        levels.values().forEach(level -> level.values().forEach(visitor));
    }
}
