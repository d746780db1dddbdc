package io.balsa.cli.data;

import static java.util.Objects.requireNonNull;

import io.balsa.cli.snapshot.FileProgress;
import io.balsa.cli.snapshot.SnapshotSummary;
import io.balsa.cli.terminal.ExitCode;
import io.balsa.cli.terminal.OutputFormat;
import io.balsa.cli.terminal.OutputOption;
import io.balsa.cli.terminal.ProgressBar;
import io.balsa.server.service.backup.snapshot.SnapshotWriter;
import io.balsa.server.startup.StoppedMembers;
import io.balsa.server.telemetry.logging.TerminalSafeText;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;

/// `balsa data salvage`.
@Command(
        name = "salvage",
        description = {
            "Saves all that is readable in the data of stopped members, and says what is missing.",
            "Use it when the cluster cannot go on, and restore the file as a new cluster.",
            "The last writes in it may never have been committed."
        })
final class SalvageCommand implements Callable<Integer> {
    @Spec private CommandSpec spec = CommandSpec.create();

    @Parameters(
            arity = "2..*",
            paramLabel = "DIR... FILE",
            hideParamSyntax = true,
            description = "Data directories of one cluster, and the snapshot file to create.")
    private List<Path> paths = List.of();

    @Mixin private OutputOption output = new OutputOption();

    private final List<String> missing = new ArrayList<>();

    @Override
    public Integer call() {
        var command = spec.commandLine();
        try {
            SnapshotSummary.save(paths.getLast(), this::writeWithProgress, command.getErr())
                    .print(command.getOut(), output.format(OutputFormat.SIMPLE));
            missing.forEach(
                    line -> command.getErr().println("missing: " + TerminalSafeText.of(line)));
            return ExitCode.OK;
        } catch (IOException failure) {
            throw DataCommand.cannot("salvage", paths.getFirst(), failure);
        }
    }

    private void writeWithProgress(OutputStream out) throws IOException {
        var progress = new FileProgress(paths.getLast());
        missing.addAll(
                ProgressBar.to(spec.commandLine().getErr())
                        .during(progress::step, () -> writeTo(out, progress)));
    }

    private List<String> writeTo(OutputStream out, FileProgress progress) throws IOException {
        return StoppedMembers.salvage(
                paths.subList(0, paths.size() - 1),
                requireNonNull(paths.getLast().toAbsolutePath().getParent()),
                progress,
                found -> {
                    new SnapshotWriter(found.content(), found.cluster(), found.last(), progress)
                            .writeTo(out);
                    return found.missing();
                });
    }
}
