package io.balsa.cli.data;

import io.balsa.cli.terminal.CommandLineFailure;
import io.balsa.cli.terminal.ExitCode;
import io.balsa.cli.terminal.ProgressBar;
import io.balsa.cli.terminal.Table;
import io.balsa.kv.store.RevisionFilesCheck;
import io.balsa.kv.store.codec.CommandReader;
import io.balsa.kv.store.codec.MalformedCommandException;
import io.balsa.kv.store.files.RevisionFileReport;
import io.balsa.raft.log.CorruptLogException;
import io.balsa.raft.log.Entry;
import io.balsa.raft.log.LogStore;
import io.balsa.raft.log.MembershipFormat;
import io.balsa.raft.log.disk.DataDirectory;
import io.balsa.raft.log.disk.FileDisk;
import io.balsa.raft.log.repair.LogFiles;
import io.balsa.raft.log.repair.MemberStores;
import io.balsa.raft.log.repair.SegmentFiles;
import io.balsa.raft.log.repair.StateFilesCheck;
import io.balsa.raft.log.segment.SegmentReport;
import io.balsa.raft.log.segment.SegmentedLog;
import io.balsa.raft.log.snapshot.CorruptSnapshotException;
import io.balsa.raft.log.snapshot.file.SnapshotReport;
import io.balsa.server.config.ServerConfig.LogKind;
import io.balsa.server.startup.LogDirectories;
import io.balsa.server.startup.etcd.EtcdDataDirectory;
import io.balsa.server.telemetry.logging.TerminalSafeText;

import org.jspecify.annotations.Nullable;

import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicInteger;

/// `balsa data`.
@Command(
        name = "data",
        aliases = "log",
        description = "Verifies, repairs and inspects the data directory of a stopped member.",
        subcommands = DataSnapshotCommand.class)
public final class DataCommand {
    private static final int ENTRIES_AT_ONCE = 1_000;
    private static final int BYTES_AT_ONCE = 8 << 20;
    private static final int TEXT_MAX = 160;

    @Spec private CommandSpec spec = CommandSpec.create();

    /// The open directories of a member.
    record Disks(
            DataDirectory directory, LogDirectories logs, FileDisk snapshots, FileDisk revisions)
            implements AutoCloseable {
        static Disks open(Path path) throws IOException {
            var inEtcdLayout = new EtcdDataDirectory(path, null).data();
            var directory =
                    DataDirectory.openExisting(
                            DataDirectory.exists(inEtcdLayout) ? inEtcdLayout : path);
            var logs = new LogDirectories(directory, SegmentedLog.SEGMENT_BYTES);
            return new Disks(
                    directory, logs, directory.disk("snapshots"), directory.disk("revisions"));
        }

        MemberStores stores() throws IOException {
            return MemberStores.open(logs.files(kind()), snapshots, false);
        }

        MemberStores stores(ReadProgress read) throws IOException {
            return MemberStores.open(log(read), read.counting(snapshots), false);
        }

        /// Also verifies the snapshot, and the revision files that it needs.
        MemberStores verifiedStores(StateFilesCheck files, boolean isRepairing, ReadProgress read)
                throws IOException {
            return MemberStores.open(log(read), read.counting(snapshots), files, isRepairing);
        }

        /// RocksDB reads its own files, so with a RocksDB log only snapshot reads count as
        /// progress.
        private LogFiles log(ReadProgress read) throws IOException {
            var log = logs.files(kind());
            if (log instanceof SegmentFiles(var disk, var segmentBytes)) {
                log = new SegmentFiles(read.counting(disk), segmentBytes);
            }
            return log;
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
            @Parameters(paramLabel = "DIR", description = "The data directory.") Path directory) {
        var out = spec.commandLine().getOut();
        try (var disks = Disks.open(directory)) {
            out.print(log(disks));
            out.flush();
            out.print(snapshots(disks));
            out.flush();
            var isDamaged = printRevisionFiles(disks);
            var read = new ReadProgress();
            var verdict =
                    progress()
                            .during(
                                    () -> read.step("reading log and snapshot"),
                                    () -> verdict(disks, isDamaged, read));
            if (verdict.corruption == null) {
                out.println(verdict.snapshot);
                out.println(
                        verdict.isIncomplete
                                ? "The data is intact but incomplete: when the member starts, it"
                                        + " gets the rest from its peers."
                                : "The data is intact.");
                out.flush();
                return ExitCode.OK;
            }
            throw CommandLineFailure.failed(
                    "corrupt: %s If the cluster has other members, start this one: it recovers"
                                    .formatted(verdict.corruption)
                            + " the data from them. Otherwise restore a backup.");
        } catch (IOException failure) {
            throw cannot("read", directory, failure);
        }
    }

    private String log(Disks disks) throws IOException {
        return switch (disks.kind()) {
            case SEGMENTED -> segments(disks);
            case ROCKSDB -> "the log is in RocksDB\n";
        };
    }

    private ProgressBar progress() {
        return ProgressBar.to(spec.commandLine().getErr());
    }

    private String segments(Disks disks) throws IOException {
        var segments = disks.logs.segments();
        var names = SegmentReport.files(segments);
        var done = new AtomicInteger();
        return progress()
                .during(
                        () -> ProgressBar.Step.of("checking the log", done.get(), names.size()),
                        () -> {
                            var files = new Table("file", "entries", "from", "to", "state");
                            var places = new StringBuilder();
                            for (var name : names) {
                                var report = SegmentReport.of(segments, name);
                                files.row(columns(report));
                                report.corruption()
                                        .forEach(
                                                place -> places.append("corrupt: " + place + "\n"));
                                done.incrementAndGet();
                            }
                            return files.text() + places;
                        });
    }

    /// Checks the snapshots regardless of the state of the log.
    private String snapshots(Disks disks) throws IOException {
        var read = new ReadProgress();
        var disk = read.counting(disks.snapshots);
        var reports =
                progress()
                        .during(
                                () -> read.step("checking snapshots"),
                                () -> SnapshotReport.of(disk));
        var text = new StringBuilder();
        for (var report : reports) {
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
    private boolean printRevisionFiles(Disks disks) throws IOException {
        var read = new ReadProgress();
        var disk = read.counting(disks.revisions);
        var reports =
                progress()
                        .during(
                                () -> read.step("checking revision files"),
                                () -> RevisionFileReport.of(disk));
        var intact = reports.stream().filter(report -> report.corruption().isEmpty()).toList();
        var out = spec.commandLine().getOut();
        out.printf(
                "intact: %,d of %,d finished revision files, %,d bytes%n",
                intact.size(),
                reports.size(),
                intact.stream().mapToLong(RevisionFileReport::bytes).sum());
        reports.forEach(
                report -> report.corruption().forEach(place -> out.println("corrupt: " + place)));
        out.flush();
        return intact.size() < reports.size();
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
    }

    /// @param isDamaged whether a revision file has a corrupt block. The snapshot may not need it
    private static Verdict verdict(Disks disks, boolean isDamaged, ReadProgress read)
            throws IOException {
        var files = new RevisionFilesCheck(disks.revisions, isDamaged ? Long.MAX_VALUE : 0);
        try (var stores = disks.verifiedStores(files, false, read)) {
            var latest = stores.snapshots().latest();
            return new Verdict(
                    latest == null ? "no snapshot" : "snapshot up to entry " + latest.last(),
                    stores.log().recovery().ballot().unproven(),
                    null);
        } catch (CorruptLogException corrupt) {
            return Verdict.corrupt(corrupt.corruption());
        } catch (CorruptSnapshotException corrupt) {
            return Verdict.corrupt(corrupt.corruption());
        }
    }

    @Command(
            description = {
                "Quarantines corrupt files, as a member does at start-up.",
                "Then start the member: it recovers the data from its peers.",
                "If it has no peers, restore a backup instead."
            })
    int repair(
            @Parameters(paramLabel = "DIR", description = "The data directory.") Path directory) {
        var out = spec.commandLine().getOut();
        try (var disks = Disks.open(directory);
                var stores = repaired(disks)) {
            if (stores.repairs().isEmpty()) {
                out.println("The data is intact. Nothing was changed.");
            }
            stores.repairs().forEach(out::println);
            out.flush();
            return ExitCode.OK;
        } catch (IOException failure) {
            throw cannot("repair", directory, failure);
        }
    }

    private MemberStores repaired(Disks disks) throws IOException {
        var read = new ReadProgress();
        var files =
                new KeptFiles(
                        new RevisionFilesCheck(read.counting(disks.revisions), Long.MAX_VALUE));
        return progress()
                .during(
                        () -> read.step("checking and repairing"),
                        () -> disks.verifiedStores(files, true, read));
    }

    /// This command cannot tell whether the member has peers, so it deletes nothing that may be the
    /// only copy. The member does, once it has received a snapshot.
    private record KeptFiles(StateFilesCheck check) implements StateFilesCheck {
        @Override
        public void verify(InputStream snapshot) throws IOException {
            check.verify(snapshot);
        }

        @Override
        public void deleteFiles() {}
    }

    private MemberStores open(Disks disks) throws IOException {
        var read = new ReadProgress();
        return progress().during(() -> read.step("reading the log"), () -> disks.stores(read));
    }

    @Command(
            aliases = "inspect",
            description = "Prints the entries of a member's log: index, term and command.")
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
                    long limit) {
        try (var disks = Disks.open(directory);
                var stores = open(disks)) {
            var log = stores.log().recovery().log();
            var first = Math.max(from, log.previous().index() + 1);
            print(stores.log(), first, first - 1 + Math.min(limit, log.lastIndex() - first + 1));
            return ExitCode.OK;
        } catch (IOException failure) {
            throw cannot("read", directory, failure);
        }
    }

    private void print(LogStore log, long first, long last) throws IOException {
        var out = spec.commandLine().getOut();
        for (var next = first; next <= last; ) {
            var end = Math.min(last, next + ENTRIES_AT_ONCE - 1);
            for (var entry : log.read(next, end, BYTES_AT_ONCE)) {
                out.printf("%d\t%d\t%s%n", entry.id().index(), entry.id().term(), text(entry));
                next = entry.id().index() + 1;
            }
        }
        out.flush();
    }

    private static String text(Entry entry) {
        var text =
                switch (entry.kind()) {
                    case BLANK -> "no-op (new leader)";
                    case MEMBERSHIP -> MembershipFormat.decode(entry.payload()).toString();
                    case COMMAND -> command(entry);
                };
        var safe = TerminalSafeText.of(text);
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
}
