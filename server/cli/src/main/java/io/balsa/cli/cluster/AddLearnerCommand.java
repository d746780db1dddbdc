package io.balsa.cli.cluster;

import io.balsa.cli.member.ClientCommandOptions;
import io.balsa.cli.terminal.DurationConverter;
import io.balsa.cli.terminal.ExitCode;
import io.balsa.cli.terminal.OutputFormat;
import io.balsa.client.admin.MemberAddress;
import io.balsa.client.admin.Promotion;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

import java.time.Duration;
import java.util.concurrent.Callable;

/// `balsa cluster add-learner`.
@Command(
        name = "add-learner",
        aliases = "add",
        description = {
            "Adds a learner (a non-voting member) and waits until it has caught up.",
            "If the member is already a learner, updates its address."
        })
public final class AddLearnerCommand implements Callable<Integer> {
    @Spec private CommandSpec spec = CommandSpec.create();

    @Parameters(
            paramLabel = "ID=HOST:PORT",
            converter = MemberAddressConverter.class,
            description = "The member's id and peer address.")
    private MemberAddress member = MemberAddress.of(0);

    @Option(names = "--promote", description = "Promote it to voter as soon as it has caught up.")
    private boolean isPromoted;

    @Option(names = "--no-wait", description = "Do not wait for it to catch up.")
    private boolean isNoWait;

    @Option(
            names = "--catch-up-timeout",
            defaultValue = "60s",
            converter = DurationConverter.class,
            paramLabel = "DURATION",
            description = "How long to wait for it to catch up (default: ${DEFAULT-VALUE}).")
    private Duration catchUpTimeout = Duration.ZERO;

    @Mixin private ClientCommandOptions options = new ClientCommandOptions();

    @Override
    public Integer call() {
        var command = spec.commandLine();
        try (var client = options.openClient(command.getErr())) {
            var promotion = isPromoted ? Promotion.AUTOMATIC : Promotion.MANUAL;
            var membership = client.admin("adding", admin -> admin.addLearner(member, promotion));
            if (!isNoWait) {
                var catchUp = new LearnerCatchUpWait(client, member.id(), isPromoted);
                membership = catchUp.await(catchUpTimeout);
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
