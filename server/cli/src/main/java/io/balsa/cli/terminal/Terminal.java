package io.balsa.cli.terminal;

import io.balsa.server.telemetry.logging.TerminalSafeText;

import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Detects whether a person is watching the output.
public final class Terminal {
    /// Set by the launcher, because Java cannot tell it for the error output.
    private static final String ERROR_IS_WATCHED = "balsa.stderr.terminal";

    private Terminal() {}

    /// Are both input and output a terminal, not a file or another program?
    // Since Java 25 there is no console without a terminal, which the static check does not know.
    @SuppressWarnings("SystemConsoleNull")
    public static boolean isThere() {
        var console = System.console();
        return console != null && console.isTerminal();
    }

    /// Text from outside, with its line breaks and tabs but without any other control characters.
    public static String harmless(String text) {
        return Stream.of(text.split("\n", -1))
                .map(line ->
                        Stream.of(line.split("\t", -1))
                                .map(TerminalSafeText::of)
                                .collect(Collectors.joining("\t")))
                .collect(Collectors.joining("\n"));
    }

    /// Is the error output a terminal?
    public static boolean isErrorWatched() {
        var told = System.getProperty(ERROR_IS_WATCHED);
        return told == null ? isThere() : told.equals("true");
    }
}
