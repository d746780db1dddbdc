package io.balsa.server;

import static java.util.Objects.requireNonNull;

import io.balsa.kv.store.KvStore;
import io.balsa.kv.store.KvStore.StoreContent;
import io.balsa.kv.store.codec.CommandFormat;
import io.balsa.kv.store.command.Command;
import io.balsa.kv.store.model.Bytes;
import io.balsa.kv.store.model.Operation.Put;
import io.balsa.raft.model.EntryId;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;

/// A small store with a lease and a history, and its snapshot as a base and a delta.
final class ExampleState {
    private final KvStore store = new KvStore();
    private final ByteArrayOutputStream snapshot = new ByteArrayOutputStream();
    private final int baseBytes;
    private long index;

    ExampleState() throws IOException {

        apply(CommandFormat.encode(new Command.GrantLease(7, 1_000)));
        for (var i = 0; i < 150; i++) {
            put(i % 100);
        }
        apply(CommandFormat.encode(new Command.Compact(140)));
        try (var whole = store.view()) {
            whole.writeTo(snapshot);
            whole.onStored();
        }
        baseBytes = snapshot.size();
        put(1);
        try (var delta = requireNonNull(store.delta())) {
            delta.writeTo(snapshot);
        }
    }

    private void put(int key) {
        apply(CommandFormat.encode(new Put(Bytes.of("key-" + key), Bytes.of("value"), 7L, false)));
    }

    private void apply(ByteBuffer command) {
        var _ = store.apply(new EntryId(1, ++index), command).result();
    }

    StoreContent content() {
        return store.content();
    }

    byte[] snapshot() {
        return snapshot.toByteArray();
    }

    /// Where the delta begins.
    int baseBytes() {
        return baseBytes;
    }
}
