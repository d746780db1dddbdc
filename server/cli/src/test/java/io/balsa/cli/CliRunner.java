package io.balsa.cli;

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
        return Main.commandLine(List.of(arguments))
                .setOut(new PrintWriter(reader))
                .execute(arguments);
    }

    public static Outcome run(String... arguments) {
        var out = new StringWriter();
        var err = new StringWriter();
        var exitCode =
                Main.commandLine(List.of(arguments))
                        .setOut(new PrintWriter(out))
                        .setErr(new PrintWriter(err))
                        .execute(arguments);
        return new Outcome(exitCode, out.toString(), err.toString());
    }
}
