package io.balsa.examples.matching.book;

import java.util.List;

/// The result of a new order.
///
/// @param sequence the book's number for the order
/// @param fills its trades in order
/// @param open the volume that was not traded
/// @param rests whether `open` stays in the book, which it does not for market orders
public record OrderResult(long sequence, List<Fill> fills, Volume open, boolean rests) {
    public OrderResult {
        fills = List.copyOf(fills);
    }
}
