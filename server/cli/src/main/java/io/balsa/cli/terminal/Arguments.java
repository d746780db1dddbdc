package io.balsa.cli.terminal;

import io.balsa.client.Bytes;
import io.balsa.client.KeyRange;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.time.Duration;

/// Checks and converts a command's arguments. Each method throws a [CommandLineFailure] that names
/// an invalid one.
public final class Arguments {
    /// The limit for a value from standard input. Far above what a cluster accepts by default.
    private static final int STDIN_BYTES_MAX = 64 << 20;

    private Arguments() {}

    public static Bytes key(String typed) {
        if (typed.isEmpty()) {
            throw CommandLineFailure.usage("KEY is empty: a key has at least one byte");
        }
        return Bytes.of(typed);
    }

    /// One key, or all keys with a prefix.
    public static KeyRange keys(String typed, boolean isPrefix) {
        return isPrefix ? KeyRange.startingWith(Bytes.of(typed)) : KeyRange.of(key(typed));
    }

    /// A value, or standard input for `-`.
    public static Bytes value(String typed) {
        if (!typed.equals("-")) {
            return Bytes.of(typed);
        }
        try {
            var bytes = System.in.readNBytes(STDIN_BYTES_MAX + 1);
            if (bytes.length > STDIN_BYTES_MAX) {
                throw CommandLineFailure.usage(
                        "standard input is larger than %d bytes".formatted(STDIN_BYTES_MAX));
            }
            return Bytes.copyOf(bytes);
        } catch (IOException failure) {
            throw CommandLineFailure.failed("cannot read standard input: " + failure, failure);
        }
    }

    /// 0 if the option is not given.
    public static long atLeastOne(String option, @Nullable Number value) {
        if (value != null && value.longValue() < 1) {
            throw CommandLineFailure.usage(
                    "%s must be at least 1, not %s".formatted(option, value));
        }
        return value == null ? 0 : value.longValue();
    }

    public static int within(String option, int value, int min, int max) {
        if (value < min || value > max) {
            throw CommandLineFailure.usage(
                    "%s must be %d to %d, not %d".formatted(option, min, max, value));
        }
        return value;
    }

    public static Duration positive(String option, Duration value) {
        if (!value.isPositive()) {
            throw CommandLineFailure.usage(option + " must be at least 1ms");
        }
        return value;
    }
}
