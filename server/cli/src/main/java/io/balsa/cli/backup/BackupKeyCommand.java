package io.balsa.cli.backup;

import io.balsa.cli.terminal.CommandLineFailure;
import io.balsa.cli.terminal.ExitCode;
import io.balsa.cli.terminal.Json;
import io.balsa.cli.terminal.OutputOption;
import io.balsa.server.process.BackupKeyFile;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.Callable;

/// `balsa backup key`.
@Command(
        name = "key",
        description =
                "Prints a key file with which members write and check a backup, but"
                        + " cannot read it.")
final class BackupKeyCommand implements Callable<Integer> {
    @Mixin private OutputOption output = new OutputOption();

    @Parameters(paramLabel = "FILE", description = "The age identity that reads the backup.")
    private Path file = Path.of("");

    @Override
    public Integer call() {
        try {
            var line = BackupKeyFile.writerLine(file);
            output.print(Json.object().put("key", line), line + "\n");
            return ExitCode.OK;
        } catch (IOException failure) {
            throw CommandLineFailure.failed(String.valueOf(failure.getMessage()), failure);
        }
    }
}
