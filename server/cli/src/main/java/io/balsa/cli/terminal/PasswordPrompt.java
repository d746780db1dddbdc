package io.balsa.cli.terminal;

import org.jspecify.annotations.Nullable;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.Charset;

/// Reads a password: from the terminal without echo, or from the first line of standard input.
public final class PasswordPrompt {
    private PasswordPrompt() {}

    /// Waits for a password, and returns it.
    ///
    /// @param prompt such as `Password for ann`
    /// @throws CommandLineFailure if there is none
    public static String read(String prompt) {
        var console = Terminal.isInteractive() ? System.console() : null;
        if (console != null) {
            var typed = console.readPassword("%s: ", prompt);
            if (typed != null && typed.length > 0) {
                return new String(typed);
            }
        } else {
            var line = firstLine();
            if (line != null && !line.isEmpty()) {
                return line;
            }
        }
        throw CommandLineFailure.usage(
                "%s is missing: type it, or pass it as the first line of standard input"
                        .formatted(prompt));
    }

    private static @Nullable String firstLine() {
        try {
            return new BufferedReader(new InputStreamReader(System.in, Charset.defaultCharset()))
                    .readLine();
        } catch (IOException _) {
            return null;
        }
    }
}
