package io.balsa.cli.serve;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.Duration;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;

/// The types of etcd's flags. Each accepts what Go's `flag` package accepts.
enum EtcdValueType {
    /// True or false. On the command line it has a value only after `=`.
    SWITCH,
    /// An integer that is not negative.
    NUMBER,
    /// An integer that may be negative.
    SIGNED,
    /// Numbers with units, such as `1h30m`.
    DURATION,
    TEXT,
    /// Separated by commas.
    LIST,
    /// A flag of etcd 0.4, which etcd still accepts, without a value or with any after `=`.
    OBSOLETE;

    private static final Pattern INTEGER =
            Pattern.compile("([+-]?)(0[xob]?)?((?:_?[0-9a-f])*)", Pattern.CASE_INSENSITIVE);

    private static final Pattern DURATION_PART =
            Pattern.compile("(\\d+\\.?\\d*|\\.\\d+)(ns|us|µs|μs|ms|s|m|h)");

    private static final Map<String, Long> UNIT_NANOS =
            Map.of(
                    "ns", 1L,
                    "us", 1_000L,
                    "µs", 1_000L,
                    "μs", 1_000L,
                    "ms", 1_000_000L,
                    "s", 1_000_000_000L,
                    "m", 60_000_000_000L,
                    "h", 3_600_000_000_000L);

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }

    /// Whether the next argument on the command line is the value.
    boolean needsValue() {
        return this != SWITCH && this != OBSOLETE;
    }

    /// A `Boolean`, a `String` or a `Long`, which for a duration is in nanoseconds.
    ///
    /// @throws IllegalArgumentException if it is invalid; the message says what is expected
    Object parse(String value) {
        return switch (this) {
            case SWITCH -> parseSwitch(value);
            case NUMBER, SIGNED -> parseInteger(value);
            case DURATION -> parseDuration(value).toNanos();
            case TEXT, LIST, OBSOLETE -> value;
        };
    }

    /// Like Go's `ParseBool`.
    static boolean parseSwitch(String value) {
        return switch (value) {
            case "1", "t", "T", "true", "True", "TRUE" -> true;
            case "0", "f", "F", "false", "False", "FALSE" -> false;
            default -> throw new IllegalArgumentException("must be true or false");
        };
    }

    /// Like Go's `ParseInt` with base 0. Unsigned values beyond a `long` are capped.
    private long parseInteger(String value) {
        var expected = this == SIGNED ? "must be an integer" : "must be an integer, 0 or more";
        var match = INTEGER.matcher(value);
        if (!match.matches() || value.startsWith("_") || (this == NUMBER && match.end(1) > 0)) {
            throw new IllegalArgumentException(expected);
        }
        var prefix = match.group(2) == null ? "" : match.group(2).toLowerCase(Locale.ROOT);
        var digits = (prefix.equals("0") ? "0" : "") + match.group(3).replace("_", "");
        var radix =
                switch (prefix) {
                    case "0x" -> 16;
                    case "0", "0o" -> 8;
                    case "0b" -> 2;
                    default -> 10;
                };
        try {
            var number = new BigInteger(match.group(1) + digits, radix);
            return number.min(BigInteger.valueOf(Long.MAX_VALUE)).longValueExact();
        } catch (NumberFormatException | ArithmeticException invalid) {
            throw new IllegalArgumentException(expected, invalid);
        }
    }

    /// Like Go's `ParseDuration`.
    static Duration parseDuration(String value) {
        var unsigned = value.replaceFirst("^[+-]", "");
        if (!unsigned.matches("0|(" + DURATION_PART + ")+")) {
            throw new IllegalArgumentException("must be a duration such as 500ms, 5s or 1h30m");
        }
        var nanos = BigDecimal.ZERO;
        for (var part = DURATION_PART.matcher(unsigned); part.find(); ) {
            var unit = BigDecimal.valueOf(UNIT_NANOS.getOrDefault(part.group(2), 0L));
            nanos = nanos.add(new BigDecimal(part.group(1)).multiply(unit));
        }
        if (nanos.toBigInteger().bitLength() >= Long.SIZE) {
            throw new IllegalArgumentException("must be a duration of less than 292 years");
        }
        return Duration.ofNanos(value.startsWith("-") ? -nanos.longValue() : nanos.longValue());
    }
}
