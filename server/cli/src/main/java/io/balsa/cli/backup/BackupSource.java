package io.balsa.cli.backup;

import io.balsa.cli.restore.KeyFileOption;
import io.balsa.cli.terminal.CommandLineFailure;
import io.balsa.cli.terminal.ProgressBar;
import io.balsa.server.features.BackupLocation;
import io.balsa.server.features.backup.BackupStores;
import io.balsa.server.features.backup.archive.Archive;
import io.balsa.server.kernel.snapshot.SnapshotFile.Progress;

import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.FileSystemException;

/// The options that name a continuous backup.
final class BackupSource {
    @Option(
            names = "--from",
            required = true,
            defaultValue = "${env:BALSA_BACKUP_URL}",
            paramLabel = "URL",
            description =
                    "The backup: s3://BUCKET/PATH, or a directory. Default: BALSA_BACKUP_URL.")
    private String url = "";

    @Mixin private KeyFileOption keyFile = new KeyFileOption();

    /// Work on a backup.
    @FunctionalInterface
    interface Work<T> {
        T run(Archive archive, Progress progress) throws IOException;
    }

    /// Opens the backup, and shows the progress of `work` on `err`.
    ///
    /// @param verb for the message of a failure, such as `restore`
    <T> T use(String verb, PrintWriter err, Work<T> work) {

        try (var archive = BackupStores.open(new BackupLocation(url, keyFile.path()))) {
            return ProgressBar.to(err)
                    .during("the backup", progress -> work.run(archive, progress));
        } catch (IOException failure) {
            var why = failure instanceof FileSystemException ? failure : failure.getMessage();
            throw CommandLineFailure.failed("cannot %s %s: %s".formatted(verb, url, why), failure);
        }
    }
}
