package io.balsa.cli.member;

import io.balsa.cli.terminal.CommandLineFailure;
import io.balsa.cli.terminal.DurationConverter;
import io.balsa.cli.terminal.OutputFormat;

import org.jspecify.annotations.Nullable;

import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

import java.io.PrintWriter;
import java.time.Duration;

/// The options shared by all commands that send requests to the cluster.
public final class ClientCommandOptions {
    @Mixin private ConnectionOptions connection = new ConnectionOptions();

    @Option(
            names = {"-o", "--output"},
            description = "Output format: simple, table or json.")
    private @Nullable OutputFormat output;

    @Option(
            names = "--timeout",
            defaultValue = "10s",
            converter = DurationConverter.class,
            paramLabel = "DURATION",
            description = "Timeout of the command (default: ${DEFAULT-VALUE}).")
    private Duration timeout = Duration.ZERO;

    public ConnectionOptions connection() {
        return connection;
    }

    /// The chosen output format, or the given default.
    public OutputFormat output(OutputFormat defaultValue) {
        return output == null ? defaultValue : output;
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
