package io.balsa.cli.member;

import io.balsa.cli.terminal.CommandLineFailure;
import io.balsa.cli.terminal.DurationConverter;
import io.balsa.cli.terminal.OutputFormat;

import org.jspecify.annotations.Nullable;

import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

import java.io.PrintWriter;
import java.time.Duration;

/// The options of all commands that wait for an answer of the group.
public final class ClientCommandOptions {
    @Mixin private ConnectionOptions connection = new ConnectionOptions();

    @Option(
            names = {"-o", "--output"},
            description = "simple and table are for people, json for programs.")
    private @Nullable OutputFormat output;

    @Option(
            names = "--timeout",
            defaultValue = "10s",
            converter = DurationConverter.class,
            paramLabel = "DURATION",
            description = "How long the command may take (default: ${DEFAULT-VALUE}).")
    private Duration timeout = Duration.ZERO;

    public ConnectionOptions connection() {
        return connection;
    }

    /// The chosen output format, or this one.
    public OutputFormat output(OutputFormat unlessTold) {
        return output == null ? unlessTold : output;
    }

    /// How long the command may wait.
    public Duration timeout() {
        return timeout;
    }

    /// Connects to the members.
    ///
    /// @param err where to show the progress
    /// @throws CommandLineFailure if an option is invalid; the message says why
    public CommandLineClient openClient(PrintWriter err) {
        if (!timeout.isPositive()) {
            throw CommandLineFailure.usage("--timeout must be at least 1ms");
        }
        return CommandLineClient.open(connection, timeout, err);
    }
}
