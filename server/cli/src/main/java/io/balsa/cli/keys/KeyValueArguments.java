package io.balsa.cli.keys;

import com.google.protobuf.ByteString;

import io.balsa.cli.terminal.CommandLineFailure;

import java.io.IOException;

/// Converts typed keys and values into bytes.
public final class KeyValueArguments {
    static final String DESCRIPTION = "Any text; - reads the value from standard input.";

    /// The most bytes read from standard input. Many times what a group accepts by default.
    private static final int STDIN_BYTES_MAX = 64 << 20;

    private static final String STDIN = "-";

    /// Java replaces arguments that are not valid in the process' character set by this character.
    private static final char LOST = '\uFFFD';

    private KeyValueArguments() {}

    /// A key.
    ///
    /// @throws CommandLineFailure if such a key cannot exist
    static ByteString key(String typed) {
        if (typed.isEmpty()) {
            throw CommandLineFailure.usage("KEY is empty: a key has at least one byte");
        }
        return text("KEY", typed);
    }

    /// A key prefix, the end of a range, or the name of a lock.
    ///
    /// @param name of the option or parameter
    /// @throws CommandLineFailure if the terminal lost some of it
    public static ByteString text(String name, String typed) {
        if (typed.indexOf(LOST) >= 0) {
            throw CommandLineFailure.usage(
                            name + " is not text in the character set of this terminal")
                    .remedy("Set LC_ALL=C.UTF-8, or pass the VALUE through standard input: -");
        }
        return ByteString.copyFromUtf8(typed);
    }

    /// A value.
    ///
    /// @throws CommandLineFailure if standard input cannot be read, or is too large
    static ByteString value(String typed) {
        if (!typed.equals(STDIN)) {
            return text("VALUE", typed);
        }
        try {
            var bytes = System.in.readNBytes(STDIN_BYTES_MAX + 1);
            if (bytes.length > STDIN_BYTES_MAX) {
                throw CommandLineFailure.usage(
                        "the standard input has more than %d bytes".formatted(STDIN_BYTES_MAX));
            }
            return ByteString.copyFrom(bytes);
        } catch (IOException failure) {
            throw CommandLineFailure.failed(
                    "the standard input cannot be read: " + failure.getMessage(), failure);
        }
    }
}
