package io.balsa.cli.snapshot;

import io.balsa.cli.terminal.ExitCode;
import io.balsa.cli.terminal.OutputFormat;
import io.balsa.cli.terminal.OutputOption;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.Callable;

/// `balsa snapshot status`.
@Command(name = "status", description = "Verifies a snapshot file and summarizes its contents.")
public final class SnapshotStatusCommand implements Callable<Integer> {
    @Spec private CommandSpec spec = CommandSpec.create();

    @Parameters(paramLabel = "FILE", description = "A saved snapshot.")
    private Path file = Path.of("");

    @Mixin private OutputOption output = new OutputOption();

    @Mixin private ChecksumOption hashCheck = new ChecksumOption();

    @Override
    public Integer call() {
        var command = spec.commandLine();
        try {
            SnapshotSummary.read(file, hashCheck.checksum(), command.getErr())
                    .print(command.getOut(), output.format(OutputFormat.SIMPLE));
            return ExitCode.OK;
        } catch (IOException failure) {
            throw SnapshotSummary.failure("cannot read " + file, failure);
        }
    }
}
