package io.balsa.cli.member;

import io.balsa.cli.terminal.Arguments;
import io.balsa.cli.terminal.CommandLineFailure;
import io.balsa.cli.terminal.DurationConverter;
import io.balsa.cli.terminal.OutputOption;

import org.jspecify.annotations.Nullable;

import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

import tools.jackson.databind.JsonNode;

import java.time.Duration;
import java.util.List;

/// The options shared by all commands that send requests to the cluster.
public final class ClientCommandOptions {
    private static final Duration DEFAULT_TIMEOUT = Duration.ofSeconds(10);

    @Spec(Spec.Target.MIXEE)
    private CommandSpec spec = CommandSpec.create();

    @Mixin private ConnectionOptions connection = new ConnectionOptions();

    @Mixin private OutputOption output = new OutputOption();

    @Option(
            names = "--timeout",
            converter = DurationConverter.class,
            paramLabel = "DURATION",
            description = {
                "Timeout of the first connection, and of each request (default: 10s).",
                "If it is given, a refused connection is retried until then."
            })
    private @Nullable Duration timeout;

    private @Nullable ConnectionSettings settings;
    private @Nullable CommandLineClient client;

    public ConnectionSettings connection() {
        if (settings == null) {
            settings = connection.settings();
        }
        return settings;
    }

    public OutputOption output() {
        return output;
    }

    /// See [OutputOption#print].
    public void print(JsonNode json, String text) {
        output.print(json, text);
    }

    /// Rejects a line in which an unset variable has shifted a child command, or left it out. Only
    /// an argument that looks like an option gives `--` another place.
    public void checkDashes(List<String> command) {
        var all = spec.commandLine().getParseResult().originalArgs();
        var rest = all.subList(all.indexOf("--") + 1, all.size());
        if (all.contains("--")
                && (rest.isEmpty()
                        || !(rest.equals(command)
                                || (rest.size() > command.size()
                                        && rest.getFirst().startsWith("-"))))) {
            throw CommandLineFailure.usage(
                    "expected the COMMAND after --, and the other arguments before it");
        }
    }

    /// How long a request may take.
    public Duration timeout() {
        return timeout(DEFAULT_TIMEOUT);
    }

    /// The chosen timeout, or the given default.
    public Duration timeout(Duration defaultValue) {
        return timeout == null ? defaultValue : timeout;
    }

    /// The command's client, which is closed when the command ends.
    ///
    /// @throws CommandLineFailure if an option is invalid; the message says why
    public CommandLineClient client() {
        if (client == null) {
            var options = connection().clientOptions(Arguments.positive("--timeout", timeout()));
            client = new CommandLineClient(options, timeout(Duration.ZERO), output.err());
        }
        return client;
    }

    /// Closes the client of a command, if it has one.
    public static void close(CommandSpec command) {
        if (command.userObject() instanceof ClientCommandOptions own && own.client != null) {
            own.client.close();
            own.client = null;
        }
        command.mixins().values().forEach(ClientCommandOptions::close);
    }
}
