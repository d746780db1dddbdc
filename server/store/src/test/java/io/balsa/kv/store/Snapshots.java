package io.balsa.kv.store;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;

/// Moves snapshots between stores, as the Raft node does.
public final class Snapshots {
    private Snapshots() {}

    /// A full snapshot. It does not count as stored.
    public static byte[] of(KvStore store) throws IOException {
        var bytes = new ByteArrayOutputStream();
        try (var view = store.view()) {
            view.writeTo(bytes);
        }
        return bytes.toByteArray();
    }

    /// Sends the files that `receiver` lacks, and returns their bytes.
    public static long sendFiles(KvStore sender, KvStore receiver) throws IOException {
        var sent = 0L;
        try (var outgoing = sender.files().open();
                var incoming = receiver.files().receive(outgoing.files())) {
            for (var file : outgoing.files()) {
                for (var position = incoming.received(file);
                        position < file.bytes();
                        position = incoming.received(file)) {
                    var chunk = ByteBuffer.allocate(1_000);
                    outgoing.read(file, position, chunk);
                    sent += chunk.position();
                    incoming.write(file, chunk.flip());
                }
            }
            incoming.finish();
        }
        return sent;
    }

    /// Installs a snapshot of `sender` in `receiver`, and returns that.
    public static KvStore install(byte[] snapshot, KvStore sender, KvStore receiver)
            throws IOException {
        sendFiles(sender, receiver);
        receiver.restore(new ByteArrayInputStream(snapshot));
        return receiver;
    }

    /// Installs the current state of `sender` in `receiver`, and returns that.
    public static KvStore install(KvStore sender, KvStore receiver) throws IOException {
        return install(of(sender), sender, receiver);
    }
}
