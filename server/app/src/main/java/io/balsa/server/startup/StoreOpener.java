package io.balsa.server.startup;

import io.balsa.kv.store.KvStore;
import io.balsa.kv.store.storage.rocksdb.RocksPairs;
import io.balsa.raft.log.disk.FileDisk;
import io.balsa.raft.node.runtime.OpenResources;
import io.balsa.raft.rocksdb.RocksLibrary;
import io.balsa.server.config.ServerConfig;
import io.balsa.server.config.ServerConfig.Engine;
import io.balsa.server.service.backup.snapshot.SortSpace;

import java.io.IOException;
import java.nio.file.Path;

/// Creates the empty store, which the member then restores from its snapshot and its log.
final class StoreOpener {
    /// The folder of the engine in a data directory. It exists only if the pairs are on disk.
    static final String FOLDER = "pairs-rocksdb";

    private StoreOpener() {}

    /// @param folder for the engine's files. What an earlier run has left there is deleted
    static KvStore open(ServerConfig config, Path folder, OpenResources parts)
            throws StartException {
        try {
            FileDisk.deleteDirectory(folder);
            if (config.storage().engine() == Engine.MEMORY) {
                return new KvStore();
            }
            return onDisk(folder, config.storage().compresses(), parts);
        } catch (IOException failure) {
            throw StartExceptions.data(config.node().dataDirectory(), failure);
        }
    }

    /// A store with its pairs in `folder`, which is empty or missing.
    static KvStore onDisk(Path folder, boolean compresses, OpenResources parts) throws IOException {
        RocksLibrary.load();
        return new KvStore(parts.add(RocksPairs.create(folder, compresses)));
    }

    /// Where a running member sorts its pairs.
    static SortSpace sortSpace(ServerConfig config) {
        return config.storage().engine() == Engine.MEMORY
                ? SortSpace.HEAP
                : SortSpace.in(config.node().dataDirectory());
    }
}
