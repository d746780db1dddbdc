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

    /// An option with its value in one word.
    private static final Pattern JOINED =
            Pattern.compile("(-o=?|--output=)(simple|table|json)", Pattern.CASE_INSENSITIVE);

    private static final List<String> NAMES = List.of("-o", "--output");

    /// Whether a command line requests JSON. Also works for an invalid command line.
    public static boolean isJsonRequested(List<String> arguments) {
        return String.join("", optionIn(arguments)).toLowerCase(Locale.ROOT).endsWith("json");
    }

    /// A view of the one or two arguments that are the option `-o`; empty if there is none.
    public static List<String> optionIn(List<String> arguments) {
        var end = arguments.contains("--") ? arguments.indexOf("--") : arguments.size();
        for (var i = 0; i < end; i++) {
            if (NAMES.contains(arguments.get(i))) {
                return arguments.subList(i, Math.min(i + 2, end));
            }
            if (JOINED.matcher(arguments.get(i)).matches()) {
                return arguments.subList(i, i + 1);
            }
        }
        return arguments.subList(0, 0);
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
