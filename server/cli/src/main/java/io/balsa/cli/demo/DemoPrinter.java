package io.balsa.cli.demo;

import com.fasterxml.jackson.databind.node.ObjectNode;

import io.balsa.cli.terminal.Json;
import io.balsa.cli.terminal.OutputOption;

/// Prints whole lines with the name of their source.
final class DemoPrinter {
    private static final int[] COLOURS = {36, 33, 35, 32, 34};
    private static final String BOLD = "\033[1m";
    private static final String PLAIN = "\033[0m";

    private final OutputOption output;
    private final boolean isColoured;

    DemoPrinter(OutputOption output, boolean isColoured) {
        this.output = output;
        this.isColoured = isColoured;
    }

    /// A line that a member printed.
    synchronized void member(int id, String line) {
        var name = "member %d | ".formatted(id);
        output.printLine(
                json(line).put("member", id),
                isColoured
                        ? "\033[%dm%s%s%s"
                                .formatted(COLOURS[(id - 1) % COLOURS.length], name, PLAIN, line)
                        : name + line);
    }

    /// A message of the demo itself.
    synchronized void announce(String sentence) {
        output.printLine(
                json(sentence),
                isColoured ? "%s==> %s%s".formatted(BOLD, sentence, PLAIN) : "==> " + sentence);
    }

    /// Several lines of explanation.
    synchronized void explain(String text) {
        output.printLine(json(text), text);
    }

    private static ObjectNode json(String message) {
        return Json.object().put("message", message);
    }
}
