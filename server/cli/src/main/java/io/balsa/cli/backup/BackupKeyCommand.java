package io.balsa.cli.backup;

import io.balsa.cli.terminal.CommandLineFailure;
import io.balsa.cli.terminal.ExitCode;
import io.balsa.server.process.BackupKeyFile;

import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.Callable;

/// `balsa backup key`.
@Command(
        name = "key",
        description =
                "Prints a key file with which members write and check a backup, but cannot read it.")
final class BackupKeyCommand implements Callable<Integer> {
    @Spec private CommandSpec spec = CommandSpec.create();

    @Parameters(paramLabel = "FILE", description = "The age identity that reads the backup.")
    private Path file = Path.of("");

    @Override
    public Integer call() {
        try {
            spec.commandLine().getOut().println(BackupKeyFile.writerLine(file));
            return ExitCode.OK;
        } catch (IOException failure) {
            throw CommandLineFailure.failed(String.valueOf(failure.getMessage()), failure);
        }
    }
}
