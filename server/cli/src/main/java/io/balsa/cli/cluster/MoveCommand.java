package io.balsa.cli.cluster;

import io.balsa.cli.member.ClientCommandOptions;
import io.balsa.cli.terminal.DurationConverter;
import io.balsa.cli.terminal.ExitCode;
import io.balsa.cli.terminal.OutputFormat;
import io.balsa.client.admin.MemberAddress;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;

/// `balsa cluster move`.
@Command(
        name = "move",
        description = {
            "Updates the peer addresses of members, and waits until they respond there.",
            "First restart them at the new addresses with their data; they keep their ids."
        })
public final class MoveCommand implements Callable<Integer> {
    @Spec private CommandSpec spec = CommandSpec.create();

    @Parameters(
            arity = "1..*",
            paramLabel = "ID=HOST:PORT",
            converter = MemberAddressConverter.class,
            description = "Members with their new addresses.")
    private List<MemberAddress> members = List.of();

    @Option(names = "--no-wait", description = "Do not wait for them to respond.")
    private boolean isNoWait;

    @Option(
            names = "--catch-up-timeout",
            defaultValue = "60s",
            converter = DurationConverter.class,
            paramLabel = "DURATION",
            description = "How long to wait for each member (default: ${DEFAULT-VALUE}).")
    private Duration catchUpTimeout = Duration.ZERO;

    @Mixin private ClientCommandOptions options = new ClientCommandOptions();

    @Override
    public Integer call() {
        var command = spec.commandLine();
        try (var client = options.openClient(command.getErr())) {
            var membership = client.admin("moving", admin -> admin.move(members));
            if (!isNoWait) {
                for (var member : members) {
                    membership =
                            new LearnerCatchUpWait(client, member.id(), false)
                                    .await(catchUpTimeout);
                }
            }
            command.getOut()
                    .print(
                            MembershipFormatter.membership(
                                    membership, options.output(OutputFormat.TABLE)));
            command.getOut().flush();
            return ExitCode.OK;
        }
    }
}
