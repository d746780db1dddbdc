package io.balsa.examples.matching.book;

import org.jspecify.annotations.Nullable;

/// A request of a trader.
///
/// @param id the trader's own number for the order; the book only returns it
/// @param volume positive
/// @param limit the worst price to trade at; null for a market order, which takes any price and
///   never rests
public record NewOrder(long id, Side side, Volume volume, @Nullable Price limit) {
    public NewOrder {
        if (volume.isNone()) {
            throw new IllegalArgumentException("an order needs a volume");
        }
    }

    boolean accepts(Price price) {
        return limit == null || side.accepts(price, limit);
    }
}
