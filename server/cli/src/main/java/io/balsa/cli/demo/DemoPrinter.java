package io.balsa.cli.demo;

import java.io.PrintWriter;

/// Prints whole lines with the name of their source.
final class DemoPrinter {
    private static final int[] COLOURS = {36, 33, 35, 32, 34};
    private static final String BOLD = "\033[1m";
    private static final String PLAIN = "\033[0m";

    private final PrintWriter out;
    private final boolean isColoured;

    DemoPrinter(PrintWriter out, boolean isColoured) {
        this.out = out;
        this.isColoured = isColoured;
    }

    /// A line that a member printed.
    synchronized void member(int id, String line) {
        var name = "member %d | ".formatted(id);
        out.println(
                isColoured
                        ? "\033[%dm%s%s%s"
                                .formatted(COLOURS[(id - 1) % COLOURS.length], name, PLAIN, line)
                        : name + line);
        out.flush();
    }

    /// A message of the demo itself.
    synchronized void announce(String sentence) {
        out.println(isColoured ? "%s==> %s%s".formatted(BOLD, sentence, PLAIN) : "==> " + sentence);
        out.flush();
    }

    /// Several lines of explanation.
    synchronized void explain(String text) {
        out.println(text);
        out.flush();
    }
}
