package io.balsa.cli.help;

import io.balsa.cli.terminal.CommandLineFailure;
import io.balsa.cli.terminal.OutputJson;
import io.balsa.cli.terminal.OutputOption;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

import tools.jackson.databind.node.ObjectNode;

import java.util.List;

/// `balsa help [COMMAND…]`.
@Command(name = "help", description = "Shows the help of a command, such as 'help lease grant'.")
public final class HelpCommand implements Runnable {
    @Spec private CommandSpec spec = CommandSpec.create();

    @Parameters(paramLabel = "COMMAND", description = "A command, and its subcommand.")
    private List<String> names = List.of();

    @Mixin private OutputOption output = new OutputOption();

    @Override
    public void run() {
        var command = spec.root().commandLine();
        for (var name : names) {
            if (command.getSubcommands().isEmpty()) {
                break; // The rest are its parameters, as in "help bench put".
            }
            var parent = command.getCommandSpec().qualifiedName();
            command = command.getSubcommands().get(name);
            if (command == null) {
                throw CommandLineFailure.usage("'%s' has no command '%s'".formatted(parent, name))
                        .hint("See '%s --help'.".formatted(parent));
            }
        }
        output.print(json(command.getCommandSpec()), command.getUsageMessage());
    }

    private static ObjectNode json(CommandSpec command) {
        var json = OutputJson.object().put("command", command.qualifiedName());
        json.put("description", String.join("\n", command.usageMessage().description()));
        var parameters = json.putArray("parameters");
        for (var parameter : command.positionalParameters()) {
            parameters.add(json(parameter.paramLabel(), parameter));
        }
        var options = json.putArray("options");
        command.options().forEach(option -> options.add(json(option.longestName(), option)));
        command.subcommands().keySet().forEach(json.putArray("commands")::add);
        return json;
    }

    private static ObjectNode json(String name, ArgSpec argument) {
        return OutputJson.object()
                .put("name", name)
                .put("description", String.join(" ", argument.description()));
    }
}
