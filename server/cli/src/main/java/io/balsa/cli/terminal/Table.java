package io.balsa.cli.terminal;

import io.balsa.base.text.PrintableText;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/// Text in columns, each as wide as its widest cell. Control characters in untrusted text cannot
/// break the layout.
public final class Table {
    private static final String GAP = "  ";

    private final int[] widths;
    private final List<String[]> rows = new ArrayList<>();

    public Table(String... headings) {
        widths = new int[headings.length];
        row(upperCase(headings));
    }

    /// Adds a row at the end.
    ///
    /// @throws IllegalArgumentException if there are not as many cells as headings
    public void row(String... cells) {
        if (cells.length != widths.length) {
            throw new IllegalArgumentException(
                    "%d cells for %d columns".formatted(cells.length, widths.length));
        }
        var row = Stream.of(cells).map(PrintableText::of).toArray(String[]::new);
        for (var i = 0; i < row.length; i++) {
            widths[i] = Math.max(widths[i], row[i].codePointCount(0, row[i].length()));
        }
        rows.add(row);
    }

    /// All rows, each newline-terminated.
    public String text() {
        var text = new StringBuilder();
        for (var row : rows) {
            var line = new StringBuilder();
            for (var i = 0; i < row.length; i++) {
                line.append(row[i]);
                line.repeat(' ', widths[i] - row[i].codePointCount(0, row[i].length()));
                line.append(GAP);
            }
            text.append(line.toString().stripTrailing()).append('\n');
        }
        return text.toString();
    }

    private static String[] upperCase(String[] headings) {
        var upper = new String[headings.length];
        for (var i = 0; i < headings.length; i++) {
            upper[i] = headings[i].toUpperCase(Locale.ROOT);
        }
        return upper;
    }
}
