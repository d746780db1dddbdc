package io.balsa.cli.cluster;

import io.balsa.cli.member.ClientCommandOptions;
import io.balsa.cli.terminal.CommandLineFailure;
import io.balsa.cli.terminal.ExitCode;
import io.balsa.cli.terminal.OutputFormat;
import io.balsa.cli.terminal.ProgressBar;
import io.balsa.client.admin.MemberAddress;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

import java.util.List;
import java.util.concurrent.Callable;

/// `balsa cluster init`.
@Command(
        name = "init",
        description = {
            "Bootstraps a cluster on the member given by --endpoints, which"
                    + " must not belong to one.",
            "The initial voters are the listed members, or that member alone."
        })
public final class InitCommand implements Callable<Integer> {
    @Spec private CommandSpec spec = CommandSpec.create();

    @Parameters(
            arity = "0..*",
            paramLabel = "ID=HOST:PORT",
            converter = MemberAddressConverter.class,
            description = "The initial voters with their peer addresses, including that member.")
    private List<MemberAddress> members = List.of();

    @Mixin private ClientCommandOptions options = new ClientCommandOptions();

    @Override
    public Integer call() {
        var endpoints = options.connection().endpoints();
        if (endpoints.size() != 1) {
            throw CommandLineFailure.usage(
                    "init bootstraps the cluster on exactly one member: name it with --endpoints");
        }
        var command = spec.commandLine();
        try (var client = options.openClient(command.getErr())) {
            client.awaitAnyMember();
            var membership =
                    client.await(
                            () -> ProgressBar.Step.of("bootstrapping the cluster"),
                            client.admin().init(endpoints.getFirst(), members));
            command.getOut()
                    .print(
                            MembershipFormatter.membership(
                                    membership, options.output(OutputFormat.TABLE)));
            command.getOut().flush();
            return ExitCode.OK;
        }
    }
}
