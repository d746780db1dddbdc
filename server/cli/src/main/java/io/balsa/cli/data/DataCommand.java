package io.balsa.cli.data;

import static java.util.Objects.requireNonNull;

import io.balsa.base.Disk;
import io.balsa.base.DiskFile;
import io.balsa.base.GrowingFile;
import io.balsa.base.text.PrintableText;
import io.balsa.cli.snapshot.SnapshotSummary;
import io.balsa.cli.terminal.CommandLineFailure;
import io.balsa.cli.terminal.ExitCode;
import io.balsa.cli.terminal.OutputJson;
import io.balsa.cli.terminal.OutputOption;
import io.balsa.cli.terminal.ProgressBar;
import io.balsa.cli.terminal.Table;
import io.balsa.kv.store.codec.CommandReader;
import io.balsa.kv.store.codec.CommandReader.MalformedCommandException;
import io.balsa.kv.store.files.RevisionFileReport;
import io.balsa.kv.store.snapshot.StateRestoration;
import io.balsa.raft.data.CorruptSnapshotException;
import io.balsa.raft.data.DataDirectory;
import io.balsa.raft.data.OpenData;
import io.balsa.raft.data.SegmentReport;
import io.balsa.raft.data.StoredLog;
import io.balsa.raft.managed.DataFiles;
import io.balsa.raft.spi.CorruptLogException;
import io.balsa.raft.spi.Entry;
import io.balsa.raft.spi.LogStore;
import io.balsa.server.kernel.snapshot.SnapshotFile.Progress;
import io.balsa.server.kernel.snapshot.SnapshotWriter;
import io.balsa.server.main.config.ServerConfig.LogKind;
import io.balsa.server.main.startup.LogDirectories;
import io.balsa.server.main.startup.StoppedMembers;
import io.balsa.server.main.startup.directory.LogLocation.Subdirectories;

import org.jspecify.annotations.Nullable;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

import tools.jackson.databind.node.ArrayNode;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

/// `balsa data`.
@Command(
        name = "data",
        description = "Verifies, inspects and salvages the data directory of a stopped member.",
        subcommands = DataCommand.SalvageCommand.class)
public final class DataCommand {
    private static final int ENTRIES_AT_ONCE = 1_000;
    private static final int BYTES_AT_ONCE = 8 << 20;
    private static final int TEXT_MAX = 160;

    @Spec private CommandSpec spec = CommandSpec.create();

    /// The open directories of a member.
    record Disks(DataDirectory directory, LogDirectories logs, Disk snapshots, Disk revisions)
            implements AutoCloseable {
        static Disks open(Path path) throws IOException {
            return of(DataDirectory.openExisting(StoppedMembers.root(path)));
        }

        static Disks of(DataDirectory directory) throws IOException {
            var logs = new LogDirectories(directory, DataFiles.SEGMENT_BYTES);
            return new Disks(
                    directory,
                    logs,
                    directory.disk(Subdirectories.SNAPSHOTS),
                    directory.disk(Subdirectories.REVISIONS));
        }

        OpenData stores(ReadProgress read) throws IOException {
            return DataFiles.open(log(read), read.counting(snapshots));
        }

        /// RocksDB reads its own files, so with a RocksDB log only snapshot reads count as
        /// progress.
        private StoredLog log(ReadProgress read) throws IOException {
            return kind() == LogKind.SEGMENTED
                    ? DataFiles.segmentedLog(
                            read.counting(logs.segments()), DataFiles.SEGMENT_BYTES)
                    : logs.files(kind());
        }

        LogKind kind() throws IOException {
            return logs.present(LogKind.SEGMENTED);
        }

        @Override
        public void close() throws IOException {
            directory.close();
        }
    }

    @Command(
            description = {
                "Reads all of a member's data and reports any corruption.",
                "Exits with 1 if the data is corrupt."
            })
    int verify(
            @Parameters(paramLabel = "DIR", description = "The data directory.") Path directory,
            @Mixin OutputOption output) {
        try (var disks = Disks.open(directory)) {
            var json = OutputJson.object();
            var files = json.putArray("files");
            output.printText(log(disks, files));
            output.printText(snapshots(disks, files));
            var isDamaged = printRevisionFiles(disks, files, output);
            var read = new ReadProgress();
            var verdict =
                    progress()
                            .during(
                                    () -> read.step("reading log and snapshot"),
                                    () -> verdict(disks, isDamaged, read));
            json.put("intact", verdict.corruption == null).put("incomplete", verdict.isIncomplete);
            output.print(json, verdict.text());
            if (verdict.corruption == null) {
                return ExitCode.OK;
            }
            throw CommandLineFailure.failed(
                    "corrupt: %s If the cluster has other members, start this one: it recovers"
                                    .formatted(verdict.corruption)
                            + " the data from them. Otherwise see 'balsa data salvage'.");
        } catch (IOException failure) {
            throw cannot("read", directory, failure);
        }
    }

    private String log(Disks disks, ArrayNode json) throws IOException {
        return switch (disks.kind()) {
            case SEGMENTED -> segments(disks, json);
            case ROCKSDB -> "the log is in RocksDB\n";
        };
    }

    private ProgressBar progress() {
        return ProgressBar.to(spec.commandLine().getErr());
    }

    private String segments(Disks disks, ArrayNode json) throws IOException {
        var segments = disks.logs.segments();
        var names = DataFiles.segments(segments);
        var done = new AtomicInteger();
        return progress()
                .during(
                        () -> ProgressBar.Step.of("checking the log", done.get(), names.size()),
                        () -> {
                            var files = new Table("file", "entries", "from", "to", "state");
                            var places = new StringBuilder();
                            for (var name : names) {
                                var report = DataFiles.verifySegment(segments, name);
                                files.row(columns(report));
                                add(json, "log", report.file(), report.corruption());
                                report.corruption()
                                        .forEach(
                                                place -> places.append("corrupt: " + place + "\n"));
                                done.incrementAndGet();
                            }
                            return files.text() + places;
                        });
    }

    /// Checks the snapshots regardless of the state of the log.
    private String snapshots(Disks disks, ArrayNode json) throws IOException {
        var read = new ReadProgress();
        var disk = read.counting(disks.snapshots);
        var reports =
                progress()
                        .during(
                                () -> read.step("checking snapshots"),
                                () -> DataFiles.verifySnapshots(disk));
        var text = new StringBuilder();
        for (var report : reports) {
            add(json, "snapshot", report.file(), report.corruption());
            if (report.corruption().isEmpty()) {
                text.append("intact: ").append(report.file()).append('\n');
            }
            var state = report.isNeeded() ? "corrupt: " : "corrupt, but no longer needed: ";
            report.corruption().forEach(place -> text.append(state).append(place).append('\n'));
        }
        return text.toString();
    }

    /// Verifies every block, regardless of the log and the snapshots. Returns whether any is
    /// corrupt.
    private boolean printRevisionFiles(Disks disks, ArrayNode json, OutputOption output)
            throws IOException {
        var read = new ReadProgress();
        var disk = read.counting(disks.revisions);
        var reports =
                progress()
                        .during(
                                () -> read.step("checking revision files"),
                                () -> RevisionFileReport.of(disk));
        var intact = reports.stream().filter(report -> report.corruption().isEmpty()).toList();
        output.printText(
                "intact: %,d of %,d finished revision files, %,d bytes%n"
                        .formatted(
                                intact.size(),
                                reports.size(),
                                intact.stream().mapToLong(RevisionFileReport::bytes).sum()));
        for (var report : reports) {
            add(json, "revisions", report.file(), report.corruption());
            report.corruption().forEach(place -> output.printText("corrupt: " + place + "\n"));
        }
        return intact.size() < reports.size();
    }

    private static void add(ArrayNode files, String kind, String file, List<String> corruption) {
        var json = files.addObject().put("kind", kind).put("file", file);
        corruption.forEach(json.putArray("corruption")::add);
    }

    private static String[] columns(SegmentReport file) {
        return new String[] {
            file.file(),
            "%,d".formatted(file.entries()),
            "" + file.firstIndex(),
            "" + file.lastIndex(),
            file.corruption().isEmpty() ? "intact" : "corrupt"
        };
    }

    /// @param snapshot describes the latest snapshot
    /// @param isIncomplete whether the log is missing or quarantined, and not yet recovered from
    ///   peers
    /// @param corruption null if the member can start with this data
    private record Verdict(String snapshot, boolean isIncomplete, @Nullable String corruption) {
        static Verdict corrupt(String corruption) {
            return new Verdict("", false, corruption);
        }

        /// Empty if the data is corrupt, which is reported as a failure.
        String text() {
            if (corruption != null) {
                return "";
            }
            return snapshot
                    + (isIncomplete
                            ? "\nThe data is intact but incomplete: when the member starts, it gets"
                                    + " the rest from its peers.\n"
                            : "\nThe data is intact.\n");
        }
    }

    /// @param isDamaged whether a finished revision file has a corrupt block
    private static Verdict verdict(Disks disks, boolean isDamaged, ReadProgress read)
            throws IOException {
        try (var stores = disks.stores(read)) {
            stores.verify();
            var lacking = lackingRevisions(disks, stores);
            if (isDamaged || !lacking.isEmpty()) {
                return Verdict.corrupt(
                        lacking.isEmpty()
                                ? "a revision file is damaged."
                                : String.join(", and ", lacking) + ".");
            }
            try (var latest = stores.latestSnapshot()) {
                return new Verdict(
                        latest == null ? "no snapshot" : "snapshot up to entry " + latest.last(),
                        stores.log().recovery().ballot().unproven(),
                        null);
            }
        } catch (CorruptLogException corrupt) {
            return Verdict.corrupt(corrupt.corruption());
        } catch (CorruptSnapshotException corrupt) {
            return Verdict.corrupt(corrupt.corruption());
        }
    }

    private static List<String> lackingRevisions(Disks disks, OpenData stores) throws IOException {
        try (var latest = stores.latestSnapshot()) {
            return latest == null
                    ? List.of()
                    : RevisionFileReport.lacking(
                            disks.revisions, StateRestoration.checkpointOf(latest.stream()));
        }
    }

    private OpenData open(Disks disks) throws IOException {
        var read = new ReadProgress();
        return progress().during(() -> read.step("reading the log"), () -> disks.stores(read));
    }

    @Command(description = "Prints the entries of a member's log: index, term and command.")
    int log(
            @Parameters(paramLabel = "DIR", description = "The data directory.") Path directory,
            @Option(
                            names = "--from",
                            paramLabel = "INDEX",
                            defaultValue = "1",
                            description =
                                    "The first index to print. Earlier entries may exist only in a"
                                            + " snapshot.")
                    long from,
            @Option(
                            names = "--limit",
                            paramLabel = "COUNT",
                            defaultValue = "" + Long.MAX_VALUE,
                            showDefaultValue = picocli.CommandLine.Help.Visibility.NEVER,
                            description = "The maximum number of entries.")
                    long limit,
            @Mixin OutputOption output) {
        try (var disks = Disks.open(directory);
                var stores = open(disks)) {
            var log = stores.log().recovery().log();
            var first = Math.max(from, log.previous().index() + 1);
            print(
                    stores.log(),
                    first,
                    first - 1 + Math.min(limit, log.lastIndex() - first + 1),
                    output);
            return ExitCode.OK;
        } catch (IOException failure) {
            throw cannot("read", directory, failure);
        }
    }

    private static void print(LogStore log, long first, long last, OutputOption output)
            throws IOException {
        for (var next = first; next <= last; ) {
            var end = Math.min(last, next + ENTRIES_AT_ONCE - 1);
            for (var entry : log.read(next, end, BYTES_AT_ONCE)) {
                var id = entry.id();
                var text = text(entry);
                var json = OutputJson.object().put("index", id.index()).put("term", id.term());
                output.printLine(
                        json.put("entry", text), id.index() + "\t" + id.term() + "\t" + text);
                next = id.index() + 1;
            }
        }
    }

    private static String text(Entry entry) {
        var text =
                switch (entry.kind()) {
                    case BLANK -> "no-op (new leader)";
                    case MEMBERSHIP -> DataFiles.membershipOf(entry).toString();
                    case COMMAND -> command(entry);
                };
        var safe = PrintableText.of(text);
        return safe.length() <= TEXT_MAX ? safe : safe.substring(0, TEXT_MAX) + "…";
    }

    private static String command(Entry entry) {
        try {
            return CommandReader.read(entry.payload()).toString();
        } catch (MalformedCommandException unknown) {
            return "unknown command: " + unknown.getMessage();
        }
    }

    static CommandLineFailure cannot(String what, Path directory, IOException failure) {
        return CommandLineFailure.failed(
                "cannot %s %s: %s".formatted(what, directory, failure.getMessage()), failure);
    }

    /// Counts the bytes read from disks, to report progress as a fraction of their total file size.
    static final class ReadProgress {
        private final AtomicLong readBytes = new AtomicLong();
        private final AtomicLong allBytes = new AtomicLong();

        /// Wraps a disk whose files are expected to be read once.
        Disk counting(Disk disk) throws IOException {
            for (var name : disk.list()) {
                try (var file = disk.open(name)) {
                    allBytes.addAndGet(file.size());
                }
            }
            return new CountedDisk(disk, readBytes);
        }

        /// Thread-safe.
        ProgressBar.Step step(String text) {
            var read = readBytes.get();
            return read == 0
                    ? ProgressBar.Step.of(text)
                    : ProgressBar.Step.of(text, read, allBytes.get());
        }

        private record CountedDisk(Disk disk, AtomicLong readBytes) implements Disk {
            @Override
            public DiskFile open(String name) throws IOException {
                return new CountedFile(disk.open(name), readBytes);
            }

            @Override
            public DiskFile create(String name, long bytes) throws IOException {
                return disk.create(name, bytes);
            }

            @Override
            public GrowingFile grow(String name) throws IOException {
                return disk.grow(name);
            }

            @Override
            public boolean exists(String name) throws IOException {
                return disk.exists(name);
            }

            @Override
            public List<String> list() throws IOException {
                return disk.list();
            }

            @Override
            public void rename(String from, String to) throws IOException {
                disk.rename(from, to);
            }

            @Override
            public void delete(String name) throws IOException {
                disk.delete(name);
            }
        }

        private record CountedFile(DiskFile file, AtomicLong readBytes) implements DiskFile {
            @Override
            public String name() {
                return file.name();
            }

            @Override
            public long size() throws IOException {
                return file.size();
            }

            @Override
            public void write(long position, ByteBuffer source) throws IOException {
                file.write(position, source);
            }

            @Override
            public void read(long position, ByteBuffer target) throws IOException {
                var before = target.position();
                file.read(position, target);
                readBytes.addAndGet(target.position() - before);
            }

            @Override
            public void close() throws IOException {
                file.close();
            }
        }
    }

    /// `balsa data salvage`.
    @Command(
            name = "salvage",
            description = {
                "Saves all that is readable in the data of stopped members, and says what"
                        + " is missing.",
                "Use it when the cluster cannot go on, and restore the file as a new cluster.",
                "The last writes in it may never have been committed."
            })
    static final class SalvageCommand implements Callable<Integer> {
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

            try {
                SnapshotSummary.save(paths.getLast(), this::writeWithProgress, output.err())
                        .print(output);
                missing.forEach(line -> output.err().println("missing: " + PrintableText.of(line)));
                return ExitCode.OK;
            } catch (IOException failure) {
                throw DataCommand.cannot("salvage", paths.getFirst(), failure);
            }
        }

        private void writeWithProgress(OutputStream out) throws IOException {
            missing.addAll(
                    output.progress()
                            .during(
                                    paths.getLast().getFileName(),
                                    progress -> writeTo(out, progress)));
        }

        private List<String> writeTo(OutputStream out, Progress progress) throws IOException {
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
}
