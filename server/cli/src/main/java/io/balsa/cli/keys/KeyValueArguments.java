package io.balsa.cli.keys;

import io.balsa.cli.terminal.CommandLineFailure;
import io.balsa.client.Bytes;

import java.io.IOException;

/// Converts key and value arguments to bytes.
public final class KeyValueArguments {
    static final String DESCRIPTION = "The value; - reads it from standard input.";

    /// The limit for a value from standard input. Far above what a cluster accepts by default.
    private static final int STDIN_BYTES_MAX = 64 << 20;

    private static final String STDIN = "-";

    /// The JVM substitutes this character for bytes of an argument that are invalid in the
    /// process's charset.
    private static final char LOST = '\uFFFD';

    private KeyValueArguments() {}

    /// Converts a key.
    ///
    /// @throws CommandLineFailure if the key is invalid
    public static Bytes key(String typed) {
        if (typed.isEmpty()) {
            throw CommandLineFailure.usage("KEY is empty: a key has at least one byte");
        }
        return text("KEY", typed);
    }

    /// Converts a key prefix, a range end, or a lock name.
    ///
    /// @param name the name of the option or parameter
    /// @throws CommandLineFailure if the argument is invalid in the process's charset
    public static Bytes text(String name, String typed) {
        if (typed.indexOf(LOST) >= 0) {
            throw CommandLineFailure.usage(name + " is not valid in this terminal's character set")
                    .hint("Set LC_ALL=C.UTF-8, or pass the VALUE through standard input: -");
        }
        return Bytes.of(typed);
    }

    /// A value.
    ///
    /// @throws CommandLineFailure if standard input cannot be read, or is too large
    static Bytes value(String typed) {
        if (!typed.equals(STDIN)) {
            return text("VALUE", typed);
        }
        try {
            var bytes = System.in.readNBytes(STDIN_BYTES_MAX + 1);
            if (bytes.length > STDIN_BYTES_MAX) {
                throw CommandLineFailure.usage(
                        "standard input is larger than %d bytes".formatted(STDIN_BYTES_MAX));
            }
            return Bytes.copyOf(bytes);
        } catch (IOException failure) {
            throw CommandLineFailure.failed(
                    "cannot read standard input: " + failure.getMessage(), failure);
        }
    }
}
