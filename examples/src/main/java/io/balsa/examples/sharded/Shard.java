package io.balsa.examples.sharded;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import io.balsa.raft.Batching;
import io.balsa.raft.Checkpointing;

import org.jspecify.annotations.Nullable;
import org.rocksdb.Checkpoint;
import org.rocksdb.Options;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.WriteBatch;
import org.rocksdb.WriteOptions;

import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// The keys of one shard, in RocksDB. A command is `key=value` for a put, or only the key for a
/// deletion, in UTF-8. Its result is its index in the log.
final class Shard implements Batching<Long>, Checkpointing {
    static {
        RocksDB.loadLibrary();
    }

    /// Balsa's log has every command since the latest checkpoint.
    private static final WriteOptions WITHOUT_LOG = new WriteOptions().setDisableWAL(true);

    private static final Options OPTIONS =
            new Options().setCreateIfMissing(true).setWriteBufferSize(4 << 20);

    private @Nullable RocksDB database;

    static ByteBuffer put(String key, String value) {
        return UTF_8.encode(key + "=" + value);
    }

    static ByteBuffer delete(String key) {
        return UTF_8.encode(key);
    }

    @Override
    public List<Long> applyAll(List<Batching.Command> commands) throws RocksDBException {
        var results = new ArrayList<Long>();
        try (var batch = new WriteBatch()) {
            for (var command : commands) {
                var keyAndValue = UTF_8.decode(command.bytes()).toString().split("=", 2);
                var key = keyAndValue[0].getBytes(UTF_8);
                if (keyAndValue.length == 2) {
                    batch.put(key, keyAndValue[1].getBytes(UTF_8));
                } else {
                    batch.delete(key);
                }
                results.add(command.id().index());
            }
            database().write(WITHOUT_LOG, batch);
        }
        return results;
    }

    @Override
    public void open(Path directory) throws RocksDBException {
        database = RocksDB.open(OPTIONS, directory.toString());
    }

    @Override
    public void checkpoint(Path directory) throws RocksDBException {
        try (var checkpoint = Checkpoint.create(database())) {
            checkpoint.createCheckpoint(directory.toString());
        }
    }

    @Override
    public void close() {
        database().close();
    }

    @Override
    public boolean isImmutable(String file) {
        return file.endsWith(".sst");
    }

    @Override
    public boolean isStorageFault(Throwable thrown) {
        return thrown instanceof RocksDBException;
    }

    Optional<String> value(String key) throws RocksDBException {
        return Optional.ofNullable(database().get(key.getBytes(UTF_8)))
                .map(bytes -> new String(bytes, UTF_8));
    }

    private RocksDB database() {
        return requireNonNull(database, "the shard is open");
    }
}
