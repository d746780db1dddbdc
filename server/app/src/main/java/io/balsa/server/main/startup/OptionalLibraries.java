package io.balsa.server.main.startup;

import io.balsa.raft.rocksdb.RocksLibrary;
import io.balsa.server.main.FeatureList;
import io.balsa.server.main.config.ServerConfig;
import io.balsa.server.main.config.ServerConfig.LogKind;
import io.balsa.server.main.config.Settings;

import java.io.IOException;

/// The libraries that only some configurations need, and that an installation may lack.
public final class OptionalLibraries {
    private OptionalLibraries() {}

    /// Loads the libraries that `config` needs, and the key of its backup.
    ///
    /// @throws IOException if one is missing or unusable; the message says what to do
    public static void load(ServerConfig config) throws IOException {
        if (config.get(Settings.LOG_KIND) == LogKind.ROCKSDB) {
            RocksLibrary.load();
        }
        for (var feature : FeatureList.all()) {
            feature.verify(config);
        }
    }
}
