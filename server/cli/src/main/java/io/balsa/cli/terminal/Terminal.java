package io.balsa.cli.terminal;

import io.balsa.server.telemetry.logging.TerminalSafeText;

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
                                .map(TerminalSafeText::of)
                                .collect(Collectors.joining("\t")))
                .collect(Collectors.joining("\n"));
    }

    /// Whether stderr is a terminal.
    public static boolean isErrorInteractive() {
        var property = System.getProperty(STDERR_IS_TERMINAL);
        return property == null ? isInteractive() : property.equals("true");
    }
}
