package io.balsa.cli;

import picocli.CommandLine;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.Writer;
import java.util.List;

/// Runs a command in this process.
public final class CliRunner {
    private CliRunner() {}

    /// The exit code and the output of a command.
    public record Outcome(int exitCode, String out, String err) {}

    /// Runs a command while another thread reads its output. Returns the exit code.
    public static int runInto(Writer reader, String... arguments) {
        var line = Main.commandLine(List.of(arguments)).setOut(new PrintWriter(reader));
        return Main.execute(line, List.of(arguments));
    }

    /// The model of all commands.
    public static CommandLine commandLine() {
        return Main.commandLine();
    }

    public static Outcome run(String... arguments) {
        var out = new StringWriter();
        var err = new StringWriter();
        var line =
                Main.commandLine(List.of(arguments))
                        .setOut(new PrintWriter(out))
                        .setErr(new PrintWriter(err));
        var exitCode = Main.execute(line, List.of(arguments));
        return new Outcome(exitCode, out.toString(), err.toString());
    }
}
