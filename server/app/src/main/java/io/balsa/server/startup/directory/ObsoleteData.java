package io.balsa.server.startup.directory;

import io.balsa.raft.log.disk.DataDirectory;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/// Deletes the data of a member that joins its cluster again under a new id.
public final class ObsoleteData {
    /// Backups, certificates and whatever else an operator keeps in the directory stay.
    private static final List<String> NAMES =
            List.of("log", "log-rocksdb", LogLocation.LINK, "snapshots", "revisions");

    private ObsoleteData() {}

    /// The member must have stopped.
    public static void discard(Path dataDirectory) throws IOException {
        DataDirectory.discard(dataDirectory, NAMES);
    }

    /// Completes a deletion that a crash may have interrupted.
    public static void finishDiscarding(Path dataDirectory) throws IOException {
        if (DataDirectory.isDiscarded(dataDirectory)) {
            discard(dataDirectory);
        }
    }
}
