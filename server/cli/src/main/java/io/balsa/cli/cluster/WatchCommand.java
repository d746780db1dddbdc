package io.balsa.cli.cluster;

import io.balsa.cli.member.ClientCommandOptions;
import io.balsa.cli.terminal.CommandLineFailure;
import io.balsa.cli.terminal.ExitCode;
import io.balsa.cli.terminal.OutputFormat;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

import java.util.concurrent.Callable;

/// `balsa cluster watch`.
@Command(
        name = "watch",
        description = {
            "Streams each member's view of the leader, term, progress and membership.",
            "Runs until Ctrl-C.",
            "Progress updates are rate-limited. With -o json, prints one object per line."
        })
public final class WatchCommand implements Callable<Integer> {
    @Spec private CommandSpec spec = CommandSpec.create();

    @Option(
            names = "--changes",
            paramLabel = "COUNT",
            description = "Exit after this many lines (default: never).")
    private long changes = Long.MAX_VALUE;

    @Mixin private ClientCommandOptions options = new ClientCommandOptions();

    @Override
    public Integer call() throws InterruptedException {
        if (changes < 1) {
            throw CommandLineFailure.usage("--changes must be at least 1, not " + changes);
        }
        var command = spec.commandLine();
        try (var client = options.openClient(command.getErr())) {
            client.awaitAnyMember();
            new ClusterStatusWatcher(client, options.output(OutputFormat.SIMPLE), command.getOut())
                    .show(changes);
            return ExitCode.OK;
        }
    }
}
