package io.balsa.cli.backup;

import io.balsa.cli.terminal.CommandLineFailure;
import io.balsa.cli.terminal.ProgressBar;
import io.balsa.server.kernel.backup.ContinuousBackup.BackupLocation;
import io.balsa.server.kernel.backup.archive.Archive;
import io.balsa.server.kernel.snapshot.SnapshotFile.Progress;
import io.balsa.server.main.process.BackupStores;

import org.jspecify.annotations.Nullable;

import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.FileSystemException;
import java.nio.file.Path;

/// The options that name a continuous backup.
public final class BackupSource {
    @Option(
            names = "--from",
            required = true,
            defaultValue = "${env:BALSA_BACKUP_URL}",
            paramLabel = "URL",
            description =
                    "The backup: s3://BUCKET/PATH, or a directory. Default: BALSA_BACKUP_URL.")
    private String url = "";

    @Mixin private KeyFileOption keyFile = new KeyFileOption();

    /// For picocli.
    public BackupSource() {}

    /// A backup that other options name.
    public BackupSource(String url, KeyFileOption keyFile) {
        this.url = url;
        this.keyFile = keyFile;
    }

    /// Work on a backup.
    @FunctionalInterface
    public interface Work<T> {
        T run(Archive archive, Progress progress) throws IOException;
    }

    /// Opens the backup, and shows the progress of `work` on `err`.
    ///
    /// @param verb for the message of a failure, such as `restore`
    public <T> T use(String verb, PrintWriter err, Work<T> work) {

        try (var archive = BackupStores.open(new BackupLocation(url, keyFile.path()))) {
            return ProgressBar.to(err)
                    .during("the backup", progress -> work.run(archive, progress));
        } catch (IOException failure) {
            var why = failure instanceof FileSystemException ? failure : failure.getMessage();
            throw CommandLineFailure.failed("cannot %s %s: %s".formatted(verb, url, why), failure);
        }
    }

    /// The option that names the key of an encrypted backup.
    public static final class KeyFileOption {
        @Option(
                names = "--key-file",
                defaultValue = "${env:BALSA_BACKUP_KEY_FILE}",
                paramLabel = "FILE",
                description =
                        "The age identities of an encrypted backup."
                                + " Default: BALSA_BACKUP_KEY_FILE.")
        private @Nullable Path path;

        @Nullable Path path() {
            return path;
        }
    }
}
