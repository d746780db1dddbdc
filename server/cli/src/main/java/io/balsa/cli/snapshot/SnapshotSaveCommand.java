package io.balsa.cli.snapshot;

import io.balsa.cli.member.ClientCommandOptions;
import io.balsa.cli.member.CommandLineClient;
import io.balsa.cli.terminal.ExitCode;
import io.balsa.cli.terminal.OutputFormat;
import io.balsa.cli.terminal.ProgressBar;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.concurrent.Callable;

/// `balsa snapshot save`.
@Command(
        name = "save",
        description = {
            "Saves a snapshot of all keys and their history from a running cluster.",
            "The file appears only after it has been verified and fsynced."
        })
public final class SnapshotSaveCommand implements Callable<Integer> {
    @Spec private CommandSpec spec = CommandSpec.create();

    @Parameters(paramLabel = "FILE", description = "The snapshot file to create.")
    private Path file = Path.of("");

    @Mixin private ClientCommandOptions options = new ClientCommandOptions();

    @Override
    public Integer call() {
        var command = spec.commandLine();
        try (var client = options.openClient(command.getErr())) {
            SnapshotSummary.save(file, out -> receive(client, out), command.getErr())
                    .print(command.getOut(), options.output(OutputFormat.SIMPLE));
            return ExitCode.OK;
        } catch (IOException failure) {
            throw SnapshotSummary.failure("cannot save " + file, failure);
        }
    }

    private static void receive(CommandLineClient client, OutputStream out) {
        var download = client.admin().downloadSnapshot(client.awaitCluster(), out);
        client.await(
                () ->
                        download.bytes() == 0
                                ? ProgressBar.Step.of("the member is sorting its keys")
                                : ProgressBar.Step.of(
                                        "saving", download.receivedBytes(), download.bytes()),
                download.end());
    }
}
