package io.balsa.cli.cluster;

import io.balsa.cli.member.ClientCommandOptions;
import io.balsa.cli.terminal.ExitCode;
import io.balsa.cli.terminal.OutputFormat;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

import java.util.List;
import java.util.concurrent.Callable;

/// `balsa cluster remove`.
@Command(
        name = "remove",
        description = {
            "Removes voters or learners permanently: their ids are never reused.",
            "A removed leader transfers leadership first. Stop the processes afterwards."
        })
public final class RemoveCommand implements Callable<Integer> {
    @Spec private CommandSpec spec = CommandSpec.create();

    @Parameters(arity = "1..*", paramLabel = MemberIds.LABEL, description = "Members.")
    private List<String> members = List.of();

    @Option(
            names = "--force",
            description =
                    "If the remaining voters have no quorum, wait for one instead of failing.")
    private boolean isForced;

    @Mixin private ClientCommandOptions options = new ClientCommandOptions();

    @Override
    public Integer call() {
        var command = spec.commandLine();
        try (var client = options.openClient(command.getErr())) {
            var ids = MemberIds.of(client, members);
            var membership =
                    client.admin(
                            "removing",
                            admin -> isForced ? admin.removeWhenSafe(ids) : admin.remove(ids));
            command.getOut()
                    .print(
                            MembershipFormatter.membership(
                                    membership, options.output(OutputFormat.TABLE)));
            command.getOut().flush();
            return ExitCode.OK;
        }
    }
}
