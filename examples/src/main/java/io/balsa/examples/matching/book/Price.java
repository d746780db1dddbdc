package io.balsa.examples.matching.book;

import java.math.BigDecimal;

/// The price of one unit, in ticks of 0.0001, so that it is always exact.
///
/// @param ticks positive
public record Price(long ticks) implements Comparable<Price> {
    public Price {
        if (ticks <= 0 || ticks > Decimals.MAX) {
            throw new IllegalArgumentException("invalid price of %d ticks".formatted(ticks));
        }
    }

    /// Reads a decimal without rounding.
    ///
    /// @throws IllegalArgumentException when `value` is not positive, too large, or not a whole
    ///   number of ticks
    public static Price of(BigDecimal value) {
        return new Price(Decimals.units("price", value));
    }

    public BigDecimal decimal() {
        return Decimals.decimal(ticks);
    }

    @Override
    public int compareTo(Price other) {
        return Long.compare(ticks, other.ticks);
    }

    @Override
    public String toString() {
        return decimal().toPlainString();
    }
}
