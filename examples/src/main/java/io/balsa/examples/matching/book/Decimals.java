package io.balsa.examples.matching.book;

import java.math.BigDecimal;

/// Converts between decimals and fixed-point integers, without rounding.
final class Decimals {
    /// A tick and a lot are both one ten-thousandth.
    private static final int DIGITS = 4;

    /// The largest price and volume. They can still be multiplied by small numbers.
    static final long MAX = 1_000_000_000_000_000L;

    private static final BigDecimal MAX_DECIMAL = decimal(MAX);

    private Decimals() {}

    /// @throws IllegalArgumentException when `value` is not a whole number of ten-thousandths, or
    ///   out of range
    static long units(String what, BigDecimal value) {
        if (value.signum() <= 0 || value.compareTo(MAX_DECIMAL) > 0) {
            throw new IllegalArgumentException(
                    "a %s must be greater than 0 and at most %s".formatted(what, MAX_DECIMAL));
        }
        if (value.stripTrailingZeros().scale() > DIGITS) {
            throw new IllegalArgumentException(
                    "a %s must have at most %d decimals".formatted(what, DIGITS));
        }
        return value.movePointRight(DIGITS).longValueExact();
    }

    static BigDecimal decimal(long units) {
        var exact = BigDecimal.valueOf(units, DIGITS).stripTrailingZeros();
        return exact.scale() < 0 ? exact.setScale(0) : exact;
    }
}
