package io.balsa.cli.terminal;

import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;

/// The output format of a command.
public enum OutputFormat {
    /// Plain lines, for people and pipes.
    SIMPLE,
    /// In columns, for people.
    TABLE,
    /// Machine-readable.
    JSON;

    /// An option with its value in one word, or the option of `balsa bench`.
    private static final Pattern JOINED =
            Pattern.compile("--json|(-o=?|--output=)json", Pattern.CASE_INSENSITIVE);

    private static final List<String> NAMES = List.of("-o", "--output");

    /// Whether a command line requests JSON. Also works for an invalid command line.
    public static boolean isJsonRequested(List<String> arguments) {
        var end = arguments.indexOf("--");
        var options = end < 0 ? arguments : arguments.subList(0, end);
        for (var i = 0; i < options.size(); i++) {
            var option = options.get(i);
            var next = i + 1 < options.size() ? options.get(i + 1) : "";
            var isNamed = NAMES.contains(option) && next.equalsIgnoreCase("json");
            if (isNamed || JOINED.matcher(option).matches()) {
                return true;
            }
        }
        return false;
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
