package io.balsa.cli;

import io.balsa.cli.help.VersionCommand;
import io.balsa.cli.member.ClientCommandOptions;
import io.balsa.cli.member.CommandLineClient;
import io.balsa.cli.member.FailureAdvice;
import io.balsa.cli.member.GlobalOptions;
import io.balsa.cli.terminal.CommandLineFailure;
import io.balsa.cli.terminal.ExitCode;
import io.balsa.cli.terminal.Logging;
import io.balsa.cli.terminal.OutputOption.OutputFormat;
import io.balsa.client.CallFailure;

import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.UsageMessageSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.RunLast;
import picocli.CommandLine.ScopeType;
import picocli.CommandLine.UnmatchedArgumentException;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.HashMap;
import java.util.List;

/// The `balsa` command.
@Command(
        name = "balsa",
        description = {
            "A strongly consistent, etcd-compatible key-value store.",
            "Connection options (--endpoints, --user, ...) and -o json may precede or follow the"
                    + " command. To save typing them, see 'balsa help context'."
        },
        scope = ScopeType.INHERIT,
        versionProvider = VersionCommand.class,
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

    private static final List<String> SERVING = List.of("serve", "etcd", "demo");

    private static final String NO_OUTPUT =
            "cannot write to standard output: the command has run, but its output is incomplete";

    private Main() {}

    public static void main(String[] arguments) {
        System.exit(exitCode(arguments));
    }

    /// Preloads the libraries while the command line is built. No other thread may use them
    /// meanwhile: concurrent class initialization can deadlock.
    private static void prepareLibraries(List<String> arguments) {
        Logging.applyToCommand();
        // A member configures logging differently, and must do so before Netty creates a logger.
        if (!arguments.isEmpty() && arguments.stream().noneMatch(SERVING::contains)) {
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
            var exitCode = execute(line, given);
            return exitCode == ExitCode.OK && System.out.checkError()
                    ? report(CommandLineFailure.failed(NO_OUTPUT), line, given)
                    : exitCode;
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
        var named = Commands.ALL.stream().filter(command -> command.name().equals(name)).toList();
        var isOneEnough = named.size() == 1 && !named.getFirst().needsAll();
        return commandLineOf(isOneEnough ? named : Commands.ALL);
    }

    /// The complete command line, ready to execute.
    static CommandLine commandLine() {
        return commandLineOf(Commands.ALL);
    }

    private static CommandLine commandLineOf(List<Commands.Subcommand> commands) {
        var main = new CommandLine(new Main());
        commands.forEach(command -> main.addSubcommand(command.name(), command.type()));
        var sections = new HashMap<>(main.getHelpSectionMap());
        sections.put(UsageMessageSpec.SECTION_KEY_COMMAND_LIST_HEADING, _ -> "");
        sections.put(UsageMessageSpec.SECTION_KEY_COMMAND_LIST, Commands::list);
        main.getCommandSpec().usageMessage().sectionMap(sections);
        return main.setCaseInsensitiveEnumValuesAllowed(true)
                .setExpandAtFiles(false)
                .setExecutionStrategy(Main::run)
                .setParameterExceptionHandler(
                        (failure, arguments) -> explainUsage(failure, List.of(arguments)))
                .setExecutionExceptionHandler(
                        (failure, command, line) -> explain(failure, command, line.originalArgs()));
    }

    private static int run(ParseResult parsed) {
        try {
            return new RunLast().execute(parsed);
        } finally {
            ClientCommandOptions.close(parsed.asCommandLineList().getLast().getCommandSpec());
        }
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
        if (failure instanceof CallFailure call) {
            return report(FailureAdvice.explain(call), command, arguments);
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
}
