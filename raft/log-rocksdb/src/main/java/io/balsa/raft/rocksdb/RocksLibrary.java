package io.balsa.raft.rocksdb;

import org.rocksdb.RocksDB;

import java.io.IOException;

/// The library RocksDB. It contains native code for each system, so it is not installed with Balsa.
public final class RocksLibrary {
    private RocksLibrary() {}

    /// Loads it. Call this before you use another class of this package.
    ///
    /// @throws IOException when it is not installed, or does not run on this system; the message
    ///   says what to do
    public static void load() throws IOException {
        try {
            RocksDB.loadLibrary();
        } catch (LinkageError | RuntimeException missing) {
            throw new IOException(
                    "the library RocksDB is missing (%s): put the jar of org.rocksdb:rocksdbjni for"
                                    .formatted(missing)
                            + " this system into the folder lib/optional of Balsa",
                    missing);
        }
    }
}
