package io.balsa.cli.data;

import static java.util.Objects.requireNonNull;

import io.balsa.cli.data.DataCommand.Disks;
import io.balsa.cli.snapshot.FileProgress;
import io.balsa.cli.snapshot.SnapshotSummary;
import io.balsa.cli.terminal.ExitCode;
import io.balsa.cli.terminal.OutputFormat;
import io.balsa.cli.terminal.OutputOption;
import io.balsa.cli.terminal.ProgressBar;
import io.balsa.raft.log.CorruptLogException;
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
        var opened = new ArrayList<Disks>();
        try {
            var sources = new ArrayList<Salvage.Source>();
            for (var path : paths.subList(0, paths.size() - 1)) {
                var root = Disks.root(path);
                var cluster = clusterOf(root);
                var disks =
                        Disks.hasData(root)
                                ? Disks.of(DataDirectory.openUnchecked(root))
                                : Disks.open(root);
                opened.add(disks);
                sources.add(
                        new Salvage.Source(
                                cluster,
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

    /// Returns 0, and says so, if the directory no longer tells.
    private long clusterOf(Path root) throws IOException {
        try {
            var owner = DataDirectory.ownerOf(root);
            if (owner.isPresent()) {
                return owner.get().cluster();
            }
        } catch (CorruptLogException _) {
            // As if it were missing.
        }
        missing.add(
                ("the cluster ID of %s, whose FORMAT file is missing or damaged: make sure that all"
                                + " directories are of one cluster, and keep its members stopped")
                        .formatted(root));
        return 0;
    }
}
