package io.balsa.cli.terminal;

import com.fasterxml.jackson.databind.JsonNode;

import org.jspecify.annotations.Nullable;

import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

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
    private @Nullable OutputFormat format;

    /// The chosen format, or the given default.
    public OutputFormat format(OutputFormat defaultValue) {
        return format == null ? defaultValue : format;
    }

    public boolean isJson() {
        return format == OutputFormat.JSON;
    }

    /// Prints the result of a command.
    ///
    /// @param text newline-terminated
    public void print(JsonNode json, String text) {
        write(isJson() ? Json.text(json) + "\n" : text);
    }

    /// Prints one element of a stream, on one line.
    public void printLine(JsonNode json, String line) {
        write((isJson() ? json.toString() : line) + "\n");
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
}
