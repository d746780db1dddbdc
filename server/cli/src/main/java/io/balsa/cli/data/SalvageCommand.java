package io.balsa.cli.data;

import static java.util.Objects.requireNonNull;

import io.balsa.cli.snapshot.FileProgress;
import io.balsa.cli.snapshot.SnapshotSummary;
import io.balsa.cli.terminal.ExitCode;
import io.balsa.cli.terminal.OutputFormat;
import io.balsa.cli.terminal.OutputOption;
import io.balsa.cli.terminal.ProgressBar;
import io.balsa.raft.log.disk.DataDirectory;
import io.balsa.server.startup.directory.Subdirectories;
import io.balsa.server.startup.salvage.Salvage;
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

    private List<String> missing = List.of();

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
        missing =
                ProgressBar.to(spec.commandLine().getErr())
                        .during(progress::step, () -> writeTo(out, progress));
    }

    private List<String> writeTo(OutputStream out, FileProgress progress) throws IOException {
        var opened = new ArrayList<DataCommand.Disks>();
        try {
            var sources = new ArrayList<Salvage.Source>();
            for (var path : paths.subList(0, paths.size() - 1)) {
                var disks = DataCommand.Disks.open(path);
                opened.add(disks);
                sources.add(
                        new Salvage.Source(
                                DataDirectory.ownerOf(disks.directory().path())
                                        .orElseThrow()
                                        .cluster(),
                                disks.logs().files(disks.kind()),
                                disks.snapshots(),
                                disks.revisions(),
                                disks.directory().disk(Subdirectories.RECOVERY)));
            }
            var scratch = requireNonNull(paths.getLast().toAbsolutePath().getParent());
            return Salvage.write(sources, scratch, out, progress);
        } finally {
            for (var disks : opened) {
                disks.close();
            }
        }
    }
}
