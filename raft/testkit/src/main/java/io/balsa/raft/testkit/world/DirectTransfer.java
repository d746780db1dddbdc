package io.balsa.raft.testkit.world;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.raft.model.EntryId;
import io.balsa.raft.spi.StateFiles;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;

/// Sends a state machine's files to another one as two members would, but without a network.
public final class DirectTransfer {
    /// Odd, so that chunks end within the records of a file.
    private static final int CHUNK_BYTES = 1_021;

    private DirectTransfer() {}

    /// Sends the files that `receiver` lacks. Returns how many bytes that took.
    ///
    /// @param sender must know the files of its latest snapshot without being told
    public static long send(StateFiles sender, StateFiles receiver) throws IOException {
        try (var outgoing = sender.open(EntryId.NONE, InputStream.nullInputStream())) {
            return send(outgoing, receiver, Long.MAX_VALUE);
        }
    }

    /// The same, but abandons the transfer unfinished after `bytesMax`.
    public static long send(StateFiles.Outgoing outgoing, StateFiles receiver, long bytesMax)
            throws IOException {
        var sent = 0L;
        try (var incoming = receiver.receive(outgoing.files())) {
            for (var file : outgoing.files()) {
                for (var at = incoming.received(file); at < file.bytes() && sent < bytesMax; ) {
                    var left = Math.min(file.bytes() - at, bytesMax - sent);
                    var chunk = ByteBuffer.allocate((int) Math.min(CHUNK_BYTES, left));
                    outgoing.read(file, at, chunk);
                    incoming.write(file, chunk.flip().asReadOnlyBuffer());
                    at += chunk.capacity();
                    sent += chunk.capacity();
                    assertThat(incoming.received(file)).as("received of %s", file).isEqualTo(at);
                }
            }
            if (sent < bytesMax) {
                incoming.finish();
            }
        }
        return sent;
    }
}
