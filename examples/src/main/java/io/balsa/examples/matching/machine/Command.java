package io.balsa.examples.matching.machine;

import io.balsa.examples.matching.book.NewOrder;
import io.balsa.examples.matching.book.Order;
import io.balsa.examples.matching.book.Price;
import io.balsa.examples.matching.book.Side;

import org.jspecify.annotations.Nullable;

/// A command for an [Exchange].
public sealed interface Command {
    /// Sets a key to a string.
    record Set(String key, String value) implements Command {}

    /// Places an order.
    record Place(NewOrder order) implements Command {}

    /// Removes an order from the book.
    ///
    /// @param sequence the book's number for the order
    /// @param side if given, the order is only cancelled when it is on this side
    /// @param price if given, the order is only cancelled when it has this price
    record Cancel(long sequence, @Nullable Side side, @Nullable Price price) implements Command {
        boolean isFor(Order order) {
            return (side == null || side == order.side())
                    && (price == null || price.equals(order.price()));
        }
    }
}
