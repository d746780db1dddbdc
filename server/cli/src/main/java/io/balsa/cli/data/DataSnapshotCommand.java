package io.balsa.cli.data;

import static java.util.Objects.requireNonNull;

import io.balsa.cli.snapshot.FileProgress;
import io.balsa.cli.snapshot.SnapshotSummary;
import io.balsa.cli.terminal.ExitCode;
import io.balsa.cli.terminal.OutputFormat;
import io.balsa.cli.terminal.OutputOption;
import io.balsa.cli.terminal.ProgressBar;
import io.balsa.server.startup.StoppedMemberSnapshot;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.concurrent.Callable;

/// `balsa data snapshot`.
@Command(
        name = "snapshot",
        description = {
            "Saves a snapshot of a stopped member, including every write in its log.",
            "Use it for disaster recovery, when the other members are permanently lost.",
            "Restore the file as a new cluster.",
            "The last writes in it may never have been committed."
        })
final class DataSnapshotCommand implements Callable<Integer> {
    @Spec private CommandSpec spec = CommandSpec.create();

    @Parameters(index = "0", paramLabel = "DIR", description = "The data directory.")
    private Path directory = Path.of("");

    @Parameters(index = "1", paramLabel = "FILE", description = "The snapshot file to create.")
    private Path file = Path.of("");

    @Option(
            names = "--allow-incomplete",
            description =
                    "Save the data even if the member has lost some and has not caught up since.")
    private boolean allowsIncomplete;

    @Mixin private OutputOption output = new OutputOption();

    @Override
    public Integer call() {
        var command = spec.commandLine();
        try {
            SnapshotSummary.save(file, this::writeWithProgress, command.getErr())
                    .print(command.getOut(), output.format(OutputFormat.SIMPLE));
            return ExitCode.OK;
        } catch (IOException failure) {
            throw DataCommand.cannot("save", directory, failure);
        }
    }

    private void writeWithProgress(OutputStream out) throws IOException {
        var progress = new FileProgress(file);
        ProgressBar.to(spec.commandLine().getErr())
                .during(
                        progress::step,
                        () -> {
                            writeTo(out, progress);
                            return true;
                        });
    }

    private void writeTo(OutputStream out, FileProgress progress) throws IOException {
        try (var disks = DataCommand.Disks.open(directory);
                var stores = disks.stores()) {
            if (stores.log().recovery().ballot().unproven() && !allowsIncomplete) {
                throw new IOException(
                        "the member may lack committed writes: it is new, was wiped or was"
                                + " repaired, and has not caught up. Use another member's data."
                                + " If there is none, --allow-incomplete saves what is left");
            }
            var scratch = requireNonNull(file.toAbsolutePath().getParent());
            StoppedMemberSnapshot.write(disks.directory().path(), stores, scratch, out, progress);
        }
    }
}
