package io.balsa.examples.sharded;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.balsa.raft.Digesting;
import io.balsa.raft.Snapshotting;
import io.balsa.raft.StateDigest;
import io.balsa.raft.StateMachine;
import io.balsa.raft.StateView;
import io.balsa.raft.model.EntryId;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/// The keys of one shard. A command is `key=value` for a put, or only the key for a deletion, in
/// UTF-8. Its result is whether the key existed.
final class Shard implements StateMachine<Boolean>, Snapshotting, Digesting {
    private final SortedMap<String, String> values = new TreeMap<>();

    /// The sum of the hashes of all key-values.
    private long digest;

    static ByteBuffer put(String key, String value) {
        return UTF_8.encode(key + "=" + value);
    }

    static ByteBuffer delete(String key) {
        return UTF_8.encode(key);
    }

    @Override
    public Boolean apply(EntryId id, ByteBuffer command) {
        return execute(UTF_8.decode(command).toString());
    }

    private boolean execute(String command) {
        var keyAndValue = command.split("=", 2);
        var key = keyAndValue[0];
        var previous = values.remove(key);
        if (previous != null) {
            digest -= hash(key + "=" + previous);
        }
        if (keyAndValue.length == 2) {
            values.put(key, keyAndValue[1]);
            digest += hash(command);
        }
        return previous != null;
    }

    @Override
    public StateDigest stateDigest() {
        return new StateDigest(1, digest);
    }

    /// FNV-1a, which is the same in every process and version.
    static long hash(String text) {
        var hash = 0xcbf29ce484222325L;
        for (var each : text.getBytes(UTF_8)) {
            hash = (hash ^ Byte.toUnsignedInt(each)) * 0x100000001b3L;
        }
        return hash;
    }

    /// A snapshot is a put for each key. Shards are small, so a copy is fast enough.
    @Override
    public StateView view() {
        var copy = new TreeMap<>(values);
        return out -> {
            var data = new DataOutputStream(out);
            data.writeInt(copy.size());
            for (var entry : copy.entrySet()) {
                var command = (entry.getKey() + "=" + entry.getValue()).getBytes(UTF_8);
                data.writeInt(command.length);
                data.write(command);
            }
        };
    }

    @Override
    public void restore(InputStream in) throws IOException {
        values.clear();
        digest = 0;
        var data = new DataInputStream(in);
        for (var left = data.readInt(); left > 0; left--) {
            execute(new String(data.readNBytes(data.readInt()), UTF_8));
        }
    }

    Optional<String> value(String key) {
        return Optional.ofNullable(values.get(key));
    }

    Map<String, String> values() {
        return Collections.unmodifiableMap(values);
    }
}
