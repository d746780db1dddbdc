package io.balsa.examples.matching.book;

import java.util.Comparator;

/// Buy or sell.
public enum Side {
    BUY,
    SELL;

    /// The other side.
    public Side opposite() {
        return this == BUY ? SELL : BUY;
    }

    /// Orders prices of this side, best first: the highest of buyers, the lowest of sellers.
    public Comparator<Price> bestFirst() {
        return this == BUY ? Comparator.reverseOrder() : Comparator.naturalOrder();
    }

    /// Whether an order of this side with this limit trades at `price`.
    boolean accepts(Price price, Price limit) {
        return bestFirst().compare(limit, price) <= 0;
    }
}
