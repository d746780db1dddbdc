package io.balsa.examples.matching.machine;

import io.balsa.examples.matching.book.Order;
import io.balsa.examples.matching.book.OrderResult;

import org.jspecify.annotations.Nullable;

/// The result of a [Command].
public sealed interface Outcome {
    /// The key has this value now.
    record Stored(String value) implements Outcome {}

    /// The book has accepted the order.
    record Placed(OrderResult placement) implements Outcome {}

    /// There is no such order.
    ///
    /// @param order the removed order, null if there was none
    record Cancelled(@Nullable Order order) implements Outcome {}

    /// Nothing was changed.
    ///
    /// @param reason a human-readable message
    record Rejected(String reason) implements Outcome {}
}
