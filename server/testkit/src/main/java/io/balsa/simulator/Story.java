package io.balsa.simulator;

import java.util.ArrayList;
import java.util.List;

/// Tells a narrated run in words.
public record Story(SeedReport report) {
    /// How many of the last lines about calls the short version keeps.
    private static final int CALL_LINES = 24;

    /// The width of the time at the start of each line.
    private static final int TIME_COLUMNS = 13;

    /// The plan, every event, and the violation.
    public String whole() {
        return tell(report.story().lines().toList());
    }

    /// Like [#whole], with only the last calls.
    public String brief() {
        var lines = new ArrayList<String>();
        var earlier = report.story().lines().filter(Story::isCall).count() - CALL_LINES;
        var omitted = 0;
        for (var line : report.story().lines().toList()) {
            if (isCall(line) && earlier-- > 0) {
                omitted++;
                continue;
            }
            if (omitted > 0) {
                lines.add(
                        " ".repeat(TIME_COLUMNS)
                                + CallNarrator.INDENT
                                + "(%d requests and responses)".formatted(omitted));
            }
            omitted = 0;
            lines.add(line);
        }
        return tell(lines);
    }

    private static boolean isCall(String line) {
        return line.startsWith(CallNarrator.INDENT, TIME_COLUMNS);
    }

    private String tell(List<String> events) {
        var violation = report.violation();
        var end =
                violation == null ? "All properties hold." : "Violated: " + violation.getMessage();
        return "%s%n%n%s%n%n%s%n".formatted(report.plan(), String.join("\n", events), end);
    }
}
