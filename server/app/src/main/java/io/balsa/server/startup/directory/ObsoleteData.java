package io.balsa.server.startup.directory;

import io.balsa.raft.log.disk.DataDirectory;

import java.io.IOException;
import java.nio.file.Path;

/// Deletes the data of a member that joins its cluster again under a new id.
public final class ObsoleteData {
    private ObsoleteData() {}

    /// The member must have stopped.
    public static void discard(Path dataDirectory) throws IOException {
        DataDirectory.discard(dataDirectory, Subdirectories.ALL);
    }

    /// Completes a deletion that a crash may have interrupted.
    public static void finishDiscarding(Path dataDirectory) throws IOException {
        if (DataDirectory.isDiscarded(dataDirectory)) {
            discard(dataDirectory);
        }
    }
}
