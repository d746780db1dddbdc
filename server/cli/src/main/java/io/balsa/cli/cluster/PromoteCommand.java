package io.balsa.cli.cluster;

import io.balsa.cli.member.ClientCommandOptions;
import io.balsa.cli.terminal.ExitCode;
import io.balsa.cli.terminal.OutputFormat;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

import java.util.List;
import java.util.concurrent.Callable;

/// `balsa cluster promote`.
@Command(name = "promote", description = "Promotes learners to voters once they have caught up.")
public final class PromoteCommand implements Callable<Integer> {
    @Spec private CommandSpec spec = CommandSpec.create();

    @Parameters(arity = "1..*", paramLabel = MemberIds.LABEL, description = "Learners.")
    private List<String> learners = List.of();

    @Mixin private ClientCommandOptions options = new ClientCommandOptions();

    @Override
    public Integer call() {
        var command = spec.commandLine();
        try (var client = options.openClient(command.getErr())) {
            var ids = MemberIds.of(client, learners);
            MembershipChangeChecks.promotion(
                    client, MembershipChangeChecks.poll(client, options.timeout()), ids);
            var membership = client.admin("promoting", admin -> admin.promote(ids));
            command.getOut()
                    .print(
                            MembershipFormatter.membership(
                                    membership, options.output(OutputFormat.TABLE)));
            command.getOut().flush();
            return ExitCode.OK;
        }
    }
}
