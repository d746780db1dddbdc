package io.balsa.raft.node.snapshot;

import io.balsa.raft.log.snapshot.SnapshotId;
import io.balsa.raft.node.PeerMessage.FileAck;
import io.balsa.raft.node.PeerMessage.FileChunk;
import io.balsa.raft.node.StateFiles;

import org.jspecify.annotations.Nullable;

import java.io.IOException;

/// The single transfer into the state machine's files. A chunk of another offer replaces it. Runs
/// on the transfer lane only.
final class FileReceiver {
    private final @Nullable StateFiles files;
    private @Nullable IncomingFiles incoming;

    /// @param files null if the state machine has none
    FileReceiver(@Nullable StateFiles files) {
        this.files = files;
    }

    /// Whether this snapshot from the leader of `term` can be restored: it needs no files, or its
    /// files are durable and no other transfer has touched them since.
    boolean hasFilesOf(long term, SnapshotId snapshot) {
        return files == null
                || (incoming != null
                        && incoming.isFinished()
                        && incoming.offer().term() == term
                        && snapshot.equals(incoming.offer().snapshot()));
    }

    /// Returns the response to `chunk`. A failure ends the transfer.
    FileAck write(FileChunk chunk) throws IOException {
        if (files == null) {
            throw new IOException("the state machine has no files");
        }
        if (incoming == null || !incoming.offer().equals(chunk.offer())) {
            close();
            incoming = new IncomingFiles(files, chunk.offer());
        }
        try {
            return incoming.write(chunk);
        } catch (IOException e) {
            close();
            throw e;
        }
    }

    /// Ends the transfer. The state machine keeps its data, so that it can be resumed.
    void close() {
        var ended = incoming;
        incoming = null;
        if (ended != null) {
            ended.close();
        }
    }
}
