package io.balsa.cli.backup;

import io.balsa.base.disk.FileDisk;
import io.balsa.cli.restore.TargetOptions;
import io.balsa.cli.terminal.CommandLineFailure;
import io.balsa.cli.terminal.OutputJson;
import io.balsa.cli.terminal.OutputOption;
import io.balsa.cli.terminal.Table;
import io.balsa.kv.store.KvStore;
import io.balsa.kv.store.StoreOptions;
import io.balsa.kv.store.model.KeyRange;
import io.balsa.server.features.backup.BackupKeyFile;
import io.balsa.server.features.backup.archive.Archive;
import io.balsa.server.features.backup.archive.BackupReader;
import io.balsa.server.features.backup.archive.BackupReader.Span;
import io.balsa.server.features.backup.archive.RestorePoint;
import io.balsa.server.kernel.restore.RestoreTarget;
import io.balsa.server.kernel.snapshot.SnapshotFile.Progress;

import org.jspecify.annotations.Nullable;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

import tools.jackson.databind.node.ObjectNode;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;

/// `balsa backup`.
@Command(
        name = "backup",
        description = "Lists and verifies the continuous backup that backup.url configures.",
        subcommands = {
            BackupCommand.BackupListCommand.class,
            BackupCommand.BackupVerifyCommand.class,
            BackupCommand.BackupKeyCommand.class
        })
public final class BackupCommand {

    /// `balsa backup key`.
    @Command(
            name = "key",
            description =
                    "Prints a key file with which members write and check a backup, but"
                            + " cannot read it.")
    static final class BackupKeyCommand implements Runnable {
        @Mixin private OutputOption output = new OutputOption();

        @Parameters(paramLabel = "FILE", description = "The age identity that reads the backup.")
        private Path file = Path.of("");

        @Override
        public void run() {
            try {
                var line = BackupKeyFile.writerLine(file);
                output.print(OutputJson.object().put("key", line), line + "\n");
            } catch (IOException failure) {
                throw CommandLineFailure.failed(String.valueOf(failure.getMessage()), failure);
            }
        }
    }

    /// `balsa backup list`.
    @Command(name = "list", description = "Shows the times and revisions that can be restored.")
    static final class BackupListCommand implements Runnable {
        @Mixin private BackupSource source = new BackupSource();
        @Mixin private OutputOption output = new OutputOption();

        @Override
        public void run() {
            var branches = source.use("list", output.err(), (archive, _) -> archive.branches());
            var json = OutputJson.object();
            var spans = json.putArray("spans");
            var notices = json.putArray("notices");
            var table = new Table("timeline", "from", "to", "revisions");
            var notes = new StringBuilder();
            for (var branch : branches) {
                var timeline = branch.name().isEmpty() ? "." : branch.name();
                var found = new BackupReader(branch).spans();
                if (found.isEmpty()) {
                    notes.append("%s has no complete checkpoint.\n".formatted(timeline));
                }
                for (var span : found) {
                    spans.add(json(timeline, span));
                    table.row(
                            timeline,
                            span.first().time().toString(),
                            span.last().time().toString(),
                            span.first().revision() + " to " + span.last().revision());
                    if (span.interruption() != null) {
                        notes.append(
                                "After %s: %s.\n"
                                        .formatted(span.last().time(), span.interruption()));
                    }
                }
                for (var notice : branch.notices()) {
                    notices.addObject()
                            .put("timeline", timeline)
                            .put("description", notice.description());
                    notes.append("In %s, %s.\n".formatted(timeline, notice.description()));
                }
            }
            output.print(json, table.text() + notes);
        }

        private static ObjectNode json(String timeline, Span span) {
            return OutputJson.object()
                    .put("timeline", timeline)
                    .put("first_time", span.first().time().toString())
                    .put("last_time", span.last().time().toString())
                    .put("first_revision", span.first().revision())
                    .put("last_revision", span.last().revision())
                    .put("interruption", span.interruption());
        }
    }

    /// `balsa backup verify`.
    @Command(
            name = "verify",
            description = {
                "Restores a backup into a scratch directory, and checks the hash of the result.",
                "It fails if any object that it reads is missing or damaged."
            })
    static final class BackupVerifyCommand implements Runnable {
        @Mixin private BackupSource source = new BackupSource();
        @Mixin private TargetOptions target = new TargetOptions();
        @Mixin private OutputOption output = new OutputOption();

        @Option(
                names = "--scratch-dir",
                paramLabel = "DIR",
                description = "Where the store is restored. Default: the temporary directory.")
        private Path scratch = Path.of(System.getProperty("java.io.tmpdir"));

        /// @param isRecorded whether the cluster recorded the hash of this revision
        private record Summary(
                long revision,
                Instant time,
                long keys,
                long hash,
                boolean isRecorded,
                boolean isAuthenticated,
                @Nullable String doubt) {}

        @Override
        public void run() {
            var wanted = target.target();
            var summary =
                    source.use(
                            "verify",
                            output.err(),
                            (archive, progress) -> verify(archive, wanted, progress));
            var hash = "%016x".formatted(summary.hash);
            if (summary.doubt != null) {
                output.err().println("warning: " + summary.doubt);
            }
            output.print(
                    OutputJson.object()
                            .put("revision", summary.revision)
                            .put("time", summary.time.toString())
                            .put("keys", summary.keys)
                            .put("hash", hash)
                            .put("hash_recorded", summary.isRecorded)
                            .put("authenticated", summary.isAuthenticated),
                    "revision %d, of %s: %,d keys, hash %s, %s\n%s\n"
                            .formatted(
                                    summary.revision,
                                    summary.time,
                                    summary.keys,
                                    hash,
                                    summary.isRecorded
                                            ? "as the cluster recorded it"
                                            : "but the cluster recorded none for this revision",
                                    summary.isAuthenticated
                                            ? "It is authenticated. Only the running"
                                                    + " cluster can tell whether later objects"
                                                    + " were deleted."
                                            : "It is not authenticated, because the backup"
                                                    + " has no key."));
        }

        private Summary verify(Archive archive, RestoreTarget wanted, Progress progress)
                throws IOException {
            var reader = archive.reader();
            var summary =
                    reader.read(
                            wanted, progress, point -> restore(point, !archive.keys().isEmpty()));
            if (!reader.problems().isEmpty()) {
                throw new IOException(
                        "%s. Revision %d can still be restored, from an earlier checkpoint"
                                .formatted(String.join("; ", reader.problems()), summary.revision));
            }
            return summary;
        }

        private Summary restore(RestorePoint point, boolean isAuthenticated) throws IOException {
            var directory = Files.createTempDirectory(scratch, "balsa-verify-");
            try (var store = new KvStore(FileDisk.open(directory), StoreOptions.DEFAULT)) {
                store.restore(point);
                var hash = store.keyValueHash();
                if (point.recordedHash().orElse(hash) != hash) {
                    throw new IOException(
                            "the restored store's hash differs from the recorded one");
                }
                var keys = store.frozenKeyValues().count(KeyRange.ALL);
                return new Summary(
                        point.revision(),
                        point.time(),
                        keys,
                        hash,
                        point.recordedHash().isPresent(),
                        isAuthenticated,
                        point.doubt());
            } finally {
                FileDisk.deleteDirectory(directory);
            }
        }
    }
}
