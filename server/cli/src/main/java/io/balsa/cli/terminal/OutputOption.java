package io.balsa.cli.terminal;

import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

import tools.jackson.databind.JsonNode;

import java.io.PrintWriter;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// The option `-o`, which every command has.
///
/// With `-o json`, standard output has only JSON: one document, or one object per line from a
/// command that streams. Progress and failures go to standard error.
public final class OutputOption {
    @Spec(Spec.Target.MIXEE)
    private CommandSpec command = CommandSpec.create();

    @Option(
            names = {"-o", "--output"},
            paramLabel = "FORMAT",
            description = "Output format: simple, table or json.")
    private OutputFormat format = OutputFormat.SIMPLE;

    /// Whether text should have columns and headings.
    public boolean isTable() {
        return format == OutputFormat.TABLE;
    }

    public boolean isJson() {
        return format == OutputFormat.JSON;
    }

    /// Prints the result of a command. As a table, a result without nested fields is one row.
    ///
    /// @param text newline-terminated
    public void print(JsonNode json, String text) {
        if (isTable() && json.isObject() && json.valueStream().allMatch(JsonNode::isValueNode)) {
            var table =
                    new Table(json.propertyStream().map(Map.Entry::getKey).toArray(String[]::new));
            table.row(json.valueStream().map(JsonNode::asString).toArray(String[]::new));
            write(table.text());
        } else {
            write(isJson() ? json.toPrettyString() + "\n" : text);
        }
    }

    /// Whether standard output has failed, such as because its reader has gone.
    public boolean isClosed() {
        return command.commandLine().getOut().checkError() || System.out.checkError();
    }

    /// For progress and warnings.
    public PrintWriter err() {
        return command.commandLine().getErr();
    }

    public ProgressBar progress() {
        return ProgressBar.to(err());
    }

    /// Prints one element of a stream, on one line.
    public void printLine(JsonNode json, String line) {
        write((isJson() ? json.toString() : line) + "\n");
    }

    /// Prints a result that is a list, with one element per line.
    ///
    /// @param name of the list in JSON
    public void printList(String name, List<String> elements) {
        var json = OutputJson.object();
        elements.forEach(json.putArray(name)::add);
        print(json, elements.stream().map(each -> each + "\n").collect(Collectors.joining()));
    }

    /// Prints text that precedes the result, unless the format is JSON.
    public void printText(String text) {
        if (!isJson()) {
            write(text);
        }
    }

    private void write(String text) {
        var out = command.commandLine().getOut();
        out.print(text);
        out.flush();
    }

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
}
