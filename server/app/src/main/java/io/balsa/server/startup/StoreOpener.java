package io.balsa.server.startup;

import io.balsa.kv.store.KvStore;
import io.balsa.kv.store.storage.rocksdb.RocksStore;
import io.balsa.raft.log.disk.FileDisk;
import io.balsa.raft.node.runtime.OpenResources;
import io.balsa.raft.rocksdb.RocksLibrary;
import io.balsa.server.config.ServerConfig;
import io.balsa.server.config.ServerConfig.Engine;
import io.balsa.server.process.SortFile;
import io.balsa.server.service.backup.snapshot.SortSpace;

import java.io.IOException;
import java.nio.file.Path;

/// Creates the empty store, which the member then restores from its snapshot and its log.
final class StoreOpener {
    /// The on-disk engine's subdirectory in a data directory. It exists only with that engine.
    static final String DIRECTORY = "store-rocksdb";

    private StoreOpener() {}

    /// @param directory for the engine's files; anything left by a previous run is deleted
    static KvStore open(ServerConfig config, Path directory, OpenResources parts)
            throws StartException {
        try {
            FileDisk.deleteDirectory(directory);
            if (config.storage().engine() == Engine.MEMORY) {
                return new KvStore();
            }
            return onDisk(directory, config.storage().compresses(), parts);
        } catch (IOException failure) {
            throw StartExceptions.data(config.node().dataDirectory(), failure);
        }
    }

    /// A store with its key-values in `directory`, which must be empty or absent.
    static KvStore onDisk(Path directory, boolean compresses, OpenResources parts)
            throws IOException {
        RocksLibrary.load();
        return new KvStore(parts.add(RocksStore.create(directory, compresses)));
    }

    /// Where a running member sorts key-values for a backup.
    static SortSpace sortSpace(ServerConfig config) {
        return config.storage().engine() == Engine.MEMORY
                ? SortSpace.HEAP
                : SortFile.spaceIn(config.node().dataDirectory());
    }
}
