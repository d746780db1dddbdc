package io.balsa.cli.terminal;

import io.balsa.base.text.PrintableText;

import org.jspecify.annotations.Nullable;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.Charset;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Detects whether the output is an interactive terminal.
public final class Terminal {
    /// Set by the launcher, because the JVM cannot detect this for stderr.
    private static final String STDERR_IS_TERMINAL = "balsa.stderr.terminal";

    private Terminal() {}

    /// Whether both stdin and stdout are a terminal. Since Java 25 there is no console without a
    /// terminal, which Error Prone does not know.
    @SuppressWarnings("SystemConsoleNull")
    public static boolean isInteractive() {
        var console = System.console();
        return console != null && console.isTerminal();
    }

    /// Escapes all control characters in untrusted text, except line breaks and tabs.
    public static String sanitize(String text) {
        return Stream.of(text.split("\n", -1))
                .map(line ->
                        Stream.of(line.split("\t", -1))
                                .map(PrintableText::of)
                                .collect(Collectors.joining("\t")))
                .collect(Collectors.joining("\n"));
    }

    /// Whether stderr is a terminal.
    public static boolean isErrorInteractive() {
        var property = System.getProperty(STDERR_IS_TERMINAL);
        return property == null ? isInteractive() : property.equals("true");
    }

    /// Reads a password: from the terminal without echo, or from the first line of standard input.
    public static final class PasswordPrompt {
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
                return new BufferedReader(
                                new InputStreamReader(System.in, Charset.defaultCharset()))
                        .readLine();
            } catch (IOException _) {
                return null;
            }
        }
    }
}
