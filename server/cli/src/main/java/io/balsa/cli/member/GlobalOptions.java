package io.balsa.cli.member;

import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

import java.util.ArrayList;
import java.util.List;

/// Accepts the [ClientCommandOptions] before the command, as etcdctl does: `balsa --user ann get
/// foo` means `balsa get --user ann foo`.
///
/// The options are moved instead of being inherited from the root command, so commands that have no
/// use for them, such as `serve`, still reject them.
public final class GlobalOptions {
    private GlobalOptions() {}

    /// The first argument after the leading global options; empty if there is none.
    public static String commandName(List<String> arguments) {
        var index = skip(arguments, 0);
        return index < arguments.size() ? arguments.get(index) : "";
    }

    /// Moves the global options to directly after the innermost subcommand. If there is no such
    /// subcommand, drops them, so that the error is about the command and not about an option.
    public static List<String> moveAfterCommand(CommandLine root, List<String> arguments) {
        var result = new ArrayList<String>();
        var options = new ArrayList<String>();
        var index = 0;
        var command = root;
        while (command != null && !command.getSubcommands().isEmpty()) {
            var end = skip(arguments, index);
            options.addAll(arguments.subList(index, end));
            if (end == arguments.size()) {
                return result;
            }
            var own = command.getCommandSpec().optionsMap().get(name(arguments.get(end)));
            if (own != null && !own.usageHelp() && !own.versionHelp()) {
                index = Math.min(end + length(own, arguments.get(end)), arguments.size());
                result.addAll(arguments.subList(end, index));
                continue;
            }
            result.add(arguments.get(end));
            command = command.getSubcommands().get(arguments.get(end));
            index = end + 1;
        }
        if (command != null) {
            result.addAll(options);
        }
        result.addAll(arguments.subList(index, arguments.size()));
        return result;
    }

    /// The index of the first argument, from `start` on, that is not part of a global option.
    private static int skip(List<String> arguments, int start) {
        var index = start;
        while (index < arguments.size() && arguments.get(index).startsWith("-")) {
            var length = length(arguments.get(index));
            if (length == 0) {
                break;
            }
            index += length;
        }
        return Math.min(index, arguments.size());
    }

    /// How many arguments the option spans, including its value; 0 if it is not a global option.
    private static int length(String argument) {
        var spec = CommandSpec.forAnnotatedObject(new ClientCommandOptions());
        var option = spec.optionsMap().get(name(argument));
        return option == null ? 0 : length(option, argument);
    }

    private static int length(OptionSpec option, String argument) {
        return name(argument).equals(argument) ? 1 + option.arity().min() : 1;
    }

    /// The name of an option, without a value that is attached to it.
    private static String name(String argument) {
        return argument.matches("-[^-].*") ? argument.substring(0, 2) : argument.split("=", 2)[0];
    }
}
