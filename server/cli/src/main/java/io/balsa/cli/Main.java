package io.balsa.cli;

import static java.util.Objects.requireNonNullElse;

import io.balsa.cli.auth.AuthCommand;
import io.balsa.cli.auth.RoleCommand;
import io.balsa.cli.auth.UserCommand;
import io.balsa.cli.bench.BenchCommand;
import io.balsa.cli.cluster.ClusterCommand;
import io.balsa.cli.cluster.StatusCommand;
import io.balsa.cli.completion.CompletionCommand;
import io.balsa.cli.config.ConfigCommand;
import io.balsa.cli.data.DataCommand;
import io.balsa.cli.debug.DebugCommand;
import io.balsa.cli.demo.DemoCommand;
import io.balsa.cli.keys.CasCommand;
import io.balsa.cli.keys.CompactCommand;
import io.balsa.cli.keys.DelCommand;
import io.balsa.cli.keys.GetCommand;
import io.balsa.cli.keys.HistoryCommand;
import io.balsa.cli.keys.PutCommand;
import io.balsa.cli.keys.RangeCommand;
import io.balsa.cli.keys.TxnCommand;
import io.balsa.cli.keys.WatchKeysCommand;
import io.balsa.cli.lease.LeaseCommand;
import io.balsa.cli.lock.ElectCommand;
import io.balsa.cli.lock.LockCommand;
import io.balsa.cli.member.CommandLineClient;
import io.balsa.cli.migrate.MigrateCommand;
import io.balsa.cli.serve.EtcdCommand;
import io.balsa.cli.serve.ServeCommand;
import io.balsa.cli.simulate.SimulateCommand;
import io.balsa.cli.snapshot.SnapshotCommand;
import io.balsa.cli.terminal.CommandLineFailure;
import io.balsa.cli.terminal.ExitCode;
import io.balsa.cli.terminal.Logging;
import io.balsa.cli.terminal.OutputFormat;
import io.balsa.cli.tls.TlsCommand;

import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.IVersionProvider;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ScopeType;
import picocli.CommandLine.UnmatchedArgumentException;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import java.util.Map;

/// The `balsa` command.
@Command(
        name = "balsa",
        description = {
            "A strongly consistent, etcd-compatible key-value store.",
            "Connection options (--endpoints, --user, ...) may precede or follow the command."
        },
        scope = ScopeType.INHERIT,
        versionProvider = Main.Version.class,
        synopsisSubcommandLabel = "COMMAND",
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {
            "0:success",
            "1:failed: not found, rejected, or a member failed",
            "2:invalid command line or configuration",
            "3:no member could be reached",
            "4:temporarily unavailable (no leader, overloaded, timeout); nothing was changed",
            "5:outcome unknown: the write may have been applied; check before retrying"
        })
public final class Main {
    @Option(
            names = {"-h", "--help"},
            usageHelp = true,
            scope = ScopeType.INHERIT,
            description = "Show this help and exit.")
    @SuppressWarnings("UnusedVariable") // Read by picocli.
    private boolean isHelpWanted;

    @Option(
            names = {"-v", "-V", "--version"},
            versionHelp = true,
            scope = ScopeType.INHERIT,
            description = "Show the version and exit.")
    @SuppressWarnings("UnusedVariable") // Read by picocli.
    private boolean isVersionWanted;

    /// The JVM substitutes this character for bytes of an argument or file name that are invalid in
    /// the process's charset.
    private static final char LOST = '\uFFFD';

    /// The subcommands by name, in help order.
    private static final List<Map.Entry<String, Class<?>>> COMMANDS =
            List.of(
                    Map.entry("serve", ServeCommand.class),
                    Map.entry("etcd", EtcdCommand.class),
                    Map.entry("demo", DemoCommand.class),
                    Map.entry("config", ConfigCommand.class),
                    Map.entry("tls", TlsCommand.class),
                    Map.entry("put", PutCommand.class),
                    Map.entry("get", GetCommand.class),
                    Map.entry("range", RangeCommand.class),
                    Map.entry("cas", CasCommand.class),
                    Map.entry("txn", TxnCommand.class),
                    Map.entry("del", DelCommand.class),
                    Map.entry("history", HistoryCommand.class),
                    Map.entry("compact", CompactCommand.class),
                    Map.entry("watch", WatchKeysCommand.class),
                    Map.entry("lease", LeaseCommand.class),
                    Map.entry("lock", LockCommand.class),
                    Map.entry("elect", ElectCommand.class),
                    Map.entry("cluster", ClusterCommand.class),
                    Map.entry("snapshot", SnapshotCommand.class),
                    Map.entry("data", DataCommand.class),
                    Map.entry("migrate", MigrateCommand.class),
                    Map.entry("auth", AuthCommand.class),
                    Map.entry("user", UserCommand.class),
                    Map.entry("role", RoleCommand.class),
                    Map.entry("status", StatusCommand.class),
                    Map.entry("debug", DebugCommand.class),
                    Map.entry("bench", BenchCommand.class),
                    Map.entry("simulate", SimulateCommand.class),
                    Map.entry("completion", CompletionCommand.class));

    private static final List<String> SERVING = List.of("serve", "etcd", "demo");

    private Main() {}

    public static void main(String[] arguments) {

        System.exit(exitCode(arguments));
    }

    /// Preloads the libraries while the command line is built. No other thread may use them
    /// meanwhile: concurrent class initialization can deadlock.
    private static void prepareLibraries(List<String> arguments) {
        Logging.applyToCommand();
        // A member configures logging differently, and must do so before Netty creates a logger.
        if (!arguments.isEmpty() && !SERVING.contains(arguments.getFirst())) {
            CommandLineClient.preload();
        }
    }

    /// An error must end the process too, even if other threads are running.
    private static int exitCode(String[] arguments) {
        try {
            var given = List.of(arguments);
            for (var argument : given) {
                if (argument.indexOf(LOST) >= 0) {
                    var failure =
                            CommandLineFailure.usage(
                                    "%s is not valid in this terminal's character set"
                                            .formatted(argument));
                    return report(failure.hint("Set LC_ALL=C.UTF-8."), commandLine(), given);
                }
            }
            var libraries = Thread.ofPlatform().daemon().start(() -> prepareLibraries(given));
            var line = commandLine(given);
            libraries.join();
            return execute(line, given);
        } catch (Error | InterruptedException failure) {
            failure.printStackTrace();
            return ExitCode.FAILED;
        }
    }

    /// Runs the command that the arguments name, and returns its exit code.
    static int execute(CommandLine line, List<String> arguments) {
        return line.execute(GlobalOptions.moveAfterCommand(line, arguments).toArray(String[]::new));
    }

    /// Builds the command line for these arguments. If they name a command, only that one is built,
    /// because building all of them takes longer than running most.
    static CommandLine commandLine(List<String> arguments) {
        var name = GlobalOptions.commandName(arguments);
        var named = COMMANDS.stream().filter(command -> command.getKey().equals(name)).toList();
        var isOneEnough =
                named.size() == 1 && named.getFirst().getValue() != CompletionCommand.class;
        return commandLineOf(isOneEnough ? named : COMMANDS);
    }

    /// The complete command line, ready to execute.
    static CommandLine commandLine() {
        return commandLineOf(COMMANDS);
    }

    private static CommandLine commandLineOf(List<Map.Entry<String, Class<?>>> commands) {
        var main = new CommandLine(new Main());
        commands.forEach(command -> main.addSubcommand(command.getKey(), command.getValue()));
        return main.setCaseInsensitiveEnumValuesAllowed(true)
                .setParameterExceptionHandler(
                        (failure, arguments) -> explainUsage(failure, List.of(arguments)))
                .setExecutionExceptionHandler(
                        (failure, command, line) -> explain(failure, command, line.originalArgs()));
    }

    /// Prints the usage error and how to get help. The full help would bury the message.
    private static int explainUsage(ParameterException failure, List<String> arguments) {
        var command = failure.getCommandLine();
        var suggestions = new StringWriter();
        UnmatchedArgumentException.printSuggestions(failure, new PrintWriter(suggestions, true));
        var help = "See '%s --help'.".formatted(command.getCommandSpec().qualifiedName());
        var hint = suggestions + dashes(command, arguments) + help;
        return report(
                CommandLineFailure.usage("" + failure.getMessage()).hint(hint), command, arguments);
    }

    /// A hint for keys that look like options.
    private static String dashes(CommandLine command, List<String> arguments) {
        var spec = command.getCommandSpec();
        var hasUnknownOption =
                !arguments.contains("--")
                        && arguments.stream()
                                .filter(argument -> argument.matches("-.+"))
                                .anyMatch(argument ->
                                        spec.findOption(argument.split("=", 2)[0]) == null);
        return hasUnknownOption ? "Put arguments that begin with - after --.\n" : "";
    }

    /// One line for expected failures, the stack trace for others.
    private static int explain(Exception failure, CommandLine command, List<String> arguments) {
        if (failure instanceof CommandLineFailure expected) {
            return report(expected, command, arguments);
        }
        if (!OutputFormat.isJsonRequested(arguments)) {
            failure.printStackTrace(command.getErr());
        }
        return report(
                CommandLineFailure.failed("internal error: " + failure, failure),
                command,
                arguments);
    }

    private static int report(
            CommandLineFailure failure, CommandLine command, List<String> arguments) {
        var err = command.getErr();
        err.println(
                OutputFormat.isJsonRequested(arguments)
                        ? failure.json()
                        : "balsa: " + failure.text());
        return failure.exitCode();
    }

    /// The version that the build wrote into the jar.
    static final class Version implements IVersionProvider {
        @Override
        public String[] getVersion() {
            var version = Main.class.getPackage().getImplementationVersion();
            return new String[] {"balsa " + requireNonNullElse(version, "(unpackaged)")};
        }
    }
}
