package io.balsa.server.startup;

import io.balsa.kv.store.KvStore;
import io.balsa.raft.log.disk.FileDisk;
import io.balsa.raft.node.runtime.OpenResources;
import io.balsa.server.config.ServerConfig;

import java.io.IOException;
import java.nio.file.Path;

/// Creates the empty store, which the member then restores from its snapshot and its log.
final class StoreOpener {
    private StoreOpener() {}

    /// @param directory for the revision files
    static KvStore open(ServerConfig config, Path directory, OpenResources parts)
            throws StartException {
        try {
            return parts.add(new KvStore(FileDisk.open(directory), config.storage().store()));
        } catch (IOException failure) {
            throw StartExceptions.data(config.node().dataDirectory(), failure);
        }
    }
}
