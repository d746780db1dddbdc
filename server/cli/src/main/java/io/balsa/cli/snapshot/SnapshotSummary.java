package io.balsa.cli.snapshot;

import io.balsa.base.disk.FileDisk;
import io.balsa.cli.terminal.CommandLineFailure;
import io.balsa.cli.terminal.OutputJson;
import io.balsa.cli.terminal.OutputOption;
import io.balsa.cli.terminal.ProgressBar;
import io.balsa.server.kernel.snapshot.SnapshotFile;
import io.balsa.server.kernel.snapshot.SnapshotFile.Checksum;

import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;

/// The summary of a snapshot file.
///
/// @param checksum the SHA-256 in hexadecimal digits; empty if the file has none
public record SnapshotSummary(long revision, long keys, int leases, long bytes, String checksum) {
    /// Saves a snapshot to a new file, which appears only after it has been verified and fsynced.
    ///
    /// @param err receives progress
    /// @throws CommandLineFailure if the file exists
    public static SnapshotSummary save(Path file, FileDisk.Content content, PrintWriter err)
            throws IOException {
        if (Files.exists(file)) {
            throw CommandLineFailure.usage("%s exists: choose another name".formatted(file));
        }
        var unfinished = file.resolveSibling(file.getFileName() + ".part");
        var summary = new SnapshotSummary[1];
        FileDisk.save(
                unfinished,
                file,
                out -> {
                    content.writeTo(out);
                    out.flush();
                    summary[0] = read(unfinished, Checksum.REQUIRED, err);
                });
        return summary[0];
    }

    /// Checks a saved file and reads it, with the progress on `err`.
    static SnapshotSummary read(Path file, Checksum checksum, PrintWriter err) throws IOException {
        return ProgressBar.to(err)
                .during(
                        file.getFileName(),
                        progress -> {
                            try (var snapshot =
                                    SnapshotFile.open(
                                            FileDisk.openReadOnly(file), progress, checksum)) {
                                return of(snapshot);
                            }
                        });
    }

    private static SnapshotSummary of(SnapshotFile snapshot) throws IOException {
        return new SnapshotSummary(
                snapshot.revision(),
                snapshot.keyCount(),
                snapshot.leases().size(),
                snapshot.bytes(),
                snapshot.checksum());
    }

    public void print(OutputOption output) {
        var json =
                OutputJson.object()
                        .put("revision", revision)
                        .put("keys", keys)
                        .put("leases", leases);
        output.print(
                json.put("bytes", bytes).put("sha256", checksum),
                "revision %d, %,d keys, %,d leases, %,d bytes%n"
                        .formatted(revision, keys, leases, bytes));
    }

    /// A failure that includes the file system's reason.
    public static CommandLineFailure failure(String what, IOException failure) {
        var why =
                switch (failure) {
                    case NoSuchFileException missing -> "no such file: " + missing.getFile();
                    case AccessDeniedException denied when denied.getReason() == null ->
                            "permission denied: " + denied.getFile();
                    case FileSystemException broken ->
                            broken.getReason() == null
                                    ? broken.getClass().getSimpleName()
                                    : broken.getReason();
                    default -> String.valueOf(failure.getMessage());
                };
        return CommandLineFailure.failed("%s: %s".formatted(what, why), failure);
    }
}
