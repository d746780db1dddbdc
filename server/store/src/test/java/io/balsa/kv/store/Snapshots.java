package io.balsa.kv.store;

import io.balsa.raft.testkit.world.DirectTransfer;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;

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

    /// Installs a snapshot of `sender` in `receiver`, and returns that.
    public static KvStore install(byte[] snapshot, KvStore sender, KvStore receiver)
            throws IOException {
        DirectTransfer.send(sender.files(), receiver.files());
        receiver.restore(new ByteArrayInputStream(snapshot));
        return receiver;
    }

    /// Installs the current state of `sender` in `receiver`, and returns that.
    public static KvStore install(KvStore sender, KvStore receiver) throws IOException {
        return install(of(sender), sender, receiver);
    }
}
